// The steps that set up a geo-replication session, with the commands that GlusterFS gets.
import { beforeEach, expect, test } from 'vitest';
import type { VerbEdges } from '../../../../../agent/privileged/orders/table.ts';
import { createSession, startSession } from '../../../../../agent/privileged/work/replication/session.ts';
import type { StepOf } from '../../../../../shared/model/plan/step.ts';

const uuid = '3f76bd6e-ae3c-4db1-93c9-e52c9f4b0cc4';
const target = { user: 'root', host: 'backup1', volume: 'copy' };
const step = { kind: 'create-session', server: 'gluster1', volume: 'films', volumeId: uuid, target };
const create = step as unknown as StepOf<'create-session'>;

let commands: string[];
let files: Record<string, string>;
let refusal: string | null;
beforeEach(() => {
  [commands, files, refusal] = [[], { '/store/vols/films/info': `volume-id=${uuid}\n` }, null];
});
const session = '/store/geo-replication/films_backup1_copy/monitor.status';
const edges = {
  storeDirectory: '/store',
  gluster: {
    readVolume: async () => ({ name: 'films', id: uuid, status: 'started' }),
    async change(words: string[]) {
      commands.push(words.join(' '));
      if (refusal !== null && words.includes('create')) return { kind: 'failed', message: refusal };
      if (words.includes('create')) files[session] ??= 'Created';
      return { kind: 'accepted', message: '' };
    },
  },
  filesystem: {
    async open(path: string) {
      const text = files[path];
      if (text === undefined) throw Object.assign(new Error('missing'), { code: 'ENOENT' });
      let isRead = false;
      return {
        async read(buffer: Buffer, offset: number) {
          const bytesRead = isRead ? 0 : buffer.write(text, offset);
          isRead = true;
          return { bytesRead, buffer };
        },
        async close() {},
      };
    },
  },
} as unknown as VerbEdges;
const of = 'volume geo-replication films root@backup1::copy';
const keys = 'system:: execute gsec_create';

test('a new session is created without force, and copies with tar', async () => {
  expect(await createSession.apply(create, edges)).toMatchObject({ kind: 'begun' });
  expect(commands).toEqual([keys, `${of} create push-pem`, `${of} config sync-method tarssh`]);
});

test('a session whose creation was interrupted still gets its method', async () => {
  files['/store/vols/films/info'] += `secondary1=${uuid}:ssh://backup1::copy:${uuid}\n`;
  files[session] = 'Created';
  await createSession.apply(create, edges);
  expect(commands).toEqual([keys, `${of} create push-pem force`, `${of} config sync-method tarssh`]);
});

test('a running session gets more servers, and keeps its settings', async () => {
  files['/store/vols/films/info'] += `secondary1=${uuid}:ssh://backup1::copy:${uuid}\n`;
  files[session] = 'Started';
  await createSession.apply(create, edges);
  expect(commands).toEqual([keys, `${of} create push-pem force`]);
});

test('a refusal is passed on, and nothing follows it', async () => {
  refusal = 'backup1::copy is not empty';
  expect(await createSession.apply(create, edges)).toEqual({ kind: 'failed', message: refusal });
  expect(commands).toHaveLength(2);
});

test('the message of glusterd about a gsyncd that does not run is explained', async () => {
  refusal = "Please check gsync config file. Unable to get statefile's name";
  expect(await createSession.apply(create, edges)).toMatchObject({
    message: expect.stringContaining(`${refusal}. gsyncd, the program for geo-replication, fails`),
  });
});

test('the start adds the workers that do not run yet', async () => {
  await startSession.apply({ ...create, kind: 'start-session' }, edges);
  expect(commands).toEqual([`${of} start force`]);
});
