// Sums up what followed the failure of a node, from the times in the stored objects.
import type { Lease } from '../../api/coordination/lease/kind.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { controllerOf } from '../../api/shared/object/object.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import { counted, listed } from '../../base/text/phrases.ts';
import type { Cluster } from '../cluster-types.ts';

/** A timestamp of the API, and what happened then. */
type Stage = readonly [time: string | undefined, text: string];

/**
 * `offMs`: the date at which the machine was switched off. Each line has the seconds since the node's last heartbeat.
 */
export function failureLines({ parts: { store } }: Cluster, name: string, offMs: number): readonly string[] {
  const node = store.objectAt(`nodes/${name}`) as KubeNode | undefined;
  const heartbeat = (store.objectAt(`leases/kube-node-lease/${name}`) as Lease | undefined)?.spec.renewTime;
  if (node === undefined || heartbeat === undefined) return [];
  const secondsOf = (ms: number): number => Math.floor(ms / 1000) - Math.floor(parseDateMs(heartbeat) / 1000);
  const line = (ms: number, text: string): string => `${String(secondsOf(ms)).padStart(7)} s  ${text}`;
  const ready = node.status.conditions?.find(({ type, status }) => type === 'Ready' && status !== 'True');
  const taints = (node.spec.taints ?? []).filter(({ key }) => key.startsWith('node.kubernetes.io/'));
  const pods = store.listAt<Pod>('pods');
  const evicted = pods.filter(
    ({ spec, metadata }) => spec.nodeName === name && metadata.deletionTimestamp !== undefined,
  );
  const owners = new Set(evicted.map((pod) => controllerOf(pod)?.uid ?? ''));
  const isNew = (pod: Pod): boolean =>
    parseDateMs(pod.metadata.creationTimestamp) > offMs && owners.has(controllerOf(pod)?.uid ?? pod.kind);
  const replacements = pods.filter((pod) => isNew(pod) && pod.status.phase === 'Running');
  const places = replacements.map(({ metadata, spec }) => `${metadata.name} on ${spec.nodeName}`);
  const stages: readonly Stage[] = [
    [ready?.lastTransitionTime, `${name} is NotReady`],
    [
      newest(taints.map(({ timeAdded }) => timeAdded)),
      `it has the taints ${listed(taints.map(({ key, effect }) => `${key}:${effect}`))}`,
    ],
    [
      newest(evicted.map(evictionTime)),
      `${counted(evicted.length, 'pod')} evicted: ${listed(evicted.map(({ metadata }) => metadata.name))}`,
    ],
    [newest(replacements.map(startTime)), `${counted(replacements.length, 'replacement')} Running: ${listed(places)}`],
  ];
  const missing = evicted.length - replacements.length;
  return [
    line(parseDateMs(heartbeat), `the last heartbeat of ${name}`),
    line(offMs, 'its machine is switched off'),
    ...stages.flatMap(([time, text]) => (time === undefined ? [] : [line(parseDateMs(time), text)])),
    ...(missing > 0 ? [`${' '.repeat(11)}no running replacement for ${counted(missing, 'pod')}`] : []),
  ];
}

function evictionTime({ status }: Pod): string | undefined {
  return status.conditions?.find(({ type }) => type === 'DisruptionTarget')?.lastTransitionTime;
}

function startTime({ status }: Pod): string | undefined {
  return newest((status.containerStatuses ?? []).map(({ state }) => state?.running?.startedAt));
}

function newest(times: readonly (string | undefined)[]): string | undefined {
  return times
    .filter((time) => time !== undefined)
    .sort()
    .at(-1);
}
