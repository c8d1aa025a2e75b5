// Links a workload or a service account to its pull secrets. Without them the kubelet still pulls, but only public
// images.
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { imageOf } from '../hazards/reading/image-facts.ts';
import type { Fit } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, namedLink, unknownLink, whileActive } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';
import { mayHaveKey } from './needed-key.ts';

const causes = defineWording({
  cannotPullPrivateImages: () => ({ state: 'cannot pull private images' }),
  secretMissing: ({ name }: { name: string }) => ({
    because: `its pull secret ${name} does not exist`,
    advice: safe(`Create it with kubectl create secret docker-registry ${name}, or correct the name`),
  }),
  wrongType: ({ name, types }: { name: string; types: readonly string[] }) => ({
    because: `the kubelet ignores Secret ${name}, because its type is ${types[0]}`,
    repair: safe(`Create the Secret with the type ${TYPES[0]}`),
  }),
});

const EFFECT = { name: 'missing-pull-secret', outcome: 'may-fail', ...causes.cannotPullPrivateImages() } as const;
const TYPES = ['kubernetes.io/dockerconfigjson', 'kubernetes.io/dockercfg'];

const fits: Fit = (secret, likeness) =>
  likeness !== 'affix' || ['.dockerconfigjson', '.dockercfg'].some((key) => mayHaveKey(secret, key));

export const pullSecrets = defineRule<Link>({
  kinds: [...kindsWithPods, 'ServiceAccount'],
  *find(from, around) {
    const workload = workloadOf(from);
    const at = [...(workload === undefined ? [] : [...workload.path, 'spec']), 'imagePullSecrets'];
    for (const [index, { name }] of ((valueAt(from, at) ?? []) as readonly { readonly name?: string }[]).entries()) {
      if (!name) continue;
      const need = {
        from,
        path: [...at, index, 'name'],
        role: 'needs',
        wants: { kind: 'Secret', namespace: from.metadata.namespace, name },
      } as const;
      let link = namedLink(need, { ...EFFECT, ...causes.secretMissing({ name }), fits }, around);
      const types = link.targets.map((secret) => String(valueAt(secret, ['type'])));
      if (link.state === 'whole' && !types.some((type) => TYPES.includes(type))) {
        link = brokenLink(need, { ...EFFECT, ...causes.wrongType({ name, types }) }, link.targets);
      }
      const isPublic =
        workload?.containers.every(({ container }) => imageOf(container, around).definition !== undefined) === true;
      const isHarmless = link.state === 'broken' && isPublic && link.mistake.repair.edits === undefined;
      yield isHarmless
        ? unknownLink(need, `its images need no pull secret, and ${name} is not usable`, link.targets)
        : whileActive(link);
    }
  },
});
