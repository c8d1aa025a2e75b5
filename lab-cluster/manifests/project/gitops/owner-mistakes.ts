// Finds the mistakes that show only when Flux and Argo CD objects are followed, for `check` and `try`.
import type { NameIn } from '../../../base/causes/catalogue.ts';
import { isIgnored } from '../../../base/causes/ignored.ts';
import { listed } from '../../../base/text/phrases.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { grouped } from '../../application/surroundings.ts';
import { stringAt } from '../../../clients/kubectl/values.ts';
import { splitDocuments } from '../../../clients/kubectl/yaml-text.ts';
import { folderOf } from '../../validation/warnings/folders.ts';
import { switchesIn } from '../../validation/warnings/switches.ts';
import type { Place } from '../../../clients/rendering/rendering.ts';
import { fileText } from '../../sources/places.ts';
import { headsOf } from '../applications/heads.ts';
import { environmentRank } from '../applications/variants.ts';
import { isKeptOfVendored } from '../applications/vendored.ts';
import { cached } from '../files/listing.ts';
import type { Owner, Part, Project } from '../project-types.ts';
import { Release } from '../release.ts';
import { ancestorsOf, fieldOf, ownerName, unitKey } from './owner-facts.ts';

export interface OwnerMistake {
  readonly name: NameIn<'gitops'> | 'duplicate-object';
  readonly object: ObjectName;
  readonly place: Place;
  readonly text: string;
  /** Without a full stop. */
  readonly advice: string;
  readonly owner: Owner;
}

const EMPTY = {
  subfolders: ['has manifests only in its subfolders', 'Set directory.recurse to true in its source'],
  patterns: ['has no manifest that passes directory.include and directory.exclude', 'Correct these patterns'],
  'no manifests': ['has no manifests', 'Correct the path'],
} as const;

const SOURCE_FIELDS = [
  ['spec', 'sourceRef'],
  ['spec', 'chartRef'],
  ['spec', 'chart', 'spec', 'sourceRef'],
];

/** Without those that the user has switched off. */
export function ownerMistakes(project: Project, ignored: readonly string[] | undefined): readonly OwnerMistake[] {
  if (project.owners.length === 0) return [];
  const all = [...project.owners.flatMap(emptyApplication), ...misplacedSources(project), ...sharedObjects(project)];
  return all.filter(({ name, object, place }) => {
    const text = fileText(project.files, place);
    const { switches } = switchesIn(
      text,
      splitDocuments(text).map(({ start }) => start),
    );
    return (
      !isIgnored(name, object.name, ignored) &&
      !switches.some((each) => each.name === name && each.covers.start <= place.start && place.start < each.covers.end)
    );
  });
}

function titleOf({ object }: Owner): string {
  return `${object.kind} ${object.name}`;
}

function emptyApplication(owner: Owner): readonly OwnerMistake[] {
  const { object, empty } = owner;
  const isMeant = object.generator !== undefined || object.at('spec', 'syncPolicy', 'automated', 'allowEmpty') === true;
  if (empty === undefined || (isMeant && empty.why !== 'subfolders')) return [];
  const [reason, advice] = EMPTY[empty.why];
  const text = `${titleOf(owner)} applies nothing: the folder ${object.text(...empty.source, 'path')} ${reason}.`;
  return [
    {
      name: 'applies-nothing',
      owner,
      object: ownerName(owner),
      place: fieldOf(owner, [...empty.source, 'path']),
      text,
      advice,
    },
  ];
}

/** An absent source may be made elsewhere. One with the same name in another namespace shows the mistake. */
function misplacedSources({ owners, applications, root }: Project): readonly OwnerMistake[] {
  const sources = cached(() => {
    const parts = new Set([...applications, ...owners].flatMap((each) => each.parts));
    return grouped([...parts].flatMap(headsOf), ({ kind, name }) => [`${kind} ${name}`]);
  });
  const seesAll = applications.some(({ named }) => named === root);
  return owners.flatMap((owner) =>
    SOURCE_FIELDS.flatMap((field) => {
      const { object, parent } = owner;
      const [kind, name, written] = ['kind', 'name', 'namespace'].map((key) => object.text(...field, key));
      const wanted = written ?? object.text('metadata', 'namespace');
      // `flux bootstrap` and Flux's operator create this source themselves.
      if (
        name === undefined ||
        wanted === undefined ||
        (name === 'flux-system' && wanted === name) ||
        !(seesAll || parent)
      )
        return [];
      const namespaces = (sources().get(`${kind} ${name}`) ?? []).map(({ namespace = wanted }) => namespace);
      if (namespaces.length === 0 || namespaces.includes(wanted) || wanted.includes('$')) return [];
      return {
        name: 'source-in-other-namespace',
        owner,
        object: ownerName(owner),
        place: fieldOf(owner, [...field, written === undefined ? 'name' : 'namespace']),
        text: `${titleOf(owner)} looks for ${kind} ${name} in the namespace ${wanted}, but the files create it in ${namespaces[0]}.`,
        advice: `Set ${field.at(-1)}.namespace to ${namespaces[0]}`,
      } as const;
    }),
  );
}

