// Finds the pod and the container that logs, exec, attach and port-forward use for an argument such as `deploy/web`.
// Models kubectl/pkg/polymorphichelpers and kubectl/pkg/util/podutils.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import { type Labels, selectorText } from '../../../api/shared/selectors/selector.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { findObjects, type Selection } from '../cli/builder.ts';
import type { Context } from '../cli/context.ts';
import { fail, failIfAny, KubectlError } from '../cli/errors.ts';
import type { Flags } from '../cli/flags.ts';

export const containerFlag = {
  container: {
    type: 'string',
    short: 'c',
    help: 'The container. Without it: the default container of the pod, or its first one.',
  },
} as const satisfies Flags;

export const podTimeoutFlag = {
  'pod-running-timeout': { type: 'duration', default: 60_000, help: 'How long to wait until a workload has a pod.' },
} as const satisfies Flags;

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';
const WORKLOADS: readonly string[] = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job'];
const PHASE_ORDER: Readonly<Record<string, number>> = { Running: 0, Unknown: 1 };

export function podPath(namespace: string | undefined, name: string, subresource?: string): string {
  return `${podsPath(namespace)}/${encodeURIComponent(name)}${subresource === undefined ? '' : `/${subresource}`}`;
}

export function podsPath(namespace = 'default'): string {
  return `/api/v1/namespaces/${encodeURIComponent(namespace)}/pods`;
}

/** A name without a type is that of a pod. */
export function withPodType(name: string): string {
  return name.includes('/') ? name : `pods/${name}`;
}

export function* findObject(ctx: Context, selection: Selection): Task<KubeObject> {
  const { targets, errors } = yield* findObjects(ctx, { ...selection, isTyped: true });
  failIfAny(errors);
  const [first] = targets;
  return first !== undefined && targets.length === 1 ? first.object : fail('expected a single resource');
}

export interface PodChoice {
  /** For logs, pods with more restarts come first, because they have more to tell. */
  readonly purpose: 'logs' | 'session';
  readonly timeoutMs: number;
}

/** The pods of a workload or Service, the most useful one first. Waits until there is one. */
export function* podsOf(
  ctx: Context,
  object: KubeObject,
  { purpose, timeoutMs }: PodChoice,
): Task<readonly [Pod, ...Pod[]]> {
  const tooShort = '--pod-running-timeout must be higher than zero';
  if (timeoutMs <= 0) throw purpose === 'logs' ? new KubectlError(tooShort) : ctx.usageError(tooShort);
  if (object.kind === 'Pod') return [object as Pod];
  const path = podsPath(object.metadata.namespace);
  const query = { labelSelector: selectorOf(object, purpose) };
  const { items, metadata } = yield* ctx.request<ObjectList<Pod>>({ method: 'GET', path, query });
  const [first, ...others] = items.toSorted((left, right) => comparePods(left, right, purpose));
  if (first !== undefined) return [first, ...others];
  const watch = yield* ctx.stream({
    method: 'GET',
    path,
    query: { ...query, watch: 'true', resourceVersion: metadata.resourceVersion },
  });
  const timer = ctx.process.system.after(timeoutMs, () => watch.close());
  const frame = yield* watch.next();
  timer.cancel();
  watch.close();
  return frame !== undefined && 'type' in frame && frame.type !== 'ERROR'
    ? [frame.object as Pod]
    : fail('timed out waiting for the condition');
}

/** Watches a pod until `isReached` returns true. Fails if the pod is deleted before. */
export function* waitForPod(ctx: Context, { metadata }: KubeObject, isReached: (pod: Pod) => Task<boolean>): Task<Pod> {
  const { namespace, name } = metadata;
  for (;;) {
    let pod = yield* ctx.request<Pod>({ method: 'GET', path: podPath(namespace, name) });
    if (yield* isReached(pod)) return pod;
    const query = {
      fieldSelector: `metadata.name=${name}`,
      watch: 'true',
      resourceVersion: pod.metadata.resourceVersion ?? '',
    };
    const watch = yield* ctx.stream({ method: 'GET', path: podsPath(namespace), query });
    let frame = yield* watch.next();
    for (
      ;
      frame !== undefined && 'type' in frame && frame.type !== 'ERROR' && frame.type !== 'DELETED';
      frame = yield* watch.next()
    ) {
      pod = frame.object as Pod;
      if (!(yield* isReached(pod))) continue;
      watch.close();
      return pod;
    }
    watch.close();
  }
}

