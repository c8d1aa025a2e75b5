// Finds the objects that the files define more than once, where that does harm. Only the last copy reaches the cluster.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { isMap } from '../../../clients/kubectl/values.ts';
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import { nameKey, objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import { isAccepted } from '../../../manifests/project/accepted.ts';
import { deliveryOf } from '../../../manifests/project/delivery/detect.ts';
import { rulesOf } from '../../../manifests/project/delivery/tool-rules.ts';
import { isChart } from '../../../manifests/project/installer.ts';
import { isNamed, isNamespace, type ReleasePart } from '../../../manifests/project/release.ts';
import { hooksOf } from '../hooks.ts';
import { type FileQuestion, idOf, type QuestionedFiles } from './file-question.ts';

export interface Duplicate {
  readonly object: ObjectName;
  readonly earlier: Copy;
  readonly last: Copy;
  /** Only the worst one. */
  readonly harm:
    | { readonly type: 'stops-helm' | 'other-selector' }
    | { readonly type: 'lost-field'; readonly field: Path };
}

interface Copy {
  readonly part: ReleasePart;
  readonly manifest: KubeObject;
}

export const DUPLICATE = 'duplicate-object';
export const DUPLICATE_ADVICE = safe('Keep one of the two, or give them different names').text;
const SELECTOR = ['spec', 'selector'];

/** Without those that the user has accepted. */
export function duplicatesIn({ release, ignored }: Pick<QuestionedFiles, 'release' | 'ignored'>): readonly Duplicate[] {
  const nameOf = ({ manifest }: Copy): ObjectName => ({
    ...objectNameOf(manifest),
    namespace: manifest.metadata.namespace || release.namespace,
  });
  const copies = release.parts
    .flatMap((part) => part.manifests.filter(isNamed).map((manifest) => ({ part, manifest })))
    // Projects often bring their own copies of a definition, and a hook replaces its namesake on purpose.
    .filter((copy) => copy.manifest.kind !== 'CustomResourceDefinition' && !runsAsHook(copy));
  const groups = grouped(copies, (copy) => [`${copy.manifest.apiVersion} ${nameKey(nameOf(copy))}`]);
  const all = [...groups.values()].flatMap((same) => {
    const last = same.at(-1) as Copy;
    return same.slice(0, -1).flatMap((earlier) => {
      const harm = harmOf(earlier, last);
      return harm === undefined ? [] : [{ object: nameOf(last), earlier, last, harm }];
    });
  });
  return all.filter(({ object }) => !isAccepted({ name: DUPLICATE, object, field: [] }, { release, ignored }));
}

/** One question for each Service that was copied for other pods, but has kept its name. */
export function copiedServices(files: QuestionedFiles): readonly FileQuestion[] {
  const copied = duplicatesIn(files).filter(({ harm }) => harm.type === 'other-selector');
  return [...grouped(copied, ({ object }) => [nameKey(object)]).values()].map((same) => {
    const { object, last } = same[0] as Duplicate;
    const copies = [...same.map(({ earlier }) => earlier), last];
    return {
      type: 'disagreement',
      id: idOf(DUPLICATE, object, SELECTOR),
      name: DUPLICATE,
      what: `${titleOf(object)} may reach the wrong pods`,
      because: 'the files define it twice with different selectors, and the later one overwrites the other',
      advice: DUPLICATE_ADVICE,
      field: SELECTOR,
      places: copies.flatMap(({ part, manifest }) => files.release.placeOfManifest(part, manifest) ?? []),
      objects: [object],
    };
  });
}

/** kubectl ignores the annotation, and applies such a manifest like any other. */
function runsAsHook({ part, manifest }: Copy): boolean {
  return hooksOf(manifest) !== undefined && rulesOf(deliveryOf(part.source)).runsHooks;
}

function harmOf(earlier: Copy, last: Copy): Duplicate['harm'] | undefined {
  const { source } = last.part;
  const isInstalledByHelm = isChart(source) && deliveryOf(source).place === undefined;
  if (isInstalledByHelm && earlier.part !== last.part && !isNamespace(last.manifest)) return { type: 'stops-helm' };
  if (changesSelector(earlier.manifest, last.manifest)) return { type: 'other-selector' };
  const field = lostField(earlier.manifest, last.manifest, []);
  return field && { type: 'lost-field', field };
}

/** A selector that only adds a label may well match the same pods. */
function changesSelector(earlier: KubeObject, last: KubeObject): boolean {
  const labels = Object.entries(valueAt(earlier, SELECTOR) ?? {});
  return last.kind === 'Service' && labels.some(([label, value]) => valueAt(last, [...SELECTOR, label]) !== value);
}

/** The first field of `earlier` that `later` lacks or changes. */
function lostField(earlier: unknown, later: unknown, path: Path): Path | undefined {
  if (earlier === null || ['status', 'metadata.namespace'].includes(path.join('.'))) return undefined;
  if (!isMap(earlier)) return deepEqual(earlier, later) ? undefined : path;
  return Object.entries(earlier)
    .map(([key, value]) => lostField(value, valueAt(later, [key]), [...path, key]))
    .find((field) => field !== undefined);
}
