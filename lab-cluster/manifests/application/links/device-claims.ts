// Links a workload to its ResourceClaims and their templates, and these to their DeviceClasses. Without them, its pods
// get no node.
import type { ResourceClaim, ResourceClaimSpec, ResourceClaimTemplate } from '../../../api/resource/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import type { Link } from '../model-types.ts';
import { namedLink, neededAtStart } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import type { Surroundings } from '../surroundings.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';

const FIELDS = [
  ['resourceClaimName', 'ResourceClaim'],
  ['resourceClaimTemplateName', 'ResourceClaimTemplate'],
] as const;

const causes = defineWording({
  cannotStart: () => ({ state: 'cannot start' }),
  classMissing: () => ({
    state: 'cannot get devices',
    advice: safe('Install the driver that brings this class, or correct the name'),
  }),
});

export const deviceClaims = defineRule<Link>({
  kinds: [...kindsWithPods, 'ResourceClaim', 'ResourceClaimTemplate'],
  *find(from, around) {
    const workload = workloadOf(from);
    if (workload === undefined) return yield* classLinks(from, around);
    for (const [index, entry] of (workload.spec.resourceClaims ?? []).entries()) {
      for (const [field, kind] of FIELDS) {
        const name = entry[field];
        if (!name) continue;
        const path = [...workload.path, 'spec', 'resourceClaims', index, field];
        const need = { from, path, role: 'needs', wants: { kind, namespace: from.metadata.namespace, name } } as const;
        yield neededAtStart(
          namedLink(
            need,
            { name: 'missing-claim', outcome: 'fails', ...causes.cannotStart(), stopsPod: 'at-start' },
            around,
          ),
        );
      }
    }
  },
});

/** A generated claim has the mistakes of its template, and an allocated one needs its class no longer. */
function* classLinks(from: KubeObject, around: Surroundings): Generator<Link, void> {
  const { spec, status } = from as Partial<ResourceClaim & ResourceClaimTemplate>;
  if (controllerOf(from)?.kind === 'Pod' || status?.allocation !== undefined) return;
  const own: Partial<ResourceClaimSpec> | undefined = spec?.spec ?? spec;
  for (const [index, { exactly, firstAvailable = [] }] of (own?.devices?.requests ?? []).entries()) {
    const at = [...(own === spec ? [] : ['spec']), 'spec', 'devices', 'requests', index];
    for (const [place, { deviceClassName: name }] of (exactly ? [exactly] : firstAvailable).entries()) {
      const path = [...at, ...(exactly ? ['exactly'] : ['firstAvailable', place]), 'deviceClassName'];
      const absence = { name: 'missing-class', outcome: 'fails', ...causes.classMissing() } as const;
      if (name) yield namedLink({ from, path, role: 'needs', wants: { kind: 'DeviceClass', name } }, absence, around);
    }
  }
}
