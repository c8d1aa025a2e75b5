// A LimitRange rejects pods that are out of its bounds, and its default limit can be below a container's own request.
import type { LimitRange } from '../../../../api/core/limit-range/kind.ts';
import { checkPodLimits } from '../../../../api/core/limit-range/limits.ts';
import { compareQuantities } from '../../../../api/shared/quantities/quantity.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';
import { inNamespaceOf, isAmongExamples, nameOf } from '../reading/neighbours.ts';
import { forWorkloads } from '../reading/pod-rule.ts';
import { rejectionOf } from '../reading/replicas.ts';
import { admittedPod, containersOfPod } from './admitted-pod.ts';

const causes = defineWording({
  lowDefaultLimit: (evidence: {
    name: string;
    resource: string;
    request: string;
    range: LimitRange | undefined;
    limits: Readonly<Record<string, string>>;
    at: Path;
  }) => {
    const { name, resource, request, range, limits, at } = evidence;
    return {
      because: `container ${name} requests ${resource} ${request}, and LimitRange ${range?.metadata.name} gives it the lower default limit ${limits[resource]}`,
      repair: replacement(
        { path: [...at, 'limits', resource] },
        request,
        safe(`Set a ${resource} limit of at least ${request}`),
      ),
    };
  },
  outOfBounds: ({ range, problems }: { range: LimitRange; problems: readonly string[] }) => ({
    because: `${nameOf(range)} rejects the pod: ${problems[0]?.replace('.  No', ', and no')}`,
    repair: safe('Bring the requests and limits within these bounds'),
  }),
});

export const limitRangeConflict = defineRule<Finding>(
  forWorkloads(function* (workload, around) {
    const ranges = inNamespaceOf<LimitRange>(workload.object, 'LimitRange', around);
    const rejection = ranges.length === 0 ? undefined : rejectionOf(workload.object);
    // Several LimitRanges in files are alternatives.
    if (
      rejection === undefined ||
      (around.scope === 'files' && (ranges.length > 1 || isAmongExamples(workload.object, around)))
    )
      return;
    const effect = { name: 'limit-range-violated', ...rejection } as const;
    const pod = admittedPod(workload, around);
    const containers = containersOfPod(pod);
    const pathOf = (index: number) => [...(workload.containers[index]?.path ?? []), 'resources'];
    for (const [index, { name, resources: { limits = {}, requests = {} } = {} }] of containers.entries()) {
      const [resource, request] =
        Object.entries(requests).find(([key, amount]) => compareQuantities(amount, limits[key] ?? amount) > 0) ?? [];
      if (resource === undefined || request === undefined) continue;
      const range = ranges.find(({ spec }) => spec.limits?.some((item) => item.default?.[resource] !== undefined));
      const at = pathOf(index);
      yield {
        ...effect,
        path: [...at, 'requests', resource],
        ...causes.lowDefaultLimit({ name, resource, request, range, limits, at }),
      };
      return;
    }
    for (const range of ranges) {
      for (const item of range.spec.limits ?? []) {
        const pods = item.type === 'Pod' ? [pod] : containers.map((one) => ({ ...pod, spec: { containers: [one] } }));
        for (const [index, one] of pods.entries()) {
          const problems: string[] = [];
          checkPodLimits(problems, item, one);
          if (problems.length === 0) continue;
          yield { ...effect, path: pathOf(index), ...causes.outOfBounds({ range, problems }) };
          return;
        }
      }
    }
  }),
);
