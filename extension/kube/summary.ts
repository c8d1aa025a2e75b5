// Summarises the status of an object in a short line, for the explorer and CodeLenses. `shownHealth` adds the verdict.
// Pure.
import {
  customState,
  type KubeObject,
  type PodHealth,
  podHealth,
  printedReadiness,
  printedStatus,
  taskState,
  workloadCounts,
} from '../../lab-cluster/index.ts';
import { type LiveState, podState, stateWords } from '../../lab-cluster/pictures/legend/states.ts';
import { claimSummary, volumeSummary } from './claim-summary.ts';
import { isCustomObject } from './resources.ts';
import { stateWords as statusWords } from './state-words.ts';
import type { KubeEvent, Node, Pod, Service, Workload } from './shapes.ts';
import { isMap } from '../../lab-cluster/clients/kubectl/values.ts';

/** ok: as desired · busy: not yet as desired · bad: needs attention · plain: has no health. */
export type Health = 'ok' | 'busy' | 'bad' | 'plain';

export interface Summary {
  readonly text: string;
  readonly health: Health;
  /** Its state in the legend, where that tells more than its health. */
  readonly state?: LiveState;
  /** One sentence if something is wrong, otherwise empty. */
  readonly reason: string;
}

/** Facts about an object that are not in the object. */
export interface Surroundings {
  /** What the cluster does not simulate of its kind (`KindNotes`). */
  readonly note?: string;
  /** One of its broken pods. */
  readonly brokenPod?: Pod | undefined;
  /** Whether a Service has a ready endpoint. */
  readonly hasEndpoints?: boolean;
  /** Where a Service is on this computer: `http://127.0.0.1:8080`. */
  readonly localAddresses?: readonly string[];
}

/**
 * The state that gives a row its colour and a CodeLens its mark. `health` may come from the judge, and then overrules
 * `state`.
 */
export function shownState(health: Health, state: LiveState | undefined): LiveState | undefined {
  if (health === 'bad') return state === 'waiting' ? state : 'failing';
  if (health === 'busy') return state === undefined || state === 'ready' ? 'waiting' : state;
  return state;
}

export function summarize(object: KubeObject, { note = '', brokenPod, hasEndpoints }: Surroundings = {}): Summary {
  if (isCustomObject(object)) return customSummary(object);
  const address = object.kind === 'Ingress' ? externalAddress(object) : undefined;
  if (address !== undefined) return plain(address);
  switch (object.kind) {
    case 'Pod':
      return summarizePod(object);
    case 'Deployment':
    case 'ReplicaSet':
    case 'StatefulSet':
    case 'DaemonSet':
    case 'ReplicationController':
      return workloadSummary(object, brokenPod);
    case 'Job':
    case 'CronJob':
    case 'HorizontalPodAutoscaler':
      return taskSummary(object, brokenPod);
    case 'Service':
      return hasEndpoints === false ? unservedSummary(object) : serviceSummary(object);
    case 'Node':
      return nodeSummary(object);
    case 'Namespace':
      return namespaceSummary(object);
    case 'ConfigMap':
    case 'Secret':
      return plain(countOf(Object.keys(dataOf(object)).length, 'key'));
    case 'Event':
      return eventSummary(object);
    case 'PersistentVolumeClaim':
      return claimSummary(object);
    case 'PersistentVolume':
      return volumeSummary(object);
    case 'PodDisruptionBudget':
      return budgetSummary(object);
    case 'CustomResourceDefinition':
    case 'APIService':
      return customSummary(object);
    default:
      return otherSummary(object, note);
  }
}

function taskSummary(object: KubeObject, brokenPod: Pod | undefined): Summary {
  const { text, health, problem } = taskState(object) ?? { text: '', health: 'ready', problem: '' };
  if (brokenPod === undefined || health !== 'waiting') return { text, health: marks[health], reason: problem };
  return withBrokenPod(text, brokenPod);
}

/** The state and the reason of the pod follow the counts of its workload. */
function withBrokenPod(counts: string, pod: Pod): Summary {
  const { healthReason } = healthOf(pod);
  const state = stateOfPod(pod);
  return {
    text: `${counts}, ${stateWords(state, healthReason)[0]}`,
    health: 'bad',
    state,
    reason: `${pod.metadata.name}: ${podReason(pod, healthReason) || healthReason}`,
  };
}

