// The content of a link, with its limits. docs/reference/saved-data.md describes the format. Every later release must
// read it. A shared link holds the cluster's inputs, because the typed commands alone would miss menus, editors and
// earlier versions of files.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { isBoxAddress } from '../../pictures/inside/box-address.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';

/** A link may come from a stranger, so these hold for the author and for the reader. */
export const LINK_LIMITS = {
  unpackedBytes: 16 * 1024 * 1024,
  files: 200,
  fileCharacters: 1024 * 1024,
  pathCharacters: 200,
  commands: 500,
  commandCharacters: 65_536,
  inputs: 20_000,
  events: 1_000_000,
  hours: 6,
  workers: 50,
  pods: 2000,
  faults: 1000,
} as const;
const MAX_LINK_US = LINK_LIMITS.hours * 3_600_000_000;

export interface Link {
  /** The release that wrote the history. */
  readonly release?: string;
  /** The seed and the kind of cluster, as in a session file. The worker checks them. */
  readonly options: Readonly<Record<string, unknown>>;
  /** By their relative path, with slashes. */
  readonly files: Readonly<Record<string, string>>;
  /** The file that the editor shows first. */
  readonly open?: string;
  /** The box that the cluster view opens. */
  readonly box?: BoxAddress;
  readonly commands: readonly string[];
  /** The cluster pauses at this virtual time. Without it, it runs. */
  readonly instantUs?: number;
  /** What the commands and menus have sent to the cluster. Without it and `result`, a shell runs the commands. */
  readonly history?: LinkHistory;
  /** The snapshot at the instant, which opens if the history does not replay. The worker checks it. */
  readonly result?: { readonly state: { readonly timeUs: number } };
}

interface LinkHistory {
  /** A stored state, if the cluster did not begin empty. */
  readonly start?: { readonly timeUs: number };
  readonly inputs: readonly unknown[];
  readonly end: { readonly eventCount: number; readonly hash: string };
}

/** Throws an error that names the field and the rule. It ignores unknown fields, which a later release may add. */
export function checkedLink(value: unknown): Link {
  demand(isPlainObject(value), 'content', 'a map');
  const { release, options = {}, files = {}, open, box, commands = [], instantUs, history, result } = value;
  demand(
    release === undefined || (typeof release === 'string' && /^[\w.+-]{1,40}$/.test(release)),
    'release',
    'a version',
  );
  demand(isPlainObject(options), 'options', 'a map');
  for (const name of ['workers', 'maxWorkers'])
    demand(isUpTo(options[name] ?? 0, LINK_LIMITS.workers), `option ${name}`, `a number up to ${LINK_LIMITS.workers}`);
  checkFiles(files);
  demand(
    open === undefined || (typeof open === 'string' && Object.hasOwn(files, open)),
    'field open',
    'the path of one of its files',
  );
  const { commands: count, commandCharacters } = LINK_LIMITS;
  const isCommand = (line: unknown): line is string => typeof line === 'string' && line.length <= commandCharacters;
  demand(Array.isArray(commands) && commands.length <= count, 'commands', `a list of at most ${count}`);
  demand(commands.every(isCommand), 'commands', `texts of at most ${commandCharacters} characters`);
  if (history !== undefined) checkHistory(history, options['eventsBefore'] ?? 0);
  if (result !== undefined) checkResult(result);
  const start = history === undefined ? result?.state : history.start;
  const isInTime = typeof instantUs === 'number' && isUpTo(instantUs - (start?.timeUs ?? 0), MAX_LINK_US);
  demand(
    isInTime || (instantUs === undefined && history === undefined),
    'instantUs',
    `at most ${LINK_LIMITS.hours} hours after its start`,
  );
  return {
    ...(release !== undefined && { release }),
    options,
    files,
    ...(open !== undefined && { open }),
    // A later release may have more kinds of boxes.
    ...(isBoxAddress(box) && { box }),
    commands,
    ...(isInTime && { instantUs }),
    ...(history && { history }),
    ...(result && { result }),
  };
}

/**
 * Names have no control characters, and none that change the direction of text. Hidden files could configure real
 * programs.
 */
export function isLinkPath(path: string): boolean {
  return (
    path.length <= LINK_LIMITS.pathCharacters &&
    path.split('/').every((name) => /^(?!\.)[^\p{Cc}\p{Cf}\p{Cs}\\:]+$/u.test(name))
  );
}

function checkFiles(files: unknown): asserts files is Link['files'] {
  const { files: count, fileCharacters, pathCharacters } = LINK_LIMITS;
  demand(isPlainObject(files) && Object.keys(files).length <= count, 'files', `a map of at most ${count} texts`);
  for (const [path, text] of Object.entries(files)) {
    const field = `file ${JSON.stringify(path.slice(0, 60))}`;
    demand(
      isLinkPath(path),
      field,
      `a relative path of at most ${pathCharacters} characters, without hidden names, colons and backslashes`,
    );
    demand(
      typeof text === 'string' && text.length <= fileCharacters && !text.includes('\0'),
      field,
      `a text of at most ${fileCharacters} characters`,
    );
  }
}

function checkHistory(history: unknown, eventsBefore: unknown): asserts history is LinkHistory {
  demand(isPlainObject(history), 'history', 'a map');
  const { start, inputs, end } = history;
  demand(
    start === undefined || (isPlainObject(start) && typeof start['timeUs'] === 'number'),
    'history.start',
    'a stored state',
  );
  demand(
    Array.isArray(inputs) && inputs.length <= LINK_LIMITS.inputs,
    'history.inputs',
    `a list of at most ${LINK_LIMITS.inputs}`,
  );
  demand(isPlainObject(end) && typeof end['hash'] === 'string', 'history.end', 'a map with a hash');
  const { eventCount } = end;
  const isCounted =
    typeof eventCount === 'number' &&
    typeof eventsBefore === 'number' &&
    isUpTo(eventCount - eventsBefore, LINK_LIMITS.events);
  demand(isCounted, 'history.end.eventCount', `at most ${LINK_LIMITS.events} after its start`);
}

function checkResult(result: unknown): asserts result is NonNullable<Link['result']> {
  demand(isPlainObject(result), 'result', 'a map');
  const { state, faults = [] } = result;
  demand(isPlainObject(state) && typeof state['timeUs'] === 'number', 'result.state', 'a stored state');
  demand(
    Array.isArray(faults) && faults.length <= LINK_LIMITS.faults,
    'result.faults',
    `a list of at most ${LINK_LIMITS.faults}`,
  );
}

function isUpTo(value: unknown, most: number): boolean {
  return typeof value === 'number' && value >= 0 && value <= most;
}

function demand(holds: boolean, field: string, rule: string): asserts holds {
  if (!holds) throw new Error(`its ${field} must be ${rule}`);
}
