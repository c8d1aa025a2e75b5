// Utilization is a share of the request, so an autoscaler needs a request on every container that it measures.
import type { HorizontalPodAutoscaler } from '../../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { Container } from '../../../../api/core/pod/spec/container.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { rows } from '../../note-rows.ts';
import { defineRule } from '../../rule.ts';
import { workloadOf } from '../../workload.ts';
import { isSameObject, nameOf } from '../reading/neighbours.ts';
import { autoscalersOf } from '../reading/replicas.ts';
import { admittedPod, containersOfPod } from './admitted-pod.ts';

interface Measure {
  readonly path: Path;
  readonly resource: string;
  /** Undefined: all containers. */
  readonly container?: string | undefined;
}

const causes = defineWording({
  rivalAutoscaler: (evidence: {
    rival: HorizontalPodAutoscaler;
    kind: string;
    name: string;
    isCopy: boolean;
    own: string;
  }) => {
    const { rival, kind, name, isCopy, own } = evidence;
    return {
      state: 'does not scale',
      because: `${nameOf(rival)} also controls the pods of ${kind} ${name}, so both stop with AmbiguousSelector`,
      repair: isCopy
        ? replacement({ path: ['spec', 'scaleTargetRef', 'name'] }, own, safe(`Set scaleTargetRef.name to ${own}`))
        : safe('Put all metrics into one autoscaler'),
    };
  },
  noRequest: ({
    resource,
    silent,
    kind,
    name,
  }: {
    resource: string;
    silent: (Container | undefined)[];
    kind: string;
    name: string;
  }) => ({
    state: `cannot measure ${resource}`,
    because: `utilization is a percentage of the request, and container ${silent[0]?.name} of ${kind} ${name} has no ${resource} request`,
    repair: safe(`Set resources.requests.${resource} on every container of ${kind} ${name}`),
    note: rows(['Not set', `requests.${resource}`]),
  }),
});

export const autoscalerWithoutRequest = defineRule<Finding, HorizontalPodAutoscaler>({
  kinds: ['HorizontalPodAutoscaler'],
  *find(object, around) {
    const { kind, name } = object.spec.scaleTargetRef;
    const targets = around
      .named({ kind, name, namespace: object.metadata.namespace })
      .flatMap((one) => workloadOf(one) ?? []);
    const [target] = targets;
    if (target === undefined) return;
    // In files, two autoscalers may be alternatives. An autoscaler with the name of another workload is a copy with the
    // old target.
    const { name: own, namespace } = object.metadata;
    const isCopy = own !== name && around.named({ kind, name: own, namespace }).length > 0;
    const rival =
      (around.scope === 'cluster' || isCopy) &&
      autoscalersOf(target.object, around).find((other) => !isSameObject(other, object));
    if (rival) {
      yield {
        name: 'two-autoscalers',
        outcome: 'fails',
        object,
        path: ['spec', 'scaleTargetRef'],
        ...causes.rivalAutoscaler({ rival, kind, name, isCopy, own }),
      };
    }
    for (const { path, resource, container } of measuresOf(object)) {
      const silent = targets.map((workload) => {
        const pod = admittedPod(workload, around);
        if (
          container === undefined &&
          (pod.spec.resources?.requests ?? pod.spec.resources?.limits)?.[resource] !== undefined
        )
          return undefined;
        return containersOfPod(pod).find(
          (one, index) =>
            workload.containers[index]?.role !== 'init' &&
            (container ?? one.name) === one.name &&
            one.resources?.requests?.[resource] === undefined,
        );
      });
      if (silent.includes(undefined)) continue;
      yield {
        name: 'autoscaler-needs-request',
        outcome: 'fails',
        restsOnAbsence: true,
        object,
        path,
        ...causes.noRequest({ resource, silent, kind, name }),
      };
      return;
    }
  },
});

/** A manifest can be in version v1, which knows only the utilization of the CPU. */
function measuresOf({ apiVersion, spec }: HorizontalPodAutoscaler): readonly Measure[] {
  if ((apiVersion as string) === 'autoscaling/v1')
    return [{ path: ['spec', 'targetCPUUtilizationPercentage'], resource: 'cpu' }];
  return (spec.metrics ?? []).flatMap(({ resource, containerResource }, index) => {
    const source = resource ?? containerResource;
    if (source?.target?.averageUtilization === undefined) return [];
    return [{ path: ['spec', 'metrics', index], resource: source.name, container: containerResource?.container }];
  });
}
