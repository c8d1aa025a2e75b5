// Links a HorizontalPodAutoscaler to the workload that it scales.
import type { HorizontalPodAutoscaler } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { groupOf } from '../../../api/custom/catalog-for.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { isUnreadable } from '../look-up.ts';
import type { Clause, Link } from '../model-types.ts';
import { brokenLink, namedLink, replacement } from '../named-link.ts';
import { defineRule } from '../rule.ts';

const causes = defineWording({
  scalesNothing: () => ({ state: 'scales nothing' }),
  wrongField: ({ value, path, field }: { value: string | undefined; path: readonly string[]; field: string }) => ({
    repair: value
      ? replacement({ path }, value, safe(`Set ${field} to ${value}`))
      : safe('Scale a Deployment or a StatefulSet'),
  }),
  otherKind: ({ kind, name, other }: { kind: string; name: string; other: string }) => ({
    because: `there is no ${kind} ${name}; a ${other} has this name`,
  }),
  notScalable: ({ kind }: { kind: string }) => ({ because: `the kind ${kind} cannot be scaled` }),
  wrongGroup: ({ kind, apiVersion }: { kind: string; apiVersion: string }) => ({
    because: `Kubernetes has no ${kind} in ${apiVersion || 'the core group'}`,
  }),
});

const EFFECT = { name: 'missing-scale-target', outcome: 'fails', ...causes.scalesNothing() } as const;
const SCALABLE = ['Deployment', 'StatefulSet', 'ReplicaSet', 'ReplicationController'];
const AT = ['spec', 'scaleTargetRef'];

export const autoscalerTarget = defineRule<Link, HorizontalPodAutoscaler>({
  kinds: ['HorizontalPodAutoscaler'],
  find(from, around) {
    const { apiVersion = '', kind, name } = from.spec.scaleTargetRef;
    const { namespace } = from.metadata;
    const group = groupOf(apiVersion);
    const wants = { kind, namespace, name };
    const need = { from, path: [...AT, 'name'], role: 'governs', wants } as const;
    if (group.includes('.'))
      return [{ ...namedLink({ ...need, wants: { ...wants, kind: `${kind}.${group}` } }, EFFECT, around), wants }];
    const broken = (field: string, { because }: Clause, value?: string): readonly Link[] => {
      const path = [...AT, field];
      return [
        brokenLink(
          need,
          {
            ...EFFECT,
            path,
            because,
            ...causes.wrongField({ value, path, field }),
            other: around.named({ ...wants, kind: value ?? kind })[0],
          },
          around.named(wants),
        ),
      ];
    };
    const link = namedLink(need, EFFECT, around);
    const other =
      link.targets.length > 0 ? undefined : SCALABLE.find((each) => around.named({ ...wants, kind: each }).length > 0);
    if (other !== undefined && !isUnreadable(wants, around))
      return broken('kind', causes.otherKind({ kind, name, other }), other);
    if (!SCALABLE.includes(kind))
      return broken(
        'kind',
        causes.notScalable({ kind }),
        SCALABLE.find((each) => each.toLowerCase() === kind.toLowerCase()),
      );
    // The controller finds the kind by its group, and ignores the version.
    const [rightGroup, right] = kind === 'ReplicationController' ? ['', 'v1'] : ['apps', 'apps/v1'];
    return group === rightGroup ? [link] : broken('apiVersion', causes.wrongGroup({ kind, apiVersion }), right);
  },
});