/** In the order in which they start. */
export function containersOf({ spec }: Pod): readonly Container[] {
  return [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])];
}

/** `web, helper, setup (init)` */
function containerNames({ spec }: Pod): string {
  const names = (containers: readonly Container[] = [], note = ''): readonly string[] =>
    containers.map(({ name }) => name + note);
  return [
    ...names(spec.containers),
    ...names(spec.ephemeralContainers, ' (ephem)'),
    ...names(spec.initContainers, ' (init)'),
  ].join(', ');
}

/** Fails with the names of the pod's containers if it lacks this one. An older kubectl has other checks, or none. */
export function checkContainer({ release }: Context, pod: Pod, container: string, prefix = ''): void {
  if (
    container === '' ||
    !release.has('ContainerErrorsListNames') ||
    containersOf(pod).some(({ name }) => name === container)
  )
    return;
  fail(`${prefix}container ${container} is not valid for pod ${pod.metadata.name} out of: ${containerNames(pod)}`);
}

/** The container that the pod's annotation names, or its first one. Says which one it chose, unless `isQuiet`. */
export function* defaultContainer(
  ctx: Context,
  pod: Pod,
  { isQuiet, isForLogs = false }: { readonly isQuiet: boolean; readonly isForLogs?: boolean },
): Task<string> {
  const containers = containersOf(pod);
  const annotated = pod.metadata.annotations?.[DEFAULT_CONTAINER] ?? '';
  if (containers.some(({ name }) => name === annotated)) return annotated;
  if (!isForLogs) checkContainer(ctx, pod, annotated);
  const name = pod.spec.containers[0]?.name ?? '';
  if (annotated !== '' && !isQuiet && isForLogs)
    yield* ctx.complain(`Default container name "${annotated}" not found in pod ${pod.metadata.name}\n`);
  if (containers.length > 1 && !isQuiet)
    yield* ctx.complain(`Defaulted container "${name}" out of: ${containerNames(pod)}\n`);
  return name;
}

export function selectorOf(object: KubeObject, purpose: PodChoice['purpose']): string {
  const { kind, apiVersion, metadata } = object;
  const { selector } = (object as { readonly spec?: { readonly selector?: unknown } }).spec ?? {};
  if (WORKLOADS.includes(kind)) return selectorText(selector as LabelSelector);
  const type = `*${apiVersion.replace(/^.*\//, '')}.${kind}`;
  const failure = purpose === 'logs' ? `cannot get the logs from ${type}` : `cannot attach to ${type}`;
  if (kind !== 'Service' && kind !== 'ReplicationController')
    return fail(`${failure}: selector for ${type} not implemented`);
  const text = selectorText({ matchLabels: (selector ?? {}) as Labels });
  return text || fail(`${failure}: invalid service '${metadata.name}': Service is defined without a selector`);
}

function comparePods(left: Pod, right: Pod, purpose: PodChoice['purpose']): number {
  const [leftRanks, rightRanks] = [left, right].map((pod) => {
    const ready = pod.status?.conditions?.find(({ type, status }) => type === 'Ready' && status === 'True');
    const restarts = Math.max(0, ...(pod.status?.containerStatuses ?? []).map(({ restartCount }) => restartCount));
    return [
      pod.spec.nodeName === undefined ? 1 : 0,
      PHASE_ORDER[pod.status?.phase ?? ''] ?? 2,
      ready === undefined ? 1 : 0,
      pod.metadata.deletionTimestamp === undefined ? 0 : 1,
      parseDateMs(ready?.lastTransitionTime ?? '') || 0,
      purpose === 'logs' ? -restarts : restarts,
      parseDateMs(pod.metadata.creationTimestamp ?? '') || 0,
    ];
  });
  return leftRanks?.map((rank, at) => rank - (rightRanks?.[at] ?? 0)).find((difference) => difference !== 0) ?? 0;
}