function stateOfPod(pod: Pod): LiveState {
  return podState({ ...healthOf(pod), terminating: pod.metadata.deletionTimestamp !== undefined });
}

function budgetSummary({
  status,
}: KubeObject & { readonly status?: { readonly disruptionsAllowed?: number } }): Summary {
  return plain(`allows ${countOf(status?.disruptionsAllowed ?? 0, 'eviction')}`);
}

function customSummary(object: KubeObject): Summary {
  const { text, health, problem } = customState(object);
  return { text, health: health === 'unknown' ? 'plain' : marks[health], reason: problem };
}

/** The health is `plain`: without a controller for the kind, the state will not change. */
function otherSummary(object: KubeObject, note: string): Summary {
  const text = [statusWords(object), note && 'simplified'].filter((words) => words !== '').join(', ');
  return { text, health: 'plain', reason: note };
}

function plain(text: string): Summary {
  return { text, health: 'plain', reason: '' };
}

/**
 * Its ready containers, its state, and the reason that `kubectl get pods` prints. The text begins with `node NotReady`
 * if that is the case, because the kubelet's last report may be outdated.
 */
export function summarizePod(pod: Pod, node?: Node): Summary {
  const { health, healthReason } = healthOf(pod);
  const state = stateOfPod(pod);
  const word = health === 'broken' ? healthReason : podStatus(pod);
  const restarts = podRestarts(pod);
  const counts = printedReadiness(printable(pod));
  const shownWord = PLAIN_STATUSES.has(word) ? '' : word;
  const main = state === 'ready' ? `${counts} ready` : `${counts}, ${stateWords(state, shownWord)[0]}`;
  const text = restarts > 0 ? `${main}, ${countOf(restarts, 'restart')}` : main;
  const isOver = pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed';
  if (node === undefined || isOver || nodeSummary(node).health === 'ok') {
    return { text, health: podMark(pod, health), state, reason: podReason(pod, healthReason) };
  }
  const { name } = node.metadata;
  const reason = `${name} is NotReady: the status of this pod may be out of date.`;
  return { text: `node NotReady, ${text}`, health: 'bad', state: state === 'failing' ? state : 'waiting', reason };
}

/** These add nothing to the word of a state. */
const PLAIN_STATUSES: ReadonlySet<string> = new Set([
  'Running',
  'Pending',
  'ContainerCreating',
  'Terminating',
  'Completed',
]);

/** The column STATUS of `kubectl get pods`. */
function podStatus(pod: Pod): string {
  return printedStatus(printable(pod));
}

/** Whether the pod is ready, waiting or broken. The cluster view uses the same rule. */
export function healthOf(pod: Pod): PodHealth {
  let health = healths.get(pod);
  if (health === undefined) {
    health = podHealth(printable(pod), pod.warning);
    healths.set(pod, health);
  }
  return health;
}

/** A cache, because the live store, the explorer and the CodeLenses all ask for the health of each pod. */
const healths = new WeakMap<Pod, PodHealth>();

type Printable = Parameters<typeof printedStatus>[0];

/** Adds the fields that every stored pod has, because the server's functions expect them. */
function printable(pod: Pod): Printable {
  const spec = { ...pod.spec, containers: pod.spec?.containers ?? [] };
  return { ...pod, spec, status: pod.status ?? {} } as unknown as Printable;
}

export function podRestarts(pod: Pod): number {
  return (pod.status?.containerStatuses ?? []).reduce((sum, container) => sum + container.restartCount, 0);
}

const marks = { ready: 'ok', waiting: 'busy', broken: 'bad' } as const;

function podMark(pod: Pod, health: PodHealth['health']): Health {
  if (health === 'ended') return pod.metadata.deletionTimestamp === undefined ? 'ok' : 'busy';
  return marks[health];
}

/** Their messages quote a command or its output, as those of ended containers and of probes do. */
const QUOTING_REASONS = ['CreateContainerError', 'RunContainerError', 'PostStartHookError'];

