// Adds a line to an error about a missing command, file or option, if the simulation may be the cause.
import type { Bytes, Process } from '../program.ts';

/** Each returns undefined if a real system would lack the thing, too. */
export interface GapNotes {
  /** Returns a whole line, if the error rejects an option or subcommand. */
  onRejection(process: Process, error: Bytes): Bytes | undefined;
  onCommand?(name: Bytes): Bytes | undefined;
  /** The path is absolute. */
  onPath?(path: Bytes): Bytes | undefined;
}

/** What a process has last failed to find. */
interface Missing {
  readonly command: Bytes | undefined;
  readonly path: Bytes | undefined;
}

const SAYS_ABSENT = /not found|no such file|does not exist|can't cd|could not open|nonexistent/i;

/** Empty if the error is about something else. */
export function noteAfter(process: Process, notes: GapNotes, error: Bytes, { command, path }: Missing): Bytes {
  if (!error.endsWith('\n')) return '';
  if (!SAYS_ABSENT.test(error)) return notes.onRejection(process, error) ?? '';
  let note: Bytes | undefined;
  if (command?.includes('/') === false && error.includes(command)) note = notes.onCommand?.(command);
  else if (path !== undefined && error.includes(path.replace(/^.*\/(?=.)/, '')))
    note = notes.onPath?.(wholePath(process, path));
  if (note === undefined) return '';
  process.record({ type: 'feature', text: note });
  return `kubelab: ${note}\n`;
}

export function wholePath({ folder }: Process, path: Bytes): Bytes {
  return (path.startsWith('/') ? path : `${folder}/${path}`).replace(/\/(?:\.?\/)+/g, '/');
}
