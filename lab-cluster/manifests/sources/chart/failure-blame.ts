// Decides whether a value or the template has made Helm stop.
import { isMap } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import type { Origin } from '../../../clients/rendering/rendering.ts';
import { type Blame, writerOf } from '../blame.ts';
import { type ChartModel, pathOfKey } from './chart-model.ts';
import { valueBlame } from './field-blame.ts';
import { isScalar } from './value-search.ts';

/** Messages of Helm, and the values that can have caused each. */
const CAUSES: readonly (readonly [message: RegExp, fits: (value: unknown) => boolean])[] = [
  [/execution error at/, (value) => value === '' || value === null],
  [/expected string; got (?:float64|int64|bool)/, (value) => typeof value === 'number' || typeof value === 'boolean'],
  [/range can't iterate|expected map\[string\]interface/, (value) => isScalar(value) || Array.isArray(value)],
  [/incompatible types for comparison|invalid type for comparison/, isScalar],
];

export function blameFailure(chart: ChartModel, message: string, origin: Origin): Blame {
  if (chart.templateAt(origin.place.path) === undefined && origin.values.length === 0) return writerOf(origin);
  const paths = [...origin.values.map(({ key }) => pathOfKey(key)), ...chart.valuesInLine(origin.place)];
  const fits = CAUSES.find(([pattern]) => pattern.test(message))?.[1];
  const cause =
    paths.find((path) => fits?.(chart.valueAt(path))) ??
    (/can't evaluate field|nil pointer/.test(message)
      ? paths.flatMap((path) => mapsThatAreNone(chart, path))[0]
      : undefined);
  return cause === undefined ? writerOf(origin) : valueBlame(chart, cause, origin);
}

/** As for `image: nginx` and `.Values.image.tag`. The template is wrong if it alone takes the value for a map. */
function mapsThatAreNone(chart: ChartModel, path: FieldPath): readonly (readonly FieldPath[number][])[] {
  const depth = path.findIndex((_, at) => !isMap(chart.valueAt(path.slice(0, at + 1))));
  const parent = path.slice(0, depth + 1);
  if (depth < 0 || depth === path.length - 1 || chart.valueAt(parent) === undefined) return [];
  let read = chart.readKeys.below.get(String(parent[0]));
  for (const step of parent.slice(1)) read = read?.below.get(String(step));
  const uses = [...(read?.below.values() ?? [])].reduce((sum, { count }) => sum + count, 0);
  return uses > 1 || chart.placeOfValue(parent)?.path !== chart.valueFiles[0] ? [parent] : [];
}
