// Follows the Flux and Argo CD objects of an application to the applications that they name, and those to theirs.
// It reads these objects after rendering, because a parent's patches often add their variables or their namespace.
import { stringAt } from '../../../clients/kubectl/values.ts';
import { grouped } from '../../application/surroundings.ts';
import { commonFolderOf } from '../../validation/warnings/folders.ts';
import { documentsOf } from '../applications/heads.ts';
import type { Candidate, Reading } from '../applications/reading.ts';
import { readDelivery } from '../delivery/read-delivery.ts';
import { filesInGit } from '../files/outside-git.ts';
import type { Content, Owner, Part } from '../project-types.ts';
import { generatedApplications } from './application-sets.ts';
import { argoApplication } from './argo.ts';
import { type Declared, DECLARING } from './declared.ts';
import { fluxKustomization, helmRelease, rootOfInstance } from './flux.ts';
import { Repository } from './repository.ts';

const READERS = new Map<string | undefined, (repository: Repository, object: Declared) => Content>([
  ['Kustomization', fluxKustomization],
  ['HelmRelease', helmRelease],
  ['Application', argoApplication],
]);

/** A chart or a name prefix can give an object a new name at each level. */
const MAX_DEPTH = 12;
const MAX_FOLLOWED = 5000;
const OWN_CLUSTER = /^(?:in-cluster$|https:\/\/kubernetes\.default\b)/;

/** The result fills `declared`, `children` and `leftOut` of an application. */
export function createFollower(reading: Reading): (top: Candidate) => void {
  const files = filesInGit(reading.files, (path) => reading.outside(path) !== undefined);
  const repository = new Repository({ ...reading, files });
  let count = 0;
  const follow = (parent: Candidate, seen: Set<string>, depth: number): void => {
    repository.noteApplied(parent.parts);
    const objects = new Map(
      parent.parts.flatMap((part) => objectsIn(repository, part, parent).map((each) => [each, part] as const)),
    );
    for (const object of inOrder([...objects.keys()])) {
      const read = READERS.get(object.kind);
      const key = `${object.kind}/${object.text('metadata', 'namespace')}/${object.name}`;
      if (read === undefined || seen.has(key) || count > MAX_FOLLOWED) continue;
      seen.add(key);
      if (++count > MAX_FOLLOWED || depth === MAX_DEPTH) {
        count = Infinity;
        reading.errors.push(
          `there are more than ${MAX_FOLLOWED} Flux and Argo CD objects, or they are more than ${MAX_DEPTH} levels deep. Name the folder of one application`,
        );
        return;
      }
      const owner = ownerOf(object, read(repository, object), objects.get(object) as Part, parent);
      const { parts, leftOut } = owner;
      parent.declared.push(owner);
      if (parts.length === 0) parent.leftOut.push(...leftOut);
      else {
        const path = commonFolderOf(
          parts.map((part) => ('text' in part ? part.path : `${part.rendered.source.path}/`)),
        );
        const target = JSON.stringify([
          object.at('spec', 'destination', 'server'),
          object.at('spec', 'destination', 'name'),
          object.at('spec', 'kubeConfig'),
        ]);
        const child = {
          name: object.name,
          path,
          target,
          parts,
          seed: parent.seed,
          parent,
          owner,
          declared: [],
          children: [],
          leftOut: [...leftOut],
        };
        parent.children.push(child);
        follow(child, seen, depth + 1);
      }
    }
  };
  return (top) => {
    repository.beginAt(top.path);
    follow(top, new Set(), 0);
  };
}

function objectsIn(repository: Repository, part: Part, { leftOut: gaps, parent }: Candidate): readonly Declared[] {
  return repository
    .declaredIn('text' in part && !DECLARING.test(part.text) ? [] : documentsOf(part), DECLARING)
    .flatMap((object) => (object.kind === 'FluxInstance' && parent === undefined ? rootOfInstance(object) : [object]))
    .flatMap((object) =>
      object.kind === 'ApplicationSet' ? generatedApplications(repository.reading, object, gaps) : [object],
    );
}

function ownerOf(object: Declared, content: Content, writtenIn: Part, { owner: parent, path }: Candidate): Owner {
  const delivery = readDelivery(object, parent?.delivery, content.unmodelled);
  const named =
    object.text('spec', 'destination', 'server') ??
    object.text('spec', 'destination', 'name') ??
    object.text('spec', 'kubeConfig', 'secretRef', 'name') ??
    object.text('spec', 'kubeConfig', 'configMapRef', 'name');
  const cluster = named === undefined || OWN_CLUSTER.test(named) ? (parent?.cluster ?? '') : named;
  const parts = content.parts.map((part) => ({ ...part, delivery }));
  return { ...content, parts, object, delivery, writtenIn, parent, entryPoint: parent?.entryPoint ?? path, cluster };
}

/**
 * By Argo CD's sync waves, and each after those that its `dependsOn` names. Flux's own comes first, because it applies
 * the others.
 */
function inOrder(objects: readonly Declared[]): readonly Declared[] {
  const waveOf = (object: Declared): number =>
    Number(object.at('metadata', 'annotations', 'argocd.argoproj.io/sync-wave')) || 0;
  const byName = grouped(objects, ({ kind, name }) => [`${kind}/${name}`]);
  const visited = new Set<Declared>();
  const ordered: Declared[] = [];
  const visit = (object: Declared, depth: number): void => {
    if (visited.has(object) || depth > MAX_DEPTH) return;
    visited.add(object);
    for (const entry of object.list('spec', 'dependsOn'))
      for (const other of byName.get(`${object.kind}/${stringAt(entry, 'name')}`) ?? []) visit(other, depth + 1);
    ordered.push(object);
  };
  for (const object of byName.get('Kustomization/flux-system') ?? []) visit(object, 0);
  for (const object of objects.toSorted((a, b) => waveOf(a) - waveOf(b))) visit(object, 0);
  return ordered;
}
