// Hover and Go to Definition in a chart: from a template to a value or a named template, and from a value to the
// templates that read it.
import { printPath } from '../../../api/shared/schema/field-path.ts';
import { TextCache } from '../../../clients/go-template/text-cache.ts';
import { parseYaml, type YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import type { FieldHelp } from '../../validation/assist/hover.ts';
import { type FieldPath, pathAt, type Range } from '../../validation/field-ranges.ts';
import type { Place } from '../../../clients/rendering/rendering.ts';
import { code, codeBlock } from '../origin-help.ts';
import { isPacked, placeName } from '../places.ts';
import { BUILT_IN } from './built-in-objects.ts';
import type { ChartModel, Template } from './chart-model.ts';
import { ITEM } from './template-outline.ts';
import { commentOf, shortened, valueBlock } from './value-help.ts';

interface Target extends Range {
  readonly paragraphs: readonly string[];
  readonly places: readonly Place[];
}

const MAX_NAMED_READERS = 5;
const trees = new TextCache<YamlDocument>(1_000_000);

export function helpInChart(chart: ChartModel, path: string, offset: number): FieldHelp | null {
  const target = targetAt(chart, path, offset);
  return target === undefined
    ? null
    : { start: target.start, end: target.end, markdown: target.paragraphs.filter(Boolean).join('\n\n') };
}

export function definitionsInChart(chart: ChartModel, path: string, offset: number): readonly Place[] {
  return targetAt(chart, path, offset)?.places.filter((place) => !isPacked(place)) ?? [];
}

/** The path in the top chart's values. The first item of a list stands for all. */
export function valuePathOf({ part }: Template, steps: readonly string[]): FieldPath {
  return [...part.prefix, ...steps.slice(1).map((step) => (step === ITEM ? 0 : step))];
}

function targetAt(chart: ChartModel, path: string, offset: number): Target | undefined {
  const template = chart.templateAt(path);
  if (template === undefined) return readersOfKey(chart, path, offset);
  const contains = ({ start, end }: Range): boolean => start <= offset && offset <= end;
  const call = template.outline.calls.find(contains);
  if (call !== undefined) return { start: call.start, end: call.end, ...namedTemplate(chart, call.name) };
  const reference = template.outline.references.find(({ written }) => written.some(contains));
  const range = reference?.written.find(contains);
  if (reference === undefined || range === undefined) return undefined;
  const steps = reference.steps.slice(
    0,
    reference.steps.length - reference.written.length + reference.written.indexOf(range) + 1,
  );
  const { start, end } = range;
  if (steps[0] === 'Values' && steps.length > 1)
    return { start, end, ...valueTarget(chart, valuePathOf(template, steps)) };
  const sentence = BUILT_IN.get(steps.join('.'));
  return sentence === undefined
    ? undefined
    : { start, end, paragraphs: [code(`.${steps.join('.')}`), sentence], places: [] };
}

function valueTarget(chart: ChartModel, path: FieldPath): Omit<Target, keyof Range> {
  const name = code(printPath(path));
  if (chart.valueAt(path) === undefined) return { paragraphs: [`${name} is not set.`], places: [] };
  const place = chart.placeOfValue(path);
  const title = place === undefined ? name : `${name} in ${code(placeName(chart.files, chart.source.path, place))}`;
  return {
    paragraphs: [title, valueBlock(chart, path), commentOf(chart, path)],
    places: place ? [chart.keyAt(place, path.at(-1))] : [],
  };
}

function namedTemplate(chart: ChartModel, name: string): Omit<Target, keyof Range> {
  const found = chart.templates.flatMap((template) =>
    template.outline.definitions.filter((each) => each.name === name).map((definition) => ({ template, definition })),
  );
  const [first] = found;
  if (first === undefined) return { paragraphs: [`No template has the name ${code(name)}.`], places: [] };
  const places = found.map(({ template: { path }, definition: { start, end } }) => ({ path, start, end }));
  const { whole } = first.definition;
  const where = placeName(chart.files, chart.source.path, { path: first.template.path, ...whole });
  return {
    paragraphs: [
      `${code(name)} in ${code(where)}`,
      codeBlock('helm', shortened(first.template.text.slice(whole.start, whole.end))),
    ],
    places,
  };
}

function readersOfKey(chart: ChartModel, path: string, offset: number): Target | undefined {
  const owner = chart.loaded.parts.find((part) =>
    part.chart.raw.some((file) => file.name === 'values.yaml' && file.path === path),
  );
  const text = owner !== undefined || chart.valueFiles.includes(path) ? chart.files.text(path) : undefined;
  const found = text === undefined ? undefined : pathAt(trees.get(text, parseYaml), offset);
  if (found?.onKey === undefined) return undefined;
  const key = [...(owner?.prefix ?? []), ...found.path];
  const places = chart.templates.flatMap((template) =>
    template.outline.references.flatMap(({ steps, written, isWhole }) => {
      const read =
        steps[0] === 'Values' ? [...(key[0] === 'global' ? [] : template.part.prefix), ...steps.slice(1)] : [];
      const range = written.at(-1);
      const isOnPath =
        read.length > 0 && read.slice(0, key.length).every((step, at) => step === key[at] || step === ITEM);
      const isRead = isOnPath && (read.length >= key.length || isWhole);
      return isRead && range !== undefined ? [{ path: template.path, start: range.start, end: range.end }] : [];
    }),
  );
  const names = [...new Set(places.map((place) => placeName(chart.files, chart.source.path, place)))];
  const more = names.length > MAX_NAMED_READERS ? [`- ${names.length - MAX_NAMED_READERS} more`] : [];
  const list = [...names.slice(0, MAX_NAMED_READERS).map((name) => `- ${code(name)}`), ...more].join('\n');
  const comment = chart.source.valueFiles.includes(path) ? commentOf(chart, key) : '';
  if (names.length === 0 && comment === '') return undefined;
  return { ...found.onKey, paragraphs: [comment, list && `${code(printPath(key))} is read in:`, list], places };
}
