// What a unit starts: its commands with their environment, and the program that each command's file holds.
import type { Context } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import { programNameOf } from '../../../unix/system/executable.ts';
import type { HostReader } from '../host-reader.ts';
import { assignmentsOf, variablesOf } from './command-line.ts';
import type { Unit } from './unit-file.ts';

/** What a program gets from systemd. */
export interface Launch {
  readonly unit: string;
  /** The path of the program, then its arguments. */
  readonly argv: readonly string[];
  readonly environment: ReadonlyMap<string, string>;
  /** The working folder. */
  readonly folder: string;
  /** Ends the process. systemd logs the code, and starts it again if `Restart=` says so. */
  exit(code: number, ctx: Context): void;
}

const PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/**
 * Environment files are read at each start, and override `Environment=`. Returns the error for a file that must exist.
 */
export function readEnvironment(files: HostReader, { values }: Unit): ReadonlyMap<string, string> | string {
  const environment = new Map([['PATH', PATH], ...(values.get('Environment') ?? []).flatMap(assignmentsOf)]);
  for (const line of values.get('EnvironmentFile') ?? []) {
    const content = files.read(toBytes(line.replace(/^-/, '')));
    if (content.ok) for (const [name, value] of variablesOf(toText(content.value))) environment.set(name, value);
    else if (!line.startsWith('-')) return errorText(content.error);
  }
  return environment;
}

/** The simulated program in a command's file. A script has none. */
export function findProgram(
  files: HostReader,
  command: string,
): { readonly program: string | undefined } | { readonly error: string } {
  const paths = (command.includes('/') ? [command] : PATH.split(':').map((folder) => `${folder}/${command}`)).map(
    toBytes,
  );
  for (const path of paths) {
    const content = files.read(path);
    if (!content.ok && content.error !== 'EISDIR') continue;
    if (!content.ok || !files.isExecutable(path)) return { error: errorText('EACCES') };
    const program = programNameOf(content.value);
    return program === undefined && !content.value.startsWith('#!') ? { error: errorText('ENOEXEC') } : { program };
  }
  return { error: errorText('ENOENT') };
}

/** Why a process cannot start in the folder of `WorkingDirectory=`. One with a dash before it may be missing. */
export function folderErrorOf(files: HostReader, folder: string | undefined): string | undefined {
  if (folder?.startsWith('/') !== true) return undefined;
  const read = files.read(toBytes(folder));
  return read.ok ? errorText('ENOTDIR') : read.error === 'EISDIR' ? undefined : errorText(read.error);
}
