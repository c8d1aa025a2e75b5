// Names the changes to a Flux or Argo CD object whose effect no rendered object shows.
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { fieldOf } from '../../../../manifests/project/gitops/owner-facts.ts';
import type { Owner } from '../../../../manifests/project/project-types.ts';
import type { Unjudged } from './unjudged-types.ts';
import type { Version } from '../versions.ts';
import { lineOf } from './comparison.ts';

/** The old version runs with them, so only their change is in doubt. */
const ASSUMED_TO_WORK = [
  'spec.decryption',
  'spec.serviceAccountName',
  'spec.project',
  'spec.syncPolicy.managedNamespaceMetadata',
];

export function ownerOptions(version: Version, before: Owner | undefined, after: Owner): readonly Unjudged[] {
  const title = `${after.object.kind} ${after.object.name}`;
  const pathOf = (name: string): readonly (string | number)[] =>
    name.split('.').map((step) => (/^\d+$/.test(step) ? Number(step) : step));
  const item = (name: string, text: string): Unjudged => ({
    text: `${title} ${text}`,
    place: lineOf(version, fieldOf(after, pathOf(name))),
  });
  const unmodelled = [before, after].flatMap((owner) => owner?.delivery.unmodelled.map(({ name }) => name) ?? []);
  const items = [...new Set([...ASSUMED_TO_WORK, ...unmodelled])]
    .filter(
      (name) => before !== undefined && !deepEqual(before.object.at(...pathOf(name)), after.object.at(...pathOf(name))),
    )
    .map((name) => item(name, `changes ${name}, which kubelab does not model.`));
  const unset = [...(after.unsetVariables ?? [])].filter((name) => !before?.unsetVariables?.has(name));
  if (unset.length === 0) return items;
  const outcome = 'kubelab uses an empty text, but kustomize-controller 1.9 and later applies nothing.';
  return [...items, item('spec.postBuild', `has no value for ${listed(unset, 3)}. ${outcome}`)];
}
