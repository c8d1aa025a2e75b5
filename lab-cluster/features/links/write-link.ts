// Makes the link to the present instant of a cluster.
import { hasRunLaterRelease } from '../../api/shared/releases/process-release.ts';
import { RELEASE } from '../../base/release.ts';
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { historyOptionsOf, inputEntry } from '../../cluster/time/session-format.ts';
import { type Link, type LinkHistory, LINK_LIMITS } from './link-format.ts';
import { secretsIn } from './link-secrets.ts';
import { fragmentOf } from './link-text.ts';
import { exceededSize } from './run-link.ts';

export interface WrittenLink {
  readonly fragment: string;
  readonly instantUs: number;
  /** Where the link has something that may be secret, such as `Secret default/db`. */
  readonly secrets: readonly string[];
  /** False if the history is too long for a link, which then has the stored state. */
  readonly isExact: boolean;
}

export function writeLink(cluster: Cluster, options: ClusterOptions, work: Pick<Link, 'files' | 'commands' | 'open'>): WrittenLink {
  const { nowUs: instantUs, eventCount, traceHash: hash } = cluster;
  const tooMany = exceededSize(cluster);
  if (tooMany !== undefined) throw new Error(`it ${tooMany}`);
  const write = (own: ClusterOptions, history: LinkHistory): WrittenLink => {
    const link = { release: RELEASE, options: { ...historyOptionsOf(own) }, ...work, instantUs, history };
    const fragment = fragmentOf(link, hasRunLaterRelease(cluster.parts.kernel));
    return { fragment, instantUs, secrets: secretsIn(link, cluster), isExact: history.end !== undefined };
  };
  const inputs = cluster.inputs.map(inputEntry);
  try {
    if (cluster.inputsEndUs === undefined && !inputs.includes(undefined))
      return write(options, { ...(options.resume && { start: options.resume }), inputs, end: { eventCount, hash } });
  } catch {
    // If the stored state exceeds a limit too, the error below names it.
  }
  const start = cluster.save();
  if (start === undefined) throw new Error('its cluster has not stored anything yet');
  const limited = options.maxWorkers !== undefined && { maxWorkers: Math.min(options.maxWorkers, LINK_LIMITS.workers) };
  return write({ ...options, ...limited, calendarMs: Math.round(cluster.dateMs - instantUs / 1000) }, { start, inputs: [] });
}
