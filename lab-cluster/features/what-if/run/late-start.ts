// Lets a replay begin shortly before its incident, from the stored objects of that time, so that its cost does not grow
// with the history.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import type { Cluster, ClusterOptions, Input, LoggedInput } from '../../../cluster/cluster-types.ts';
import { EMPTY_DIR } from '../../../cluster/saved/saved-volumes.ts';
import { SAME_PODS } from '../../../cluster/saved/saved-pods.ts';
import { TRAFFIC } from '../../../cluster/saved/saved-state.ts';
import { stateAtRevision } from '../../../cluster/time/earlier-state.ts';
import { insideSenders, SENDER_LABEL } from '../../../cluster/traffic/inside-sender.ts';
import { trafficAction } from '../../../cluster/traffic/traffic-action.ts';
import type { TrafficOrder } from '../../../cluster/traffic/traffic-types.ts';
import { restartsIn } from '../../../explain/boxes/workload/pod-lives.ts';
import type { TimeWindow } from '../../../explain/boxes/workload/workload-source.ts';
import { claimNamesOf } from '../../../explain/judge/owned-pods.ts';
import { stateText } from '../../../explain/judge/settled/workload-state.ts';
import type { WhatIfSubject } from '../subject.ts';
import { Census, type CensusSource } from './census.ts';
import { type Mentions, mentionsIn, type Original, originalOf } from './counterparts.ts';
import { podsOf } from './workload-pods.ts';

export interface ReplayStart {
  readonly options: ClusterOptions;
  readonly inputs: readonly LoggedInput[];
  /** Absent if the replay begins where the user's cluster began. It is exact then. */
  readonly late?: {
    /** What each input named in the user's cluster. */
    readonly mentions: ReadonlyMap<LoggedInput, Mentions>;
    /** The pod that the user has asked about. */
    readonly pod: Original | undefined;
    /** That of the user's cluster. If the replay has another one, it has missed something from before its start. */
    readonly outline: string;
  };
}

/** A shorter history costs less than the start from a stored state does. */
const MIN_SKIPPED_US = 120_000_000;
/** A sender inside the cluster is a pod, which must be pulled and started. */
const SENDER_START_US = 4_000_000;
/** The stored state has the machines, the images and the faults of the present, so it cannot repeat these. */
const OF_THE_PRESENT: readonly Input['type'][] = ['controlPlane', 'worker', 'registry', 'etcd', 'backup'];

/**
 * Undefined if only the whole history will do. The copy needs `leadUs` to start its containers. The pod is found at
 * `matchUs`.
 */
export function lateStart(
  cluster: Cluster,
  options: ClusterOptions,
  subject: WhatIfSubject,
  { leadUs, matchUs }: Readonly<Record<'leadUs' | 'matchUs', Micros>>,
): ReplayStart | undefined {
  const { store, kernel } = cluster.parts;
  const atUs = quietStart(cluster.inputs, subject.window.fromUs, leadUs);
  if (atUs - (options.resume?.timeUs ?? 0) < MIN_SKIPPED_US) return undefined;
  const inputs = cluster.inputs.filter((logged) => logged.atUs >= atUs + leadUs);
  const hasEarlierFaults = cluster.faults.records.length > 0 && inputs.some(({ input }) => input.type === 'repair');
  if (
    hasEarlierFaults ||
    cluster.faults.activeAt(atUs).length > 0 ||
    inputs.some(({ input }) => OF_THE_PRESENT.includes(input.type))
  )
    return undefined;
  // The disks are those of the present, too.
  if (podsOf(cluster, subject.key, subject.atUs).some((pod) => claimNamesOf(pod).length > 0)) return undefined;
  const state = stateAtRevision(cluster, store.revisionAt(atUs));
  if (state === undefined) return undefined;
  // An emptyDir may have been filled since then, so the pods begin with empty ones.
  const volumes = Object.fromEntries(Object.entries(state.volumes).filter(([name]) => !name.startsWith(EMPTY_DIR)));
  const traffic = trafficAt(cluster, options, atUs);
  const files = {
    ...state.files,
    [SAME_PODS]: '',
    [TRAFFIC]: JSON.stringify(traffic.filter(({ cpuMs }) => cpuMs !== undefined)),
  };
  // Requests are dear, so their senders begin only when the cluster has started. A load costs little, and an autoscaler
  // needs it earlier.
  const isOrdered = insideSenders(store).every(({ target }) => traffic.some((order) => order.target === target));
  const keys = state.etcd.keys.filter(
    ({ value }) => !isOrdered || valueAt(value, ['metadata', 'labels', SENDER_LABEL]) === undefined,
  );
  const senders = traffic
    .filter(({ cpuMs }) => cpuMs === undefined)
    .map(
      (order): LoggedInput => ({
        eventCount: 0,
        atUs: atUs + leadUs - SENDER_START_US,
        input: trafficAction({ ...order, action: 'start' }),
      }),
    );
  const calendarMs = Math.round((kernel.calendar.dateUs(atUs) - atUs) / 1000);
  const censusAt = pastCensus(cluster, atUs);
  const mentionsOf = (logged: LoggedInput) => [logged, mentionsIn(censusAt(logged.atUs), logged.input)] as const;
  const early = inputs.filter((logged) => logged.atUs <= matchUs).map(mentionsOf);
  const member = subject.pod && censusAt(matchUs).members.get(`pods/${subject.pod.address.name}`);
  const pod = member && originalOf(censusAt(matchUs), member);
  const mentions = new Map([...early, ...inputs.slice(early.length).map(mentionsOf)]);
  return {
    options: {
      ...options,
      calendarMs,
      resume: { ...state, timeUs: atUs, files, volumes, etcd: { ...state.etcd, keys } },
    },
    inputs: [...senders, ...inputs],
    late: { mentions, pod, outline: outlineOf(cluster, subject.key, subject.window) },
  };
}

