// Names the changes to what Flux or Argo CD fetches from elsewhere: a chart's version or values, and the revision of a
// repository.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { stringAt, valueAt } from '../../../../clients/kubectl/values.ts';
import { grouped } from '../../../../manifests/application/surroundings.ts';
import { inputsOf } from '../../../../manifests/project/applications/heads.ts';
import { ancestorsOf, fieldOf, unitKey } from '../../../../manifests/project/gitops/owner-facts.ts';
import type { Owner } from '../../../../manifests/project/project-types.ts';
import { Release } from '../../../../manifests/project/release.ts';
import { isPacked } from '../../../../manifests/sources/places.ts';
import type { Entry } from '../entries.ts';
import { failuresOf, ownerKey } from '../members.ts';
import { both, type Both, otherSide, type SideName, type Version } from '../versions.ts';
import { changedLine, type Comparison, differences, fileStep, lineOf, valuesStep, versionStep } from './comparison.ts';
import { ownerOptions } from './owner-options.ts';
import type { Unjudged } from './unjudged-types.ts';

interface Change {
  /** To follow the owner's name. */
  readonly what: string;
  readonly place: Unjudged['place'];
}

/** These only say when the tool looks again. */
const TIMING = /^spec\.(?:chart\.spec\.)?(?:interval|retryInterval|timeout|revisionHistoryLimit)$/;
const VERSION = /^spec\.(?:chart\.spec\.version|sources?\.(?:\d+\.)?targetRevision|ref\.\w+)$/;
/** With another address, the tool no longer applies these files, or applies them elsewhere. */
const ADDRESS = /^spec\.(?:sources?\.(?:\d+\.)?(?:targetRevision|repoURL)|url|ref(?:\.\w+)?)$/;

export function remoteOwners(comparison: Comparison): readonly Unjudged[] {
  const { versions } = comparison;
  const open = new Set(versions.before.project.owners);
  const found = new Map<Owner, Owner>();
  for (const keyOf of [ownerKey, (_: Version, owner: Owner) => unitKey(owner)]) {
    const index = grouped(open, (owner) => [keyOf(versions.before, owner)]);
    for (const owner of versions.after.project.owners.filter((each) => !found.has(each))) {
      const old = index.get(keyOf(versions.after, owner))?.find((each) => open.delete(each));
      if (old !== undefined) found.set(owner, old);
    }
  }
  return [
    ...versions.after.project.owners.flatMap((after) => ofOwner(comparison, { before: found.get(after), after })),
    ...[...open].flatMap((before) => ofOwner(comparison, { before, after: undefined })),
  ];
}

function ofOwner(comparison: Comparison, owners: Both<Owner | undefined>): readonly Unjudged[] {
  const { versions } = comparison;
  const { before, after } = owners;
  const [owner, version] = after === undefined ? [before as Owner, versions.before] : [after, versions.after];
  const title = `${owner.object.kind} ${owner.object.name}`;
  const files = [before, after].flatMap((each) => [
    ...(each?.valueFiles ?? []),
    ...(each?.parts.flatMap(inputsOf) ?? []),
  ]);
  if (!ancestorsOf(owner).some(({ object }) => version.isRead(object.file.path)) && !files.some(version.isNamed))
    return [];
  const missing = after?.leftOut.find(
    ({ type, name }) => type === 'missing path' && !before?.leftOut.some((old) => old.name === name),
  );
  if (missing !== undefined)
    return [
      {
        text: `${title} names ${missing.name}, which this repository does not have.`,
        place: lineOf(version, missing.place),
      },
    ];
  if (before !== undefined && after !== undefined && before.cluster !== after.cluster)
    return [
      {
        text: `${title} moves to another cluster, which is not simulated.`,
        place: lineOf(version, fieldOf(after, ['spec', 'destination'])),
      },
    ];
  const gap = [after, before].flatMap((each) => each?.leftOut ?? []).find(({ type }) => type !== 'missing path');
  const isDownloaded = owner.parts.some((part) => 'rendered' in part && isPacked(part.rendered.source));
  const counts = (path: Path): boolean =>
    gap === undefined ? !isDownloaded && ADDRESS.test(path.join('.')) : !TIMING.test(path.join('.'));
  const changes =
    before === undefined || after === undefined
      ? gap === undefined || isHidden(versions, version.side, owner)
        ? []
        : [{ what: after === undefined ? 'is removed' : 'is new', place: lineOf(version, fieldOf(owner, ['kind'])) }]
      : [
          ...ownChanges(versions, before, after, counts),
          ...namedChanges(comparison, after, counts),
          ...(gap ? fileChanges(versions, after) : []),
        ];
  const why =
    gap === undefined
      ? 'kubelab reads only the files at hand.'
      : gap.type === 'plugin'
        ? `kubelab cannot run ${gap.name}.`
        : `${gap.type === 'remote chart' ? 'Its chart' : 'Its source'} ${gap.name} is not in this repository.`;
  const items = changes.map(
    ({ what, place }): Unjudged => ({
      text: `${title} ${what}. ${why}`,
      place,
      ...(gap?.type === 'remote chart' && { release: title }),
    }),
  );
  return gap === undefined && after !== undefined ? [...items, ...ownerOptions(version, before, after)] : items;
}