/** It quotes no program. The judge's answer does, because only the judge can hide the values of Secrets. */
function podReason(pod: Pod, healthReason: string): string {
  const unscheduled = pod.status?.conditions?.find(
    (condition) => condition.type === 'PodScheduled' && condition.status === 'False',
  );
  if (unscheduled?.message) return unscheduled.message;
  for (const container of [...(pod.status?.initContainerStatuses ?? []), ...(pod.status?.containerStatuses ?? [])]) {
    const { waiting, terminated } = container.state ?? {};
    const { message, reason = '' } = waiting ?? terminated ?? {};
    if (message)
      return `${container.name}: ${waiting === undefined || QUOTING_REASONS.includes(reason) ? reason : message}`;
  }
  if (healthReason !== 'Unhealthy') return '';
  const failedProbe = pod.warning?.isOfMount ? undefined : pod.warning;
  return failedProbe?.message.replace(/: .*/s, '') ?? 'It was ready, but its readiness probe is now failing.';
}

function workloadSummary(workload: Workload, brokenPod: Pod | undefined): Summary {
  const { wanted, ready, total, updated, toUpdate } = workloadCounts(workload);
  const stuck = workload.status?.conditions?.find(
    (condition) =>
      (condition.type === 'ReplicaFailure' && condition.status === 'True') ||
      (condition.type === 'Progressing' && condition.status === 'False'),
  );
  const settled = ready === wanted && updated >= toUpdate && total === wanted;
  if (brokenPod !== undefined && !settled) return withBrokenPod(`${ready}/${wanted}`, brokenPod);
  const health = stuck !== undefined ? 'bad' : settled ? 'ok' : 'busy';
  const rolling = updated < toUpdate && total > 0 ? `, ${updated} updated` : '';
  const state = settled ? 'ready' : 'starting';
  return {
    text: `${ready}/${wanted}${rolling}`,
    health,
    ...(wanted > 0 && stuck === undefined && { state }),
    reason: stuck?.message ?? '',
  };
}

/** The external address of a Service or an Ingress. Undefined while it has none. */
function externalAddress(service: Service): string | undefined {
  const first = service.status?.loadBalancer?.ingress?.[0];
  return first?.ip ?? first?.hostname;
}

function serviceSummary(service: Service): Summary {
  const type = service.spec?.type ?? 'ClusterIP';
  const ports = (service.spec?.ports ?? []).map((port) => port.port).join(',');
  if (type !== 'LoadBalancer')
    return { text: `${type} ${service.spec?.clusterIP ?? ''}${ports && `:${ports}`}`.trim(), health: 'ok', reason: '' };
  const address = externalAddress(service);
  if (address !== undefined) return { text: `${type} ${address}:${ports}`, health: 'ok', reason: '' };
  return { text: `${type} pending`, health: 'busy', reason: 'No load balancer has given it an address yet.' };
}

function unservedSummary({ spec }: Service): Summary {
  if (spec?.type === 'ExternalName') return plain(spec.type);
  const text = spec?.selector === undefined ? 'no ready endpoints' : 'no ready pods';
  return { text, health: 'busy', reason: `The Service has ${text} to send requests to.` };
}

/** Shortens the summary of a Service to its address: `198.51.100.1:80`. */
export function withoutServiceType(text: string): string {
  return text.replace(/^ClusterIP None\S*/, 'headless').replace(/^(?:ClusterIP|NodePort|LoadBalancer) (?=\S*:)/, '');
}

function nodeSummary(node: Node): Summary {
  const ready = node.status?.conditions?.find((condition) => condition.type === 'Ready');
  const cordoned = node.spec?.unschedulable ? ', cordoned' : '';
  if (ready?.status === 'True') return { text: `Ready${cordoned}`, health: 'ok', reason: '' };
  return { text: `NotReady${cordoned}`, health: 'bad', reason: ready?.message ?? 'The node has not reported yet.' };
}

function namespaceSummary(namespace: KubeObject): Summary {
  const { status } = namespace as KubeObject & { readonly status?: { readonly phase?: string } };
  return status?.phase === 'Terminating'
    ? { text: 'stopping', health: 'busy', state: 'stopping', reason: '' }
    : plain('');
}

function eventSummary(event: KubeEvent): Summary {
  const times = event.series?.count ?? event.count ?? 1;
  const text = `${event.involvedObject?.name ?? ''}: ${event.message ?? ''}${times > 1 ? ` (×${times})` : ''}`;
  return { text, health: event.type === 'Warning' ? 'bad' : 'plain', reason: '' };
}

function dataOf(object: KubeObject): Readonly<Record<string, unknown>> {
  const { data } = object as KubeObject & { readonly data?: unknown };
  return isMap(data) ? data : {};
}

export function countOf(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
