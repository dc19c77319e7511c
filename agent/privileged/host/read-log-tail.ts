// Reads the end of a log, which can have any size and any bytes.
import { open } from 'node:fs/promises';

/** Empty if the log cannot be read. */
export async function readLogTail(path: string, mostBytes: number): Promise<string> {
  const file = await open(path).catch(() => null);
  if (file === null) return '';
  try {
    const position = Math.max(0, (await file.stat()).size - mostBytes);
    const { buffer, bytesRead } = await file.read(Buffer.alloc(mostBytes), { position });
    return buffer.toString('latin1', 0, bytesRead);
  } catch {
    return '';
  } finally {
    await file.close();
  }
}
