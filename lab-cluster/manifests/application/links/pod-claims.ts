// Links a workload to the claims of its volumes, and a StatefulSet to the claims that were made from its templates.
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Link } from '../model-types.ts';
import { namedLink, neededAtStart, unknownLink, wholeLink } from '../named-link.ts';
import { CANNOT_START } from '../pod-failures.ts';
import { defineRule } from '../rule.ts';
import { grouped, type Surroundings } from '../surroundings.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';

const kind = 'PersistentVolumeClaim';

export const podClaims = defineRule<Link>({
  kinds: kindsWithPods,
  *find(from, around) {
    const workload = workloadOf(from);
    if (workload === undefined) return;
    const { namespace } = from.metadata;
    const templates = from.kind === 'StatefulSet' ? ((from as StatefulSet).spec.volumeClaimTemplates ?? []) : [];
    for (const [index, volume] of (workload.spec.volumes ?? []).entries()) {
      const name = volume.persistentVolumeClaim?.claimName;
      // A template replaces the volume with its name.
      if (name === undefined || templates.some(({ metadata }) => metadata?.name === volume.name)) continue;
      const path = [...workload.path, 'spec', 'volumes', index, 'persistentVolumeClaim', 'claimName'];
      const need = { from, path, role: 'needs', wants: { kind, namespace, name } } as const;
      yield neededAtStart(namedLink(need, { name: 'missing-claim', outcome: 'fails', ...CANNOT_START }, around));
    }
    for (const [index, { metadata }] of templates.entries()) {
      const name = `${metadata?.name}-${from.metadata.name}`;
      const need = {
        from,
        path: ['spec', 'volumeClaimTemplates', index],
        role: 'needs',
        wants: { kind, namespace, name },
      } as const;
      const claims = around.index(claimsByStem).get(`${namespace}/${name}`) ?? [];
      yield claims.length > 0
        ? wholeLink(need, claims)
        : unknownLink(need, 'the StatefulSet creates a claim with each pod');
    }
  },
});

/** `data-db-0` is under `data-db`. */
function claimsByStem(around: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  return grouped(
    around.ofKind(kind),
    ({ metadata: { namespace, name } }) => /^(.*)-\d+$/.exec(`${namespace}/${name}`)?.slice(1) ?? [],
  );
}
