// Reads state files of format 1: JSON lines without checksums, where each batch ends with a line that counts its keys.

/** A deleted key has version 0 and no value. */
interface SavedKey {
  readonly key: string;
  readonly value?: unknown;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: number;
}

interface SavedData {
  readonly revision: number;
  readonly term: number;
  readonly index: number;
  readonly leases: {
    readonly lastId: number;
    readonly leases: readonly { readonly id: number; readonly ttlSeconds: number }[];
  };
  /** False if `keys` has only the changes since the batch before. */
  readonly whole: boolean;
  readonly keys: readonly SavedKey[];
}

/** Its volumes are still in the texts of `files`. See `volume-texts.ts`. */
interface State1 {
  readonly timeUs: number;
  readonly starts: number;
  readonly files: Readonly<Record<string, string>>;
  readonly etcd: SavedData;
}

interface Commit {
  readonly commit: Omit<State1, 'etcd'> & { readonly etcd: Omit<SavedData, 'keys'>; readonly keys: number };
}

interface TextLine {
  readonly bytes: { toString(): string };
}

/** `damaged`: intact data follows the line. `incomplete`: the line is in the first batch. */
type Reading<Line> =
  | { readonly outcome: 'read'; readonly state: State1 }
  | { readonly outcome: 'empty' }
  | { readonly outcome: 'damaged' | 'incomplete'; readonly line: Line };

/** Seed and number of nodes, if this is the first line of a file in format 1. */
export function readHead1(line: TextLine): { readonly seed: number; readonly nodes: number } | undefined {
  const head = parsed<{ kubelab?: number; seed?: number; nodes?: number }>(line);
  return head?.kubelab === 1 && head.seed !== undefined && head.nodes !== undefined
    ? { seed: head.seed, nodes: head.nodes }
    : undefined;
}

/** Reads the lines after the head, and gives the state after the last complete batch. */
export function readState1<Line extends TextLine>(lines: Iterable<Line>): Reading<Line> {
  const keys = new Map<string, SavedKey>();
  let batch: SavedKey[] = [];
  let last: Commit['commit'] | undefined;
  let torn: Line | undefined;
  for (const line of lines) {
    const entry = parsed<Commit | SavedKey>(line);
    const isCommit = entry !== undefined && 'commit' in entry;
    if (torn !== undefined) {
      if (isCommit) return { outcome: 'damaged', line: torn };
    } else if (entry === undefined || (isCommit && entry.commit.keys !== batch.length)) torn = line;
    else if (!isCommit) batch.push(entry);
    else {
      if (entry.commit.etcd.whole) keys.clear();
      for (const key of batch) keys.set(key.key, key);
      batch = [];
      last = entry.commit;
    }
  }
  if (last === undefined) return torn === undefined ? { outcome: 'empty' } : { outcome: 'incomplete', line: torn };
  const { timeUs, starts, files, etcd } = last;
  const present = [...keys.values()].filter(({ version }) => version > 0);
  return { outcome: 'read', state: { timeUs, starts, files, etcd: { ...etcd, whole: true, keys: present } } };
}

function parsed<T extends object>({ bytes }: TextLine): T | undefined {
  try {
    const value = JSON.parse(bytes.toString()) as unknown;
    return typeof value === 'object' && value !== null ? (value as T) : undefined;
  } catch {
    return undefined;
  }
}
