// Makes the link to the present instant of a cluster.
import { RELEASE } from '../../base/release.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { withoutLogs } from '../../cluster/saved/saved-logs.ts';
import { withoutRecordedTexts } from '../../cluster/saved/saved-records.ts';
import type { SavedState } from '../../cluster/saved/saved-state.ts';
import { type PackedState, packState, VolumesTooLarge } from '../../cluster/saved/volumes/packed-state.ts';
import { historyOptionsOf, inputEntry } from '../../cluster/time/session-format.ts';
import { type Link, LINK_LIMITS } from './link-format.ts';
import { type LinkSecrets, secretsIn } from './link-secrets.ts';
import { fragmentOf } from './link-text.ts';
import { exceededSize } from './run-link.ts';
import { type Snapshot, takeSnapshot } from '../../cluster/time/snapshots/snapshot.ts';
import { withoutUnusedUids } from './packing/unused-uids.ts';

const MAX_GROWTH_FOR_LOGS = 1.25;

export interface WrittenLink extends LinkSecrets {
  readonly fragment: string;
  readonly instantUs: number;
  /** False if the history is too long for a link, which then has the stored state. */
  readonly isExact: boolean;
  /** False if the stored state is too large for a link, which then has the history. */
  readonly hasResult: boolean;
}

export function writeLink(
  cluster: Cluster,
  options: ClusterOptions,
  work: Pick<Link, 'files' | 'commands' | 'open' | 'box'>,
): WrittenLink {
  const { nowUs: instantUs, eventCount, traceHash: hash } = cluster;
  const tooMany = exceededSize(cluster);
  if (tooMany !== undefined) throw new Error(`it ${tooMany}`);
  const inputs = cluster.inputs.map(inputEntry);
  const snapshot = takeSnapshot(cluster);
  const isLogged = cluster.inputsEndUs === undefined && !inputs.includes(undefined);
  const limited = options.maxWorkers !== undefined && { maxWorkers: Math.min(options.maxWorkers, LINK_LIMITS.workers) };
  const write = ({ isExact, result }: Content): WrittenLink => {
    const start = isExact ? options.resume : undefined;
    const link = {
      release: RELEASE,
      options: { ...historyOptionsOf(isExact ? options : { ...options, ...limited }) },
      ...work,
      instantUs,
      ...(isExact && { history: { ...(start && { start: packed(start) }), inputs, end: { eventCount, hash } } }),
      ...(result && { result: { ...result, state: withSortedKeys(withoutUnusedUids(packed(result.state))) } }),
    };
    const states = [start, result?.state].filter((state) => state !== undefined);
    return {
      fragment: fragmentOf(link),
      instantUs,
      ...secretsIn(link, states, cluster),
      isExact,
      hasResult: result !== undefined,
    };
  };
  const choices = [
    isLogged && snapshot && { isExact: true, result: snapshot },
    snapshot && { isExact: false, result: snapshot },
    isLogged && { isExact: true },
  ];
  let problem: unknown = new Error('its cluster has not stored anything yet');
  // The first that fits the limits.
  for (const content of choices) {
    try {
      if (content) return withLogsIfTheyFit(content, write);
    } catch (error) {
      problem = error;
    }
  }
  throw problem instanceof VolumesTooLarge
    ? new Error(`${problem.message}. That is too much for a link, so save a session file`)
    : problem;
}

/** What a link holds: the history if it is exact, the result, or both. */
interface Content {
  readonly isExact: boolean;
  readonly result?: Snapshot;
}

/** A link that is much longer may not fit in a chat message any more, and the logs are its least important part. */
function withLogsIfTheyFit(content: Content, write: (content: Content) => WrittenLink): WrittenLink {
  const { result } = content;
  if (result === undefined) return write(content);
  const plain = write({
    ...content,
    result: { ...result, state: { ...result.state, files: withoutLogs(result.state.files) } },
  });
  try {
    const whole = write(content);
    return whole.fragment.length <= plain.fragment.length * MAX_GROWTH_FOR_LOGS ? whole : plain;
  } catch {
    return plain;
  }
}

function packed(state: SavedState): PackedState {
  const files = withoutRecordedTexts(state.files);
  return packState({ ...state, files }, { maxCharacters: LINK_LIMITS.unpackedBytes });
}

/** The keys are in the order of the dictionary, so that copies from it are long. */
function withSortedKeys(state: PackedState): PackedState {
  return { ...state, etcd: { ...state.etcd, keys: state.etcd.keys.toSorted((a, b) => (a.key < b.key ? -1 : 1)) } };
}
