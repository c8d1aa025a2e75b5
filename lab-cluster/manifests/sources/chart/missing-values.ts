// Finds the empty values because of which a chart fails, or gives an invalid object.
import { readDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { type FieldPath, placeOf, type Range } from '../../validation/field-ranges.ts';
import type { CheckObject } from '../../validation/manifest-types.ts';
import type { Origin, RenderedDocument, Rendering, RenderingFailure } from '../../../clients/rendering/rendering.ts';
import { startOfLine } from '../../../clients/kubectl/yaml-text.ts';
import { lineAround } from '../places.ts';
import { parsed } from '../rendered-text.ts';
import type { MissingValue } from '../source-types.ts';
import { type ChartModel, pathOfKey } from './chart-model.ts';

type Check = (object: unknown) => ReturnType<CheckObject>;

const INCOMPLETE_IMAGE = /(?<=image: ["']?)(?:[:/][^\s"']*|[^\s"']*:)(?=["']?$)/gm;

export function missingValues(
  chart: ChartModel,
  { failures, documents }: Rendering,
  check: Check,
): readonly MissingValue[] {
  const found = (
    paths: readonly FieldPath[],
    origin: Origin | undefined,
    isDemanded: boolean,
  ): readonly MissingValue[] => {
    const path = paths.find(
      (each) => each.length > 0 && (chart.valueAt(each) ?? '') === '' && !each.join('.').endsWith('Override'),
    );
    if (path === undefined) return [];
    const text = chart.templateAt(origin?.place.path ?? '')?.text ?? '';
    const { start, end } = lineAround(text, origin?.place.start ?? 0);
    const isCollection = /\b(?:toYaml|range)\b/.test(text.slice(start, end));
    return [
      {
        path,
        isDemanded,
        isCollection,
        isDeclared: chart.valueAt(path) !== undefined,
        place: chart.placeOfValue(path) ?? origin?.place,
      },
    ];
  };
  const inFailures = failures.flatMap((failure) => {
    const demanded = demandedBySchema(failure.message);
    if (demanded.length > 0) return demanded.flatMap((path) => found([path], failure.origin, true));
    return found(suspectsOf(chart, failure), failure.origin, failure.message.includes('execution error at'));
  });
  const origins = documents.flatMap((document) =>
    faultyRanges(document, check).map(({ start, end }) => document.originOf(start, end)),
  );
  return [...inFailures, ...origins.flatMap((origin) => found(valuesOf(chart, origin), origin, false))];
}

function valuesOf(chart: ChartModel, origin: Origin | undefined): readonly FieldPath[] {
  return origin === undefined
    ? []
    : [...origin.values.map(({ key }) => pathOfKey(key)), ...chart.valuesInLine(origin.place)];
}

function suspectsOf(chart: ChartModel, { message, origin }: RenderingFailure): readonly FieldPath[] {
  const { text = '', part } = chart.templateAt(origin?.place.path ?? '') ?? {};
  const pathsIn = (words: string, pattern: RegExp): readonly FieldPath[] =>
    (words.match(pattern) ?? []).map((key) => [...(part?.prefix ?? []), ...pathOfKey(key)]);
  const refusal = /execution error at \(.*?\): (.*)/s.exec(message)?.[1];
  if (refusal === undefined)
    return [...pathsIn(message, /(?<=<\$?\.Values\.)[\w.]*\w(?=>)/g), ...valuesOf(chart, origin)];
  const named = pathsIn(refusal.replaceAll('Values.', ''), /\w+(?:\.\w+)*/g).filter(
    (path) => chart.valueAt(path) !== undefined,
  );
  // The condition of a `fail` is usually in the line above it.
  const above = text.slice(0, origin?.place.start).split('\n').slice(-2).join(' ');
  return [
    ...valuesOf(chart, origin),
    ...named,
    ...pathsIn(above, /(?<=(?:not|empty|eq) \$?\.Values\.)[\w.]+/g).toReversed(),
  ];
}

function demandedBySchema(message: string): readonly FieldPath[] {
  return [...message.matchAll(/at '([^']*)': (?:missing propert\w+ (.*))?/g)].flatMap(([, pointer = '', names]) => {
    const path = pointer.split('/').slice(1);
    return names === undefined ? [path] : names.split(', ').map((name) => [...path, name.slice(1, -1)]);
  });
}

function faultyRanges(document: RenderedDocument, check: Check): readonly Range[] {
  const { text } = document;
  if (/^kind: CustomResourceDefinition/m.test(text)) return [];
  const read = readDocument(text);
  if (!read.ok) return [lineAround(text, startOfLine(text, read.line ?? 0))];
  const images = [...text.matchAll(INCOMPLETE_IMAGE)].map(({ index }) => lineAround(text, index));
  const errors = check(read.value).filter(({ severity }) => severity === 'error');
  const tree = errors.length === 0 ? undefined : parsed(document)?.tree;
  const fields =
    tree === undefined ? [] : errors.map(({ path }) => placeOf(tree, path)).filter(({ complete }) => complete);
  return [
    ...images,
    ...fields.flatMap(({ key, value }) => key ?? value ?? []).map(({ start }) => lineAround(text, start)),
  ];
}
