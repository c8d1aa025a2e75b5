// Decides whether a value or the template is responsible for a rendered field. In doubt it repairs one of them, and
// checks again.
import { printPath } from '../../../api/shared/schema/field-path.ts';
import { isEqual } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import type { Fix } from '../../validation/manifest-types.ts';
import type { Origin, Place } from '../../../clients/rendering/rendering.ts';
import { type Blame, writerOf } from '../blame.ts';
import { changed, fileText, isSamePlace, lineAround, textAt } from '../places.ts';
import { fieldAt, type RenderedField, type Spot } from '../rendered-text.ts';
import { type ChartModel, pathOfKey } from './chart-model.ts';
import { type FoundValue, isScalar, valueOfField, valuesBelow } from './value-search.ts';

export interface Question {
  readonly spot: Spot;
  /** Absent if the field has no problem. */
  readonly message?: string;
  /**
   * Whether another text of the document is free of the problem. Absent if only a cluster or a whole application can
   * tell.
   */
  readonly isRepaired?: ((text: string) => boolean) | undefined;
}

export function blameField(chart: ChartModel, question: Question): Blame {
  const { spot } = question;
  const origin = spot.document.originOf(spot.start, spot.end);
  const field = fieldAt(spot);
  if (field === undefined) return writerOf(origin);
  const candidates = candidatesOf(chart, origin);
  if (isScalar(field.value) && !field.isOnKey) return blameScalar(chart, question, field, origin, candidates);
  const whole = valueOfField(candidates, field);
  const named = field.isOnKey ? candidates.find(({ path }) => path.at(-1) === field.path.at(-1)) : undefined;
  const found = whole ?? named;
  if (found !== undefined) return valueBlame(chart, found.path, origin, field.isOnKey ? 'key' : 'value');
  const inText = blameInText(chart, spot, origin, candidates);
  if (inText !== undefined || question.message?.includes('unknown field') === true) return inText ?? writerOf(origin);
  return (field.value === null ? blameEmpty(chart, origin) : blameContent(chart, question, field)) ?? writerOf(origin);
}

/** Falls back to the template if the user cannot open a file that sets the value. */
export function valueBlame(chart: ChartModel, path: FieldPath, origin: Origin, part: 'key' | 'value' = 'value'): Blame {
  const place = chart.placeOfValue(path);
  const key = printPath(path);
  if (place === undefined) return { ...writerOf(origin), note: `It comes from the value ${key}.` };
  return { place: part === 'key' ? chart.keyAt(place, path.at(-1)) : place, origin, key };
}

export function isAction(chart: ChartModel, place: Place): boolean {
  return textAt(chart.files, place).startsWith('{{');
}

