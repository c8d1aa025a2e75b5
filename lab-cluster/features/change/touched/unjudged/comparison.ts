// What the searches for changes that cannot be judged share.
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { readObjects } from '../../../../clients/kubectl/read-objects.ts';
import { valueAt } from '../../../../clients/kubectl/values.ts';
import type { Place } from '../../../../clients/rendering/rendering.ts';
import { isPrivateField } from '../../../../explain/judge/private-fields.ts';
import { fileText } from '../../../../manifests/sources/places.ts';
import { lineAt } from '../../../../manifests/validation/picture/excerpt.ts';
import { fieldName, valueStep } from '../../watch/words.ts';
import type { Entry } from '../entries.ts';
import type { Pair, Pairing } from '../pairs.ts';
import { ownLines } from '../templates.ts';
import { type Both, otherSide, type Version } from '../versions.ts';
import type { Unjudged } from './unjudged-types.ts';
import { hasValueOf, HIDDEN } from '../../../../explain/judge/hidden-secrets.ts';
import { secretsIn } from '../written-secrets.ts';

export interface Comparison extends Pairing {
  readonly versions: Both<Version>;
  /** The pairs that run as changed ones. */
  readonly touched: ReadonlySet<Pair>;
  readonly changed: readonly Entry[];
}

export function lineOf({ side, project }: Version, place: Place | undefined): Unjudged['place'] {
  return place && { path: place.path, line: lineAt(fileText(project.files, place), place.start), side };
}

/**
 * The first line that the change adds, or else removes. Undefined if it only alters comments, layout or the order of
 * keys.
 */
export function changedLine(versions: Both<Version>, version: Version, path: string): Unjudged['place'] {
  if (!version.hasChanged(path)) return undefined;
  const files = [
    { version, path },
    { version: versions[otherSide(version.side)], path: version.counterpartOf(path) },
  ].toSorted((a, b) => Number(a.version.side === 'before') - Number(b.version.side === 'before'));
  const [next, old] = files.map((file) =>
    /\.(?:ya?ml|json)$/.test(path) ? readObjects(fileText(file.version.project.files, file)) : undefined,
  );
  const isData = next?.errors.length === 0 && old?.errors.length === 0;
  if (isData && deepEqual(next, old)) return undefined;
  const places = files.flatMap((file) =>
    ownLines(versions, file.version, file.path).map(({ line }) => ({ path: file.path, line, side: file.version.side })),
  );
  return places[0] ?? (isData ? { path, line: 1, side: version.side } : undefined);
}

/** The fields in which two values differ. */
export function differences(old: unknown, next: unknown, path: Path = []): readonly Path[] {
  if (deepEqual(old, next)) return [];
  if (typeof old !== 'object' || typeof next !== 'object' || old === null || next === null) return [path];
  const steps = Object.keys({ ...next, ...old }).map((key) => (Array.isArray(next) ? Number(key) : key));
  return steps.flatMap((step) => differences(valueAt(old, [step]), valueAt(next, [step]), [...path, step]));
}

/** For example ` from 1.2.0 to 2.0.0`. Empty unless both look like versions. */
export function versionStep(old: unknown, next: unknown): string {
  const isVersion = (value: unknown): boolean => typeof value === 'string' && /^[\w.+*^~<>= /-]{1,40}$/.test(value);
  return isVersion(old) && isVersion(next) ? ` from ${String(old)} to ${String(next)}` : '';
}

/** For example `: image.tag 1.2 → 1.3`. Each side is a tree of values, or its YAML text. */
export function valuesStep(versions: Both<Version>, ...sides: readonly [old: unknown, next: unknown]): string {
  const [old, next] = sides.map((each) => (typeof each === 'string' ? readObjects(each).objects[0] : each) ?? {});
  const shown = (tree: unknown, path: Path): unknown => {
    if (isPrivateField(old, path) || isPrivateField(next, path)) return undefined;
    const value = valueAt(tree, path);
    // A chart can put any of its values into a Secret.
    const isImage = path.at(-1) === 'image' || path.at(-1) === 'tag';
    return !isImage && hasValueOf(secretsIn(versions), value) ? HIDDEN : value;
  };
  const steps = differences(old, next).map((path) =>
    valueStep(fieldName(next, path), shown(old, path), shown(next, path)),
  );
  return steps.length === 0 ? '' : `: ${listed(steps, 6)}`;
}

export function fileStep(versions: Both<Version>, path: string): string {
  const { before, after } = versions;
  if (/secret[^/]*$/i.test(path)) return '';
  return valuesStep(versions, before.project.files.text(after.counterpartOf(path)), after.project.files.text(path));
}
