// RuntimeClass: copies the overhead and the scheduling rules of a pod's runtime class into the pod.
// Models plugin/pkg/admission/runtimeclass.
import { pods } from '../../../api/core/pod/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { type RuntimeClass, runtimeClasses } from '../../../api/node/runtime-class/kind.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import { equalLists } from '../../../api/shared/quantities/resource-sums.ts';
import { registryKey } from '../storage/registry-key.ts';
import { mergeTolerations } from './merge-tolerations.ts';
import { type AdmissionEnv, type AdmissionPlugin, type AdmissionRequest, creates } from './plugin.ts';

const OTHER_OVERHEAD = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";

export const runtimeClass: AdmissionPlugin<Pod> = {
  name: 'RuntimeClass',
  plurals: ['pods'],
  handles: (request) =>
    creates(request, pods) &&
    (request.object.spec.runtimeClassName !== undefined || request.object.spec.overhead !== undefined),
  mutate: (request, env) => {
    const { spec } = request.object;
    const { runtimeClassName } = spec;
    if (runtimeClassName === undefined) return undefined;
    const found = classOf(request, env);
    if (found === undefined) return refuse(request, `pod rejected: RuntimeClass "${runtimeClassName}" not found`);
    const overhead = found.overhead?.podFixed;
    if (overhead !== undefined) {
      if (Object.keys(spec.overhead ?? {}).length > 0 && !equalLists(spec.overhead, overhead))
        return refuse(request, OTHER_OVERHEAD);
      writable(spec).overhead = overhead;
    }
    return found.scheduling === undefined ? undefined : mergeScheduling(request, found);
  },
  validate: (request, env) => {
    const { spec } = request.object;
    const overhead = spec.runtimeClassName === undefined ? undefined : classOf(request, env)?.overhead?.podFixed;
    if (overhead !== undefined)
      return equalLists(spec.overhead, overhead) ? undefined : refuse(request, OTHER_OVERHEAD);
    if (Object.keys(spec.overhead ?? {}).length === 0) return undefined;
    return refuse(request, 'pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead');
  },
};

function refuse({ kind: named, name }: AdmissionRequest, why: string): Status {
  return forbiddenStatus(named, name, why);
}

function classOf({ object }: AdmissionRequest<Pod>, { cache }: AdmissionEnv): RuntimeClass | undefined {
  const name = object.spec.runtimeClassName ?? '';
  return cache.get(runtimeClasses, registryKey(runtimeClasses, undefined, name));
}

function mergeScheduling(request: AdmissionRequest<Pod>, { scheduling = {} }: RuntimeClass): Status | undefined {
  const { spec } = request.object;
  const draft = writable(spec);
  for (const key of Object.keys(scheduling.nodeSelector ?? {}).sort()) {
    const wanted = scheduling.nodeSelector?.[key];
    const own = spec.nodeSelector?.[key];
    if (own === undefined || own === wanted) continue;
    const why = `conflict: runtimeClass.scheduling.nodeSelector[${key}] = ${wanted}; pod.spec.nodeSelector[${key}] = ${own}`;
    return refuse(request, why);
  }
  if (scheduling.nodeSelector !== undefined) draft.nodeSelector = { ...spec.nodeSelector, ...scheduling.nodeSelector };
  const tolerations = mergeTolerations(spec.tolerations ?? [], scheduling.tolerations ?? []);
  if (tolerations.length > 0) draft.tolerations = tolerations.map((toleration) => ({ ...toleration }));
  return undefined;
}
