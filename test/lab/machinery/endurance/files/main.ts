// Runs on a client. `change DIRECTORY` makes one change for each line of its input, and answers in a line of JSON. `read DIRECTORY`
// prints a listing.
import { createInterface } from 'node:readline';
import { createChanger, readListing } from './mounted-volume.ts';

const [task, directory = ''] = process.argv.slice(2);

if (task === 'read') process.stdout.write(JSON.stringify(readListing(directory)));
else {
  process.umask(0o022);
  const make = createChanger(directory);
  for await (const line of createInterface({ input: process.stdin }))
    process.stdout.write(`${JSON.stringify(make(JSON.parse(line)))}\n`);
}
