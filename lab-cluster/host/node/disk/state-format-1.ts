// Reads state files of format 1: JSON lines without checksums, where each batch ends with a line that counts its keys. This version
// replaces such a file when it opens it.
import type { SavedState } from '../../../index.ts';
import { type SavedKey, StateSum } from '../../state-sum.ts';
import { damaged, incomplete, type SavedCluster, type Line } from './state-lines.ts';

interface Commit {
  readonly commit: Omit<SavedState, 'etcd'> & { readonly etcd: Omit<SavedState['etcd'], 'keys'>; readonly keys: number };
}

/** Seed and number of nodes, if this is the first line of a file in format 1. */
export function readHead1(line: Line): Omit<SavedCluster, 'state'> | undefined {
  const head = parsed<{ kubelab?: number; seed?: number; nodes?: number }>(line);
  return head?.kubelab === 1 && head.seed !== undefined && head.nodes !== undefined ? { seed: head.seed, nodes: head.nodes } : undefined;
}

/** The state after the last complete batch. Undefined if there is none. */
export function readState1(file: string, lines: Iterable<Line>): SavedState | undefined {
  const sum = new StateSum();
  let batch: SavedKey[] = [];
  let last: Commit['commit'] | undefined;
  let torn: Line | undefined;
  for (const line of lines) {
    const entry = parsed<Commit | SavedKey>(line);
    const isCommit = entry !== undefined && 'commit' in entry;
    if (torn !== undefined) {
      if (isCommit) throw damaged(file, torn);
    } else if (entry === undefined || (isCommit && entry.commit.keys !== batch.length)) torn = line;
    else if (!isCommit) batch.push(entry);
    else {
      sum.add(batch, { whole: entry.commit.etcd.whole });
      batch = [];
      last = entry.commit;
    }
  }
  if (last === undefined && torn !== undefined) throw incomplete(file, torn);
  if (last === undefined) return undefined;
  const { timeUs, starts, files, etcd } = last;
  return { timeUs, starts, files, etcd: { ...etcd, whole: true, keys: sum.present } };
}

function parsed<T extends object>({ bytes }: Line): T | undefined {
  try {
    const value = JSON.parse(bytes.toString()) as unknown;
    return typeof value === 'object' && value !== null ? (value as T) : undefined;
  } catch {
    return undefined;
  }
}