/** One for each two owners. Many applications bring their own copies of a Namespace or a definition. */
function sharedObjects({ applications, namespace }: Project): readonly OwnerMistake[] {
  const copies = applications.flatMap(({ owner, parts, reason }) =>
    owner === undefined || (reason ?? 'version') !== 'version' || hasUnknownTarget(owner)
      ? []
      : parts.flatMap((part) =>
          headsOf(part).map((head) => ({ ...head, owner, part, isChosen: reason === undefined })),
        ),
  );
  type Copy = (typeof copies)[number];
  const releaseOf = cached((part: Part) => new Release([part], namespace));
  const namesOf = cached(({ part, kind, name }: Copy) =>
    releaseOf(part)
      .objects.filter(
        (each) => each.kind === kind && each.metadata.name === name && !isShared(each.metadata.annotations),
      )
      .map(({ metadata }) => ({ kind, name, namespace: metadata.namespace || namespace })),
  );
  const conflicts = [
    ...grouped(copies, ({ kind, name, owner }) =>
      isKeptOfVendored(kind) ? [] : [`${owner.cluster} ${kind} ${name}`],
    ).values(),
  ].flatMap((same) =>
    same.flatMap((later, index) => {
      const sharedWith = (other: Copy): ObjectName | undefined =>
        namesOf(later).find((mine) => namesOf(other).some((theirs) => theirs.namespace === mine.namespace));
      const first = same.slice(0, index).find((other) => areRivals(other, later) && sharedWith(other));
      return first === undefined ? [] : [{ first, later, object: sharedWith(first) as ObjectName }];
    }),
  );
  return [
    ...grouped(conflicts, ({ first, later }) => [
      `${later.owner.entryPoint} ${unitKey(first.owner)} ${unitKey(later.owner)}`,
    ]).values(),
  ].map((same) => {
    const { first, later, object } = same[0] as (typeof conflicts)[number];
    const objects = listed(
      same.map((each) => `${each.object.kind} ${each.object.name}`),
      3,
    );
    return {
      name: 'duplicate-object',
      owner: first.isChosen ? first.owner : later.owner,
      object,
      place: releaseOf(later.part).placeOf(object, []) ?? fieldOf(later.owner, ['kind']),
      text: `${titleOf(first.owner)} and ${titleOf(later.owner)} both apply ${objects}, so each can overwrite or delete what the other has applied.`,
      advice: 'Give each object one owner. Switch pruning off for it before you remove it from the other',
    };
  });
}

/**
 * Whether two owners certainly work in one cluster at the same time. Without a root, `web-dev` and `web-prod` may each
 * have their own Argo CD.
 */
function areRivals(...copies: readonly [Rival, Rival]): boolean {
  const [left, right] = [copies[0].owner, copies[1].owner];
  if (unitKey(left) === unitKey(right)) return false;
  // Names that are made of unknown variables can differ.
  if (
    copies[0].source === copies[1].source &&
    copies.some(({ part }) => part.leftOut?.some(({ type }) => type === 'placeholder' || type === 'value'))
  )
    return false;
  const [mine, theirs] = [left, right].map((owner) => ancestorsOf(owner).at(-1)?.object) as [
    Owner['object'],
    Owner['object'],
  ];
  if ((mine.generator ?? mine) === (theirs.generator ?? theirs)) return true;
  if (environmentRank(mine.name) !== environmentRank(theirs.name)) return false;
  return (
    left.entryPoint === right.entryPoint ||
    (copies.every(({ isChosen }) => isChosen) && folderOf(mine.file.path) === folderOf(theirs.file.path))
  );
}

interface Rival {
  readonly owner: Owner;
  readonly part: Part;
  readonly source: string;
  readonly isChosen: boolean;
}

/**
 * The reader has guessed the clusters of a generator, a plugin can rename objects, and a suspended owner writes
 * nothing.
 */
function hasUnknownTarget(owner: Owner): boolean {
  const isGuessed = ({ object }: Owner): boolean =>
    JSON.stringify(object.generator?.list('spec', 'generators') ?? []).includes('"clusters":');
  return (
    ancestorsOf(owner).some(isGuessed) ||
    owner.leftOut.some(({ type }) => type === 'plugin') ||
    owner.object.at('spec', 'suspend') === true
  );
}

/** A hook, or an object that its owner leaves to others. */
function isShared(annotations: unknown): boolean {
  const keys = [
    'helm.sh/hook',
    'argocd.argoproj.io/hook',
    'kustomize.toolkit.fluxcd.io/ssa',
    'kustomize.toolkit.fluxcd.io/reconcile',
  ];
  return keys.some((key) => !/^(?:override|enabled|)$/i.test(stringAt(annotations, key) ?? ''));
}