/** Adds `| quote` to an action that is alone at its place. */
export function quoteFixes(chart: ChartModel, place: Place): readonly Fix[] {
  const inside = /^(\{\{(?:(?!\{\{).)*?)\s*-?\}\}$/.exec(textAt(chart.files, place))?.[1];
  const start = place.start + (inside?.length ?? 0);
  return inside === undefined ? [] : [{ title: 'Add `| quote`', changes: [{ start, end: start, text: ' | quote' }] }];
}

function candidatesOf(chart: ChartModel, { values }: Origin): readonly FoundValue[] {
  return valuesBelow(
    chart,
    values.map(({ key }) => pathOfKey(key)),
  );
}

function blameScalar(
  chart: ChartModel,
  question: Question,
  field: RenderedField,
  origin: Origin,
  candidates: readonly FoundValue[],
): Blame {
  const { spot, isRepaired } = question;
  const { document } = spot;
  const repairs = (text: string): boolean => isRepaired?.(changed(document.text, { ...spot, text })) === true;
  const rendered = String(field.value);
  const found = valueOfField(candidates, field);
  // `toYaml` prints the colon or the dash too, and keeps the type of the value.
  const sign = document.text.slice(0, spot.start).trimEnd().length - 1;
  const isInline = sign >= 0 && !isSamePlace(document.originOf(sign, sign + 1).place, origin.place);
  if (isInline && typeof field.value !== 'string' && isAction(chart, origin.place) && repairs(JSON.stringify(rendered)))
    return {
      ...writerOf(origin),
      isOfTemplate: true,
      note: 'The template must put this value in quotes.',
      fixes: quoteFixes(chart, origin.place),
    };
  if (typeof field.value === 'string' && found !== undefined && typeof found.value !== 'string' && repairs(rendered))
    return {
      ...writerOf(origin),
      isOfTemplate: true,
      note: `The template turns ${printPath(found.path)} into a string. Remove its quotes.`,
    };
  if (found !== undefined) return valueBlame(chart, found.path, origin);
  if (rendered.startsWith('map['))
    return { ...writerOf(origin), isOfTemplate: true, note: 'The template prints a map without toYaml.' };
  if (rendered === '') return blameEmpty(chart, origin) ?? writerOf(origin);
  const asKey = candidates.find(({ path }) => path.at(-1) === rendered);
  const part = faultyPart(chart, question, rendered, candidates);
  if (part !== undefined) return valueBlame(chart, part.path, origin);
  return asKey
    ? valueBlame(chart, asKey.path, origin, 'key')
    : (blameInText(chart, spot, origin, candidates) ?? writerOf(origin));
}

/** For a text such as `nginx:1.27`, which is made of several values and the template's own characters. */
function faultyPart(
  chart: ChartModel,
  { spot, isRepaired }: Question,
  rendered: string,
  candidates: readonly FoundValue[],
): FoundValue | undefined {
  const parts = candidates
    .filter(({ value }) => isScalar(value) && value !== '' && rendered.includes(String(value)))
    .slice(0, MAX_PARTS);
  const isChosen = ({ path }: FoundValue): boolean => chart.placeOfValue(path)?.path !== chart.valueFiles[0];
  const ordered = [...parts.filter(isChosen), ...parts.toReversed()];
  if (isRepaired === undefined) {
    const own = parts.reduce((rest, { value }) => rest.replace(String(value), ''), rendered);
    return /\w/.test(own) ? ordered.find(isChosen) : ordered[0];
  }
  const withPart = ({ value }: FoundValue, other: string): string =>
    changed(spot.document.text, { ...spot, text: JSON.stringify(rendered.replace(String(value), other)) });
  return ordered.find((part) => ['a', '1'].some((other) => isRepaired(withPart(part, other))));
}

const MAX_PARTS = 8;

/** An action that prints nothing leaves no character that has an origin, so the template's line says what it read. */
function blameEmpty(chart: ChartModel, origin: Origin): Blame | undefined {
  const paths = chart.valuesInLine(origin.place);
  const empty = paths.find((path) => chart.valueAt(path) === '' || chart.valueAt(path) === null);
  if (empty !== undefined) return valueBlame(chart, empty, origin);
  const unset = paths.find((path) => chart.valueAt(path) === undefined);
  return unset && { ...writerOf(origin), note: `The value ${printPath(unset)} is not set.` };
}

/** The template has the key. One value is all of its content, or the message quotes a value in it. */
function blameContent(
  chart: ChartModel,
  { spot: { document }, message = '' }: Question,
  field: RenderedField,
): Blame | undefined {
  const { valueRange, value } = field;
  if (valueRange === undefined) return undefined;
  const quoted = Object.values(value ?? {}).find(
    (part) => typeof part === 'string' && part !== '' && message.includes(`:"${part}"`),
  );
  const start =
    valueRange.start + Math.max(0, document.text.slice(valueRange.start, valueRange.end).indexOf(String(quoted)));
  const origin = document.originOf(start, start + 1);
  const paths = origin.values
    .map(({ key }) => pathOfKey(key))
    .flatMap((path) => path.map((_, up) => path.slice(0, path.length - up)));
  const path = paths.find((each) => isEqual(chart.valueAt(each), quoted ?? value));
  return path && valueBlame(chart, path, origin);
}

/** A value can be a text with lines of YAML, which the template indents. */
function blameInText(
  chart: ChartModel,
  { document, start }: Spot,
  origin: Origin,
  candidates: readonly FoundValue[],
): Blame | undefined {
  const range = lineAround(document.text, start);
  const line = document.text.slice(range.start, range.end);
  const found = candidates.find(({ value }) => typeof value === 'string' && value.includes(line));
  const blame = found && valueBlame(chart, found.path, origin);
  if (blame?.key === undefined) return blame;
  const at = fileText(chart.files, blame.place).indexOf(line, blame.place.start);
  return at < 0 ? blame : { ...blame, place: { path: blame.place.path, start: at, end: at + line.length } };
}
