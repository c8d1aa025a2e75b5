// Finds the part of a chart's values that became a rendered field, also inside a map or list that `toYaml` printed as a
// whole.
import { isEqual, isMap } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import type { RenderedField } from '../rendered-text.ts';
import type { ChartModel } from './chart-model.ts';

export interface FoundValue {
  readonly path: FieldPath;
  readonly value: unknown;
  readonly parent: unknown;
}

const MAX_VISITED = 20_000;

/** The values at these paths, and all below them. */
export function valuesBelow(chart: ChartModel, paths: readonly FieldPath[]): readonly FoundValue[] {
  const found = paths.map((path) => ({ path, value: chart.valueAt(path), parent: chart.valueAt(path.slice(0, -1)) }));
  for (const { path, value: parent } of found) {
    if (found.length > MAX_VISITED) break;
    const entries = Array.isArray(parent) ? [...parent.entries()] : isMap(parent) ? Object.entries(parent) : [];
    for (const [step, value] of entries) found.push({ path: [...path, step], value, parent });
  }
  return found.filter(({ value }) => value !== undefined);
}

/**
 * The value with the field's content. Of several, the one whose path and neighbours are most like those of the field.
 */
export function valueOfField(candidates: readonly FoundValue[], field: RenderedField): FoundValue | undefined {
  let best: { readonly found: FoundValue; readonly score: number } | undefined;
  for (const found of candidates) {
    const shared = sharedSteps(found.path, field.path);
    const isSame =
      isEqual(found.value, field.value) ||
      (isScalar(found.value) && isScalar(field.value) && `${found.value}` === `${field.value}`);
    // `tpl` and `merge` change the content, and keep the key.
    const isChanged =
      typeof found.value === 'string' ? found.value.includes('{{') : isMap(found.value) && isMap(field.value);
    if (
      !isSame &&
      !(isChanged && (shared > 0 || (candidates.length === 1 && isScalar(found.value) && isScalar(field.value))))
    )
      continue;
    const score = shared + (isSame ? 1 : 0) + (isEqual(found.parent, field.parent) ? 2 : 0);
    if (score > (best?.score ?? -1)) best = { found, score };
  }
  return best?.found;
}

export function isScalar(value: unknown): value is string | number | boolean {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
}

/** A template may put items in front of those of a value, so any two indexes count as equal. */
function sharedSteps(left: FieldPath, right: FieldPath): number {
  let count = 0;
  for (; count < Math.min(left.length, right.length); count++) {
    const [one, other] = [left.at(-1 - count), right.at(-1 - count)];
    if (one !== other && (typeof one !== 'number' || typeof other !== 'number')) break;
  }
  return count;
}
