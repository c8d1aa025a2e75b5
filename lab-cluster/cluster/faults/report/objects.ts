// Finds the consequences of a fault in the store: changes of nodes, pods, Jobs and leaders.
import type { Lease } from '../../../api/coordination/lease/kind.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import type { Observation, Sign, Window, World } from '../fault.ts';
import { statusesOf } from '../../observe/observe-containers.ts';

/** `words` follow the names. Changes with equal words that come close together share a line. */
interface Change {
  readonly sign: Sign;
  readonly words: string;
}

type Detect<T> = (before: T | undefined, after: T) => readonly (Change | false)[];

const ONE_LINE_US = 20_000_000;

const DETECTORS: Readonly<Record<string, Detect<never>>> = {
  nodes: nodeChanges,
  pods: podChanges,
  leases: leaseChanges,
  jobs: jobChanges,
};

export function observeObjects({ store }: World, { beganUs, untilUs }: Window): readonly Observation[] {
  const since = store.revisionAt(beganUs);
  const times = new Map(store.revisions(since).map(({ revision, timeUs }) => [revision, timeUs]));
  const latest = new Map<string, KubeObject | undefined>();
  const lines: (Change & { readonly atUs: Micros; readonly plural: string; readonly names: Set<string> })[] = [];
  for (const { object, plural, revision, next } of store.changesSince(since)) {
    const detect = DETECTORS[plural];
    const atUs = times.get(revision) ?? beganUs;
    if (atUs > untilUs) break;
    if (detect === undefined || atUs < beganUs) continue;
    const before = latest.has(object) ? latest.get(object) : store.versionsAround(object, revision).before;
    latest.set(object, next);
    if (next === undefined) continue;
    for (const change of detect(before as never, next as never)) {
      if (change === false) continue;
      const line = lines.findLast(({ words }) => words === change.words);
      if (line !== undefined && atUs - line.atUs < ONE_LINE_US) line.names.add(next.metadata.name);
      else lines.push({ ...change, atUs, plural, names: new Set([next.metadata.name]) });
    }
  }
  const seen = lines.map(({ sign, words, atUs, plural, names: [...names] }) => ({
    sign,
    atUs,
    names,
    text:
      plural === 'pods' ? `${counted(names.length, 'pod')} ${words}: ${listed(names)}` : `${listed(names)} ${words}`,
  }));
  return [...seen, ...unscheduled(store.listAt<Pod>('pods', untilUs), store.listAt<Pod>('pods', beganUs), untilUs)];
}

function nodeChanges(before: KubeNode | undefined, after: KubeNode): ReturnType<Detect<KubeNode>> {
  if (before === undefined) return [];
  const has = ({ status }: KubeNode, wanted: string): boolean =>
    status.conditions?.find(({ type }) => type === wanted)?.status === 'True';
  const gains = (from: KubeNode, to: KubeNode, type: string): boolean => !has(from, type) && has(to, type);
  return [
    gains(after, before, 'Ready') && { sign: 'nodeNotReady', words: 'became NotReady' },
    gains(before, after, 'Ready') && { sign: 'nodeReady', words: 'became Ready' },
    gains(before, after, 'DiskPressure') && { sign: 'diskPressure', words: 'reported DiskPressure' },
    gains(after, before, 'DiskPressure') &&
      has(after, 'Ready') && { sign: 'diskRelief', words: 'cleared DiskPressure' },
  ];
}

function podChanges(before: Pod | undefined, after: Pod): ReturnType<Detect<Pod>> {
  if (before === undefined) return [{ sign: 'created', words: 'created' }];
  const isEvicted = ({ status }: Pod): boolean =>
    status.reason === 'Evicted' ||
    status.conditions?.some((each) => each.type === 'DisruptionTarget' && each.status === 'True') === true;
  const restarts = (pod: Pod): number => statusesOf(pod).reduce((sum, { restartCount }) => sum + restartCount, 0);
  const isRejected = before.status.startTime === undefined && after.status.reason === 'Evicted';
  const isStaying = after.metadata.deletionTimestamp === undefined && after.status.phase === 'Running';
  return [
    !isEvicted(before) &&
      isEvicted(after) &&
      (isRejected ? { sign: 'rejected', words: 'rejected by the kubelet' } : { sign: 'evicted', words: 'evicted' }),
    isStaying && isPodReady(before) && !isPodReady(after) && { sign: 'podNotReady', words: 'no longer ready' },
    restarts(after) > restarts(before) && { sign: 'containerRestarted', words: 'with a restarted container' },
    isStaying && !isPodReady(before) && isPodReady(after) && { sign: 'podReady', words: 'ready' },
  ];
}

function leaseChanges(
  before: Lease | undefined,
  { metadata, spec: { holderIdentity = '' } }: Lease,
): ReturnType<Detect<Lease>> {
  const [machine] = holderIdentity.split('_');
  const isTaken =
    before !== undefined &&
    metadata.namespace === 'kube-system' &&
    machine !== before.spec.holderIdentity?.split('_')[0];
  return [isTaken && machine !== '' && { sign: 'leaderChanged', words: `got a new leader on ${machine}` }];
}

function jobChanges(before: KubeObject | undefined, after: KubeObject): ReturnType<Detect<KubeObject>> {
  return [
    before === undefined &&
      controllerOf(after)?.kind === 'CronJob' && { sign: 'jobStarted', words: 'started by a CronJob' },
  ];
}

function unscheduled(pods: readonly Pod[], earlier: readonly Pod[], atUs: Micros): readonly Observation[] {
  const known = new Set(earlier.map(({ metadata }) => metadata.uid));
  const names = pods
    .filter(({ spec, metadata }) => spec.nodeName === undefined && !known.has(metadata.uid))
    .map(({ metadata }) => metadata.name);
  return names.length === 0
    ? []
    : [
        {
          sign: 'unscheduled',
          atUs,
          names,
          text: `${counted(names.length, 'new pod')} still without a node: ${listed(names)}`,
        },
      ];
}
