// The file that tells the S3 service its shares and their keys. PURE.
import { mountPointForS3, type S3Content } from '../../../../shared/model/configuration/s3-content.ts';
import { objectsOfShare } from '../../../../shared/model/share/share.ts';

export const settingsDirectory = '/var/lib/mortar/s3';
export const settingsPath = `${settingsDirectory}/config.json`;

/** Returns the file with the certificate and its key. The service creates it, unless it is the operator's. */
export function certificatePath({ certificate, host }: S3Content): string {
  return certificate ?? `${settingsDirectory}/${host}.pem`;
}

/** A share that waits stays if it is in `before`, the current file. It is not added, because its volume may be unsafe for objects. */
export function renderSettings(content: S3Content, before: string | null): string {
  const { address, host, port } = content;
  const shares = content.shares.flatMap(({ share, volume, allow, keys, waits }) => {
    const directory = `${mountPointForS3(volume)}${objectsOfShare({ name: share })}`;
    if (waits !== null && !before?.includes(JSON.stringify(directory))) return [];
    const secrets = Object.fromEntries(keys.map(({ name, secret }) => [name, secret]));
    return [[share, { directory, allow, keys: secrets }]];
  });
  const service = { address, host, port, certificate: certificatePath(content) };
  return `${JSON.stringify({ ...service, shares: Object.fromEntries(shares) }, null, 2)}\n`;
}

/** Returns the settings in `text` that need a restart. */
export function serviceOf(text: string): string {
  return text.slice(0, text.indexOf('"shares"'));
}
