// Links a workload to the ConfigMaps and Secrets of its variables and volumes, and to their keys.
import { defineWording } from '../finding.ts';
import type { Fit } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { namedLink, neededAtStart } from '../named-link.ts';
import { CANNOT_START } from '../pod-failures.ts';
import { dataReferencesOf } from '../references.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { madeKeysOf, mayHaveKey, withKey } from './needed-key.ts';

const EFFECT = { outcome: 'fails', ...CANNOT_START } as const;
/** Kubernetes puts it into every namespace, and admission mounts it into every pod. */
const ROOT_CERTIFICATE = 'kube-root-ca.crt';

const causes = defineWording({
  dataMissing: ({ kind, name }: { kind: 'ConfigMap' | 'Secret'; name: string }) => ({
    because: `it needs ${kind} ${name}, which does not exist`,
  }),
});

export const podData = defineRule<Link>({
  kinds: kindsWithPods,
  *find(from, around) {
    const workload = workloadOf(from);
    for (const { kind, name, path, keys, isOptional } of workload === undefined ? [] : dataReferencesOf(workload)) {
      if (name === ROOT_CERTIFICATE) continue;
      const need = { from, path, role: 'needs', wants: { kind, namespace: from.metadata.namespace, name } } as const;
      const fits: Fit = (object, likeness) => likeness !== 'affix' || keys.every(({ key }) => mayHaveKey(object, key));
      const absence = {
        name: kind === 'Secret' ? 'missing-secret' : 'missing-config-map',
        ...EFFECT,
        ...causes.dataMissing({ kind, name }),
        fits,
      } as const;
      const link = namedLink(need, isOptional ? 'optional' : absence, around);
      const made = madeKeysOf(link, around);
      const isChecked = link.state === 'whole' || keys.some(({ key }) => made?.includes(key) === false);
      if (!isChecked || keys.length === 0) yield neededAtStart(link);
      else
        for (const key of keys)
          yield neededAtStart(withKey({ ...link, path: key.path }, key, isOptional ? 'optional' : EFFECT, around));
    }
  },
});
