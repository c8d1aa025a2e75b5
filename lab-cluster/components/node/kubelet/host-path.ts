// Checks the path of a `hostPath` volume on the machine, and creates it if its type asks for that.
// Models pkg/volume/hostpath/host_path.go.
import type { Now } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import type { Volume } from '../../../unix/files/volume.ts';

/** The types that need something which exists, and what a failed check calls it. */
const REQUIRED: Readonly<Record<string, string>> = {
  Directory: 'a directory',
  File: 'a file',
  Socket: 'a socket file',
  CharDevice: 'a character device',
  BlockDevice: 'a block device',
};

/** Returns why the volume cannot be mounted, or undefined. */
export function preparePath(machineFiles: Volume, hostPath: string, type: string, { nowUs, calendar }: Now): string | undefined {
  const files = filesOf(machineFiles, { nowS: calendar.dateUs(nowUs) / 1_000_000 });
  const path = toBytes(hostPath);
  const facts = files.facts(path);
  const found = facts.ok ? facts.value.type : undefined;
  const failed = (what = ''): string => `hostPath type check failed: ${hostPath} is not ${what}`;
  if (type === 'Directory' || (type === 'DirectoryOrCreate' && found !== undefined))
    return found === 'folder' ? undefined : failed(REQUIRED['Directory']);
  if (type === 'File' || (type === 'FileOrCreate' && found !== undefined)) return found === 'file' ? undefined : failed(REQUIRED['File']);
  if (type in REQUIRED) return failed(REQUIRED[type]);
  if (found !== undefined) return undefined;
  // The container runtime creates the path of a volume without a type.
  for (let at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1)) files.makeFolder(path.slice(0, at), 0o755);
  if (type === 'FileOrCreate') files.writeFile(path, '');
  else files.makeFolder(path, 0o755);
  return undefined;
}
