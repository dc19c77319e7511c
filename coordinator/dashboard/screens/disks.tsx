// The disks of all servers.
import { questions } from '../client/questions.ts';
import { useAnswer } from '../client/use-answer.ts';
import { Title } from '../components/elements/headings.tsx';
import { DiskList } from '../components/servers/disk-list.tsx';

export function DisksScreen() {
  const unknown = useAnswer(questions.disks({ limit: 1 })).value?.unknownServers ?? [];
  return (
    <>
      <Title text="Disks" />
      {unknown.length > 0 && <p class="notice warning">The disks of {unknown.join(', ')} are unknown.</p>}
      <DiskList />
    </>
  );
}
