// LimitRanger: sets the namespace's default requests and limits in containers without them, and rejects values out of
// bounds.
// Models plugin/pkg/admission/limitranger.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { aggregate } from '../../../api/shared/errors/aggregate.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import { type LimitRange, limitRanges } from '../../../api/core/limit-range/kind.ts';
import { checkClaimLimits, checkPodLimits, setLimitDefaults } from '../../../api/core/limit-range/limits.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Editable } from '../../../api/shared/object/writable.ts';
import { everything } from '../storage/matcher.ts';
import { type AdmissionEnv, type AdmissionPlugin, type AdmissionRequest, creates, isAbout } from './plugin.ts';
import { ruleSource } from './decisions.ts';

export const limitRanger: AdmissionPlugin = {
  name: 'LimitRanger',
  plurals: ['pods', 'persistentvolumeclaims'],
  handles: (request) =>
    creates(request, pods) ||
    (request.operation === 'UPDATE' && request.kind.collection === 'pods' && request.subresource === 'resize') ||
    (request.kind.collection === 'persistentvolumeclaims' &&
      request.operation !== 'DELETE' &&
      request.subresource === undefined),
  mutate: (request, env) => {
    if (!isAbout(request, pods) || request.oldObject?.metadata.deletionTimestamp !== undefined) return undefined;
    const ranges = rangesOf(request, env);
    if (request.operation === 'CREATE') for (const range of ranges) completeNew(request, range);
    else if (ranges.length > 0 && request.object !== request.oldObject) completeResized(request.object, ranges);
    return undefined;
  },
  validate: (request, env) => {
    if (request.oldObject?.metadata.deletionTimestamp !== undefined) return undefined;
    for (const range of rangesOf(request, env)) {
      const problem = checkRange(request, range);
      if (problem === undefined) continue;
      request.detail.objection = { type: 'limits', by: ruleSource(range) };
      return problem;
    }
    return undefined;
  },
};

function rangesOf(request: AdmissionRequest, { cache }: AdmissionEnv): readonly LimitRange[] {
  const ranges = cache.of(limitRanges);
  return ranges.size === 0 ? [] : ranges.list(request.namespace, everything);
}

function completeNew({ object: pod, detail }: AdmissionRequest<Pod>, range: LimitRange): void {
  const containers = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])];
  const before = containers.map(({ resources }) => resources);
  setLimitDefaults(pod, range);
  if (containers.every(({ resources }, index) => resources === before[index])) return;
  const added = (part: 'requests' | 'limits'): Record<string, string> =>
    Object.fromEntries(
      containers.flatMap(({ resources }, index) =>
        Object.entries(resources?.[part] ?? {}).filter(([name]) => before[index]?.[part]?.[name] === undefined),
      ),
    );
  detail.noteAct({ type: 'limits', by: ruleSource(range), requests: added('requests'), limits: added('limits') });
}

/**
 * A resize also sets missing defaults, but adds no annotation. The containers are copied, as the previous version may
 * share them.
 */
function completeResized(pod: Editable<Pod>, ranges: readonly LimitRange[]): void {
  const { spec, metadata } = pod;
  const copied = (containers: readonly Container[]): readonly Container[] =>
    containers.map((container) => ({ ...container }));
  const copy = {
    ...spec,
    containers: copied(spec.containers),
    ...(spec.initContainers === undefined ? {} : { initContainers: copied(spec.initContainers) }),
  };
  const draft = { ...pod, metadata: { ...metadata }, spec: copy };
  for (const range of ranges) setLimitDefaults(draft, range);
  pod.spec = draft.spec;
}

function checkRange(request: AdmissionRequest, range: LimitRange): Status | undefined {
  const problems: string[] = [];
  for (const item of range.spec.limits ?? []) {
    if (isAbout(request, pods)) checkPodLimits(problems, item, request.object);
    else if (item.type === 'PersistentVolumeClaim' && isAbout(request, persistentVolumeClaims))
      checkClaimLimits(problems, item, request.object);
  }
  return problems.length === 0 ? undefined : forbiddenStatus(request.kind, request.name, aggregate(problems));
}
