// By convention, the value `existingClaim` of a chart names a PVC. Any chart may create that PVC, so only a typo
// counts.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { isMap, stringAt } from '../../../../clients/kubectl/values.ts';
import { defineWording } from '../../finding.ts';
import { lookUp } from '../../look-up.ts';
import type { Link } from '../../model-types.ts';
import { namedLink } from '../../named-link.ts';
import { namesInUse } from '../../references.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';

const RELEASE = 'HelmRelease.helm.toolkit.fluxcd.io';

const causes = defineWording({
  probablyCannotStartPods: () => ({ state: 'probably cannot start its pods' }),
});

const EFFECT = { name: 'missing-claim', outcome: 'may-fail', ...causes.probablyCannotStartPods() } as const;
const MAX_DEPTH = 10;

export const releaseClaims = defineRule<Link>({
  kinds: [RELEASE],
  *find(from, around) {
    const namespace = stringAt(valueAt(from, ['spec']), 'targetNamespace') || from.metadata.namespace;
    for (const { path, name } of claimsIn(from)) {
      const wants = { kind: 'PersistentVolumeClaim', namespace, name };
      const found = lookUp(wants, around);
      if (found.is !== 'missing' || found.near?.likeness !== 'typo') continue;
      const meant = found.near.name;
      if (!around.index(claimsOfReleases).has(meant) && !around.index(namesInUse).has(`${wants.kind}/${meant}`))
        yield namedLink({ from, path, role: 'needs', wants }, EFFECT, around);
    }
  },
});

function claimsIn(
  release: KubeObject,
  path: Path = ['spec', 'values'],
): readonly { readonly path: Path; readonly name: string }[] {
  const value = valueAt(release, path);
  if (typeof value === 'string')
    return path.at(-1) === 'existingClaim' && /^[\w.-]+$/.test(value) ? [{ path, name: value }] : [];
  if (!isMap(value) || valueAt(value, ['enabled']) === false || path.length > MAX_DEPTH) return [];
  return Object.keys(value).flatMap((key) => claimsIn(release, [...path, key]));
}

function claimsOfReleases(around: Surroundings): ReadonlySet<string> {
  return new Set(around.ofKind(RELEASE).flatMap((release) => claimsIn(release).map(({ name }) => name)));
}
