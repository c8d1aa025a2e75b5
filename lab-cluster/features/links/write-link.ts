// Makes the link to the present instant of a cluster.
import { RELEASE } from '../../base/release.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { historyOptionsOf, inputEntry } from '../../cluster/time/session-format.ts';
import { type Link, LINK_LIMITS } from './link-format.ts';
import { secretsIn } from './link-secrets.ts';
import { fragmentOf } from './link-text.ts';
import { exceededSize } from './run-link.ts';
import { type Snapshot, takeSnapshot } from '../../cluster/time/snapshots/snapshot.ts';
import { withoutUnusedUids } from './packing/unused-uids.ts';

export interface WrittenLink {
  readonly fragment: string;
  readonly instantUs: number;
  /** Where the link has something that may be secret, such as `Secret default/db`. */
  readonly secrets: readonly string[];
  /** False if the history is too long for a link, which then has the stored state. */
  readonly isExact: boolean;
  /** False if the stored state is too large for a link, which then has the history. */
  readonly hasResult: boolean;
}

export function writeLink(cluster: Cluster, options: ClusterOptions, work: Pick<Link, 'files' | 'commands' | 'open' | 'box'>): WrittenLink {
  const { nowUs: instantUs, eventCount, traceHash: hash } = cluster;
  const tooMany = exceededSize(cluster);
  if (tooMany !== undefined) throw new Error(`it ${tooMany}`);
  const write = (own: ClusterOptions, content: Pick<Link, 'history' | 'result'>): WrittenLink => {
    const link = { release: RELEASE, options: { ...historyOptionsOf(own) }, ...work, instantUs, ...content };
    return {
      fragment: fragmentOf(link),
      instantUs,
      secrets: secretsIn(link, cluster),
      isExact: 'history' in content,
      hasResult: 'result' in content,
    };
  };
  const inputs = cluster.inputs.map(inputEntry);
  const history = { ...(options.resume && { start: options.resume }), inputs, end: { eventCount, hash } };
  const result = resultOf(cluster);
  const isLogged = cluster.inputsEndUs === undefined && !inputs.includes(undefined);
  const limited = options.maxWorkers !== undefined && { maxWorkers: Math.min(options.maxWorkers, LINK_LIMITS.workers) };
  let problem: unknown = new Error('its cluster has not stored anything yet');
  // The first that fits the limits.
  for (const content of [isLogged && result && { history, result }, result && { result }, isLogged && { history }]) {
    try {
      if (content) return write('history' in content ? options : { ...options, ...limited }, content);
    } catch (error) {
      problem = error;
    }
  }
  throw problem;
}

/** The keys are in the order of the dictionary, so that copies from it are long. */
function resultOf(cluster: Cluster): Snapshot | undefined {
  const snapshot = takeSnapshot(cluster);
  if (snapshot === undefined) return undefined;
  const state = withoutUnusedUids(snapshot.state);
  return { ...snapshot, state: { ...state, etcd: { ...state.etcd, keys: state.etcd.keys.toSorted((a, b) => (a.key < b.key ? -1 : 1)) } } };
}
