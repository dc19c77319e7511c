// This host as a member of a group: who it is and its certificate. Both are files in group/ of the state directory.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type Static, Type } from 'typebox';
import { unlessMissing, writeFileDurably } from '../../shared/runtime/files.ts';
import { systemFilesystem } from '../../shared/runtime/filesystem.ts';
import { type Coordinator, groupDirectory, MemberFile, memberFilePath } from '../store/group.ts';
import { pathsIn, writeCertificate } from '../trust/certificate.ts';

const MutualTls = Type.Object({ ca: Type.String(), cert: Type.String(), key: Type.String() });
export type MutualTls = Static<typeof MutualTls>;

/** What a new member receives besides the databases. `tls` has PEM texts. */
export const MemberCredentials = Type.Object({ ...MemberFile.properties, tls: MutualTls });
export type MemberCredentials = Static<typeof MemberCredentials>;

export interface OwnMember extends MemberCredentials {
  readonly tlsFiles: MutualTls;
  /** Including this one. The same array until it changes. */
  coordinators(): readonly Coordinator[];
}

export function tlsFilesIn(stateDirectory: string): MutualTls {
  const directory = groupDirectory(stateDirectory);
  const { certificatePath: cert, keyPath: key } = pathsIn(directory);
  return { ca: join(directory, 'authority.pem'), cert, key };
}

/** member.json is written last, so the others are complete if it exists. */
export async function writeMember(
  stateDirectory: string,
  { tls, ...file }: MemberCredentials,
): Promise<void> {
  const write = (path: string, text: string): Promise<void> =>
    writeFileDurably(systemFilesystem, path, text, { mode: 0o600 });
  await writeCertificate(groupDirectory(stateDirectory), { certificatePem: tls.cert, keyPem: tls.key });
  await write(tlsFilesIn(stateDirectory).ca, tls.ca);
  await write(memberFilePath(stateDirectory), JSON.stringify(file));
}

/** Writes only a change, so that a member starts on a full disk. */
export async function keepTrusted(stateDirectory: string, pem: string): Promise<void> {
  const path = tlsFilesIn(stateDirectory).ca;
  if ((await unlessMissing(readFile(path, 'utf8'))) !== pem)
    await writeFileDurably(systemFilesystem, path, pem, { mode: 0o600 });
}

export async function readMember(
  stateDirectory: string,
  file: MemberFile,
  coordinators: OwnMember['coordinators'],
): Promise<OwnMember> {
  const tlsFiles = tlsFilesIn(stateDirectory);
  const read = (part: keyof MutualTls): Promise<string> => readFile(tlsFiles[part], 'utf8');
  const tls = { ca: await read('ca'), cert: await read('cert'), key: await read('key') };
  return { ...file, tls, tlsFiles, coordinators };
}
