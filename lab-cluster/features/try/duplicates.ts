// Finds the objects that the files define more than once, where that loses a field or makes helm fail.
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../api/shared/schema/field-path.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { isMap } from '../../clients/kubectl/values.ts';
import { objectNameOf } from '../../manifests/application/object-names.ts';
import { isAccepted } from '../../manifests/project/accepted.ts';
import { isChart } from '../../manifests/project/installer.ts';
import { isNamed, isNamespace, type ReleasePart } from '../../manifests/project/release.ts';
import { changesSelector } from '../runner/result/copied-services.ts';
import { defineWording, type Found } from './finding.ts';
import { identityOf, isDelivered, type Written } from './trial.ts';

interface Copy {
  readonly part: ReleasePart;
  readonly object: KubeObject;
}

const NAME = 'duplicate-object';

const diagnoses = defineWording({
  definedTwice: (evidence: {
    object: { namespace: string; kind: string; name: string };
    other: string;
    stopsHelm: boolean;
    lost: Path | undefined;
  }) => {
    const { object, other, stopsHelm, lost } = evidence;
    const effect = stopsHelm
      ? 'helm refuses an object that does not belong to its release'
      : `that one overwrites ${lost?.join('.')}`;
    return {
      text: `${object.kind} ${object.name} is defined again in ${other}, and ${effect}.`,
      advice: 'Keep one of the two, or give them different names',
    };
  },
});

/** `isMeant`: the manifest replaces another one on purpose, as a hook does. */
export function duplicateCauses(written: Written, isMeant: (object: KubeObject) => boolean): readonly Found[] {
  const { release } = written;
  const copies = release.parts
    .flatMap((part) => part.manifests.filter(isNamed).map((object) => ({ part, object })))
    // Projects often bring their own copies of a definition.
    .filter(({ object }) => object.kind !== 'CustomResourceDefinition' && !isMeant(object));
  return [...grouped(copies, ({ object }) => [identityOf(object, release)]).values()].flatMap((same) =>
    same.slice(0, -1).flatMap((earlier) => duplicateCause(written, earlier, same.at(-1) as Copy)),
  );
}

function duplicateCause(written: Written, earlier: Copy, last: Copy): readonly Found[] {
  const { release, request } = written;
  const lost = lostField(earlier.object, last.object, []);
  const stopsHelm =
    earlier.part !== last.part &&
    isChart(last.part.source) &&
    !isDelivered(written, last.part) &&
    !isNamespace(last.object);
  // A Service with another selector has a question of its own.
  if (!stopsHelm && (lost === undefined || changesSelector(earlier.object, last.object))) return [];
  const object = { ...objectNameOf(last.object), namespace: last.object.metadata.namespace || release.namespace };
  if (isAccepted({ name: NAME, object, field: [] }, { release, ignored: request.ignored })) return [];
  const [first, second] = [earlier, last].map((copy) => release.placeOfManifest(copy.part, copy.object));
  const other =
    second === undefined ? request.showPath(last.part.path) : `${request.showPath(second.path)}:${second.line}`;
  return [
    {
      type: 'warning',
      question: stopsHelm ? 'predicted-failure' : undefined,
      name: NAME,
      ...diagnoses.definedTwice({ object, other, stopsHelm, lost }),
      places: first === undefined ? [] : [{ file: request.showPath(first.path), line: first.line }],
      objects: [objectNameOf(written.model.around.named(object)[0] ?? last.object)],
    },
  ];
}

/** The first field of `earlier` that `later` lacks or changes. */
function lostField(earlier: unknown, later: unknown, path: Path): Path | undefined {
  if (earlier === null || ['status', 'metadata.namespace'].includes(path.join('.'))) return undefined;
  if (!isMap(earlier)) return deepEqual(earlier, later) ? undefined : path;
  return Object.entries(earlier)
    .map(([key, value]) => lostField(value, valueAt(later, [key]), [...path, key]))
    .find((field) => field !== undefined);
}