/** The other side may have it too, in a part that does not render. */
function isHidden(versions: Both<Version>, side: SideName, owner: Owner): boolean {
  const other = versions[otherSide(side)];
  const above = ancestorsOf(owner.parent).map((each) => ownerKey(versions[side], each));
  return (
    !versions[side].hasChanged(owner.object.file.path) &&
    other.project.owners.some((each) => failuresOf(each).length > 0 && above.includes(ownerKey(other, each)))
  );
}

function ownChanges(
  versions: Both<Version>,
  before: Owner,
  after: Owner,
  counts: (path: Path) => boolean,
): readonly Change[] {
  const fields = differences(before.object.at('spec'), after.object.at('spec'), ['spec']).filter(counts);
  const isForValues = (step: string | number): boolean => /^(?:value|parameters$)/.test(String(step));
  const whatOf = (path: Path): string => {
    if (VERSION.test(path.join('.')))
      return `changes its version${versionStep(before.object.at(...path), after.object.at(...path))}`;
    const values = path.slice(0, path.findIndex(isForValues) + 1);
    if (values.length === 0) return `changes ${path.slice(0, 2).join('.')}`;
    return `changes its values${valuesStep(versions, before.object.at(...values), after.object.at(...values))}`;
  };
  return [...grouped(fields, (path) => [whatOf(path)])].map(([what, [path = []]]) => ({
    what,
    place: lineOf(versions.after, fieldOf(after, path)),
  }));
}

/** In its source, or in the ConfigMaps and Secrets with its values. */
function namedChanges(
  { changed, versions }: Comparison,
  { object }: Owner,
  counts: (path: Path) => boolean,
): readonly Change[] {
  const references = [
    object.at('spec', 'sourceRef'),
    object.at('spec', 'chartRef'),
    object.at('spec', 'chart', 'spec', 'sourceRef'),
    ...object.list('spec', 'valuesFrom'),
  ];
  return references.flatMap((reference) => {
    const wanted = stringAt(reference, 'namespace') ?? object.text('metadata', 'namespace');
    const isIt = ({ kind, name, namespace }: Entry): boolean =>
      kind === stringAt(reference, 'kind') &&
      name === stringAt(reference, 'name') &&
      (wanted ?? namespace) === namespace;
    const { before, after } = both((side) =>
      changed.find((entry) => entry.member.version.side === side && isIt(entry)),
    );
    const entry = after ?? before;
    const read = stringAt(reference, 'valuesKey') ?? 'values.yaml';
    const isOtherKey = ([map = '', key]: Path): boolean =>
      valueAt(entry?.value, [map, read]) !== undefined && key !== undefined && key !== read;
    const field = differences(before?.value, after?.value).find(
      (path) => path[0] !== 'metadata' && path[0] !== 'apiVersion' && counts(path) && !isOtherKey(path),
    );
    if (entry === undefined || field === undefined) return [];
    const { version } = entry.member;
    const [old, next] = [before, after].map((each) => valueAt(each?.value, field));
    const otherStep = (): string => (entry.kind === 'ConfigMap' ? valuesStep(versions, old, next) : '');
    const step = VERSION.test(field.join('.')) ? versionStep(old, next) : otherStep();
    const place = lineOf(version, new Release([entry.part], version.project.namespace).placeOf(entry, field));
    return [
      {
        what: `uses ${entry.kind} ${entry.name}, which ${after === undefined ? 'is removed' : before === undefined ? 'is new' : `changes${step}`}`,
        place,
      },
    ];
  });
}

function fileChanges(versions: Both<Version>, { valueFiles = [] }: Owner): readonly Change[] {
  return valueFiles.flatMap((path) => {
    const place = changedLine(versions, versions.after, path);
    return place === undefined ? [] : { what: `changes its values${fileStep(versions, path)}`, place };
  });
}
