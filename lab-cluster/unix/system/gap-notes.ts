// Adds a line to an error about a missing command or file, if the simulation is the cause and the user is not.
import type { Bytes, Process } from '../program.ts';

/** Each returns undefined if a real system would lack the thing, too. */
export interface GapNotes {
  onCommand(name: Bytes): Bytes | undefined;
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
  if (!error.endsWith('\n') || !SAYS_ABSENT.test(error)) return '';
  let note: Bytes | undefined;
  if (command?.includes('/') === false && error.includes(command)) note = notes.onCommand(command);
  else if (path !== undefined && error.includes(path.replace(/^.*\/(?=.)/, ''))) note = notes.onPath?.(wholePath(process, path));
  if (note === undefined) return '';
  process.record({ type: 'feature', text: note });
  return `kubelab: ${note}\n`;
}

export function wholePath({ folder }: Process, path: Bytes): Bytes {
  return (path.startsWith('/') ? path : `${folder}/${path}`).replace(/\/(?:\.?\/)+/g, '/');
}
