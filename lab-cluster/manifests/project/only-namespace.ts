// Finds the namespace of a folder that is meant for `kubectl apply -n`: only some of its objects name it, and the
// others must join them.
import { createApplication } from '../application/application.ts';
import { objectOfManifest } from '../application/manifest-object.ts';
import { headsOf } from './applications/heads.ts';
import type { Project } from './project-types.ts';
import { partsOf, releaseOf } from './release.ts';
import type { Link } from '../application/model-types.ts';

/** If so many objects name the namespace and a single one does not, its author has forgotten it. */
const MIN_FOR_A_SLIP = 4;

/** Undefined unless the files name just one namespace, and more of their references are met in it than in `default`. */
export function neededNamespace(project: Project): string | undefined {
  // Flux and Argo CD have no -n.
  if (project.owners.length > 0) return undefined;
  const named = partsOf(project.applications)
    .flatMap(headsOf)
    .map(({ kind, name, namespace }) => (kind === 'Namespace' ? name : namespace));
  const [only, second] = new Set(named.filter((name) => name !== undefined && !name.startsWith('kube-')));
  if (only === undefined || only === 'default' || second !== undefined || !named.includes(undefined)) return undefined;
  const count = (wanted: string | undefined): number => named.filter((name) => name === wanted).length;
  if (count(undefined) === 1 && count(only) >= MIN_FOR_A_SLIP) return undefined;
  const manifests = releaseOf(project).objects;
  const { release } = project.definitions;
  const metIn = (namespace: string): number => {
    const objects = manifests.flatMap((manifest) => objectOfManifest(manifest, namespace, release) ?? []);
    const { linksOf } = createApplication({ objects, release, scope: 'files' });
    // A policy would govern any pod that moves in.
    const references = objects.filter(({ kind }) => kind !== 'NetworkPolicy').flatMap(linksOf);
    return references.filter(isMet).length;
  };
  return metIn(only) > metIn('default') ? only : undefined;
}

/** It may still have another mistake, such as a wrong port. */
function isMet({ wants, targets }: Link): boolean {
  return wants.namespace !== undefined && targets.some(({ metadata }) => metadata.namespace === wants.namespace);
}