/** The latest moment after which the user changed nothing for `leadUs`. */
function quietStart(inputs: readonly LoggedInput[], incidentUs: Micros, leadUs: Micros): Micros {
  let endUs = incidentUs;
  for (const { atUs, input } of inputs.toReversed()) {
    const onlyReads = 'request' in input && input.type !== 'connect' && input.request.method === 'GET';
    if (atUs < endUs - leadUs - 1e6) break;
    if (atUs < endUs && !onlyReads && !['close', 'action-end', 'action-part'].includes(input.type)) endUs = atUs;
  }
  return endUs - leadUs;
}

/** The steady traffic that ran at that time. */
function trafficAt({ inputs }: Cluster, { resume }: ClusterOptions, timeUs: Micros): readonly TrafficOrder[] {
  let running = JSON.parse(resume?.files[TRAFFIC] ?? '[]') as readonly TrafficOrder[];
  for (const { atUs, input } of inputs) {
    const order = input.type === 'action' && atUs <= timeUs ? input.traffic : undefined;
    if (order === undefined) continue;
    running = running.filter(({ target }) => target !== (order.target ?? target));
    if (order.action === 'start') running = [...running, order];
  }
  return running;
}

/** Returns the census of the user's cluster at ever later times. */
function pastCensus({ parts: { store } }: Cluster, startUs: Micros): (timeUs: Micros) => Census {
  let revision = store.revisionAt(startUs);
  const changes = store.changesSince(revision);
  let taken = 0;
  const source: CensusSource = {
    generation: 0,
    get revision() {
      return revision;
    },
    changesSince() {
      const from = taken;
      while ((changes[taken]?.revision ?? Infinity) <= revision) taken++;
      return changes.slice(from, taken);
    },
    objectAt: (key) => store.objectAt(key, startUs),
    listAt: (plural) => store.listAt(plural, startUs),
  };
  const census = new Census(source);
  census.catchUp();
  return (timeUs) => {
    revision = store.revisionAt(timeUs);
    census.catchUp();
    return census;
  };
}

/** How the workload stood at the start of the window, what was written to it, and whether its containers restarted. */
export function outlineOf(cluster: Cluster, key: string, { fromUs, toUs }: TimeWindow): string {
  const [first, last] = [fromUs, toUs].map((timeUs) => cluster.objectAt(key, timeUs));
  const earlier = new Map(podsOf(cluster, key, fromUs).map((pod) => [pod.metadata.uid, restartsIn(pod)]));
  const hasRestarts = podsOf(cluster, key, toUs).some((pod) => restartsIn(pod) > (earlier.get(pod.metadata.uid) ?? 0));
  const isBroken = cluster.why(key, toUs)?.verdict === 'broken';
  return JSON.stringify([first && stateText(first), valueAt(last, ['spec']), hasRestarts, isBroken]);
}
