// The fields of a workload that cause most problems of its pods, and the one that a failing pod points to. Pure.
import { POD_PATHS } from '../../lab-cluster/clients/application/workload.ts';
import type { FieldPath } from '../../lab-cluster/clients/manifests/field-ranges.ts';
import type { SourceLines } from '../../webview/protocol.ts';
import type { Pod } from '../kube/shapes.ts';

export type Cause = keyof SourceLines;

/** The paths to try for each cause. Without a failing container they are those of the first one. Undefined for a kind without pods. */
export function podFields(kind: string, failing: Pod | undefined): Readonly<Record<Cause, readonly FieldPath[]>> | undefined {
  const template = POD_PATHS.get(kind);
  if (template === undefined) return undefined;
  const spec = [...template, 'spec'];
  const container = [...spec, ...(failingContainer(failing)?.path ?? ['containers', 0])];
  const below = (parent: FieldPath, ...names: readonly string[]): FieldPath[] => names.map((name) => [...parent, ...name.split('.')]);
  const message = unschedulable(failing) ?? '';
  const lacking = /Insufficient ([\w-]+)/.exec(message)?.[1] ?? 'cpu';
  return {
    image: below(container, 'image'),
    command: below(container, 'command', 'args', 'image'),
    requests: below(container, `resources.requests.${lacking}`, `resources.limits.${lacking}`, 'resources.requests', 'resources'),
    placement: [...below(spec, 'nodeSelector', 'affinity', 'topologySpreadConstraints', 'tolerations'), spec],
  };
}

/** Undefined if the status of the pod points to none of these fields. */
export function causeOf(pod: Pod): Cause | undefined {
  const message = unschedulable(pod);
  if (message !== undefined)
    return message.includes('Insufficient') ? 'requests' : /affinity|selector|taint|spread/.test(message) ? 'placement' : undefined;
  const reason = failingContainer(pod)?.reason ?? '';
  return /Image/.test(reason) ? 'image' : /CrashLoopBackOff|^Error|StartError|RunContainerError/.test(reason) ? 'command' : undefined;
}

function unschedulable(pod: Pod | undefined): string | undefined {
  return pod?.status?.conditions?.find(({ type, status }) => type === 'PodScheduled' && status === 'False')?.message;
}

function failingContainer(pod: Pod | undefined): { readonly path: FieldPath; readonly reason: string } | undefined {
  const lists = [
    ['initContainers', pod?.status?.initContainerStatuses],
    ['containers', pod?.status?.containerStatuses],
  ] as const;
  for (const [list, statuses = []] of lists) {
    for (const { name, state } of statuses) {
      const reason = state?.waiting?.reason ?? state?.terminated?.reason ?? '';
      // The statuses are sorted by name.
      const index = pod?.spec?.[list]?.findIndex((container) => container.name === name) ?? -1;
      if (index >= 0 && /Err|BackOff|Invalid|OOM/.test(reason)) return { path: [list, index], reason };
    }
  }
  return undefined;
}
