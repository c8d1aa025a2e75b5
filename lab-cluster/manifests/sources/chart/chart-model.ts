// What the checks and the assists know about a loaded chart without running it: its templates, its values, and which
// values are read.
import { TextCache } from '../../../clients/go-template/text-cache.ts';
import type { ChartFile } from '../../../clients/helm/chart/chart.ts';
import type { ChartPart, PreviewedChart } from '../../../clients/helm/preview-chart.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../../validation/field-ranges.ts';
import type { Place, SourceFiles } from '../../../clients/rendering/rendering.ts';
import { fileText, isPacked, lineAround } from '../places.ts';
import type { ChartSource } from '../source-types.ts';
import { outlineOf, type Reference, type TemplateOutline } from './template-outline.ts';

export interface Template {
  readonly path: string;
  readonly text: string;
  readonly outline: TemplateOutline;
  /** The chart or subchart that has it. */
  readonly part: ChartPart;
}

/**
 * A key of `.Values` that templates name. The keys of all subcharts are in one tree, because they share their named
 * templates.
 */
export interface ReadKey {
  readonly below: Map<string, ReadKey>;
  /** How often it is written in a template. */
  count: number;
  /** Some template uses all that is below it. */
  isWhole: boolean;
}

const outlines = new TextCache<TemplateOutline>(8_000_000);

export class ChartModel {
  readonly loaded: PreviewedChart;
  readonly source: ChartSource;
  readonly files: SourceFiles;
  #templates: readonly Template[] | undefined;
  #readKeys: ReadKey | undefined;

  constructor(loaded: PreviewedChart, source: ChartSource, files: SourceFiles) {
    this.loaded = loaded;
    this.source = source;
    this.files = files;
  }

  get templates(): readonly Template[] {
    return (this.#templates ??= this.loaded.parts.flatMap((part) =>
      part.chart.templates.map((file) => templateOf(file, part)),
    ));
  }

  /** The chart's values.yaml, and then the files on top of it. */
  get valueFiles(): readonly string[] {
    return [`${this.source.path}/values.yaml`, ...this.source.valueFiles];
  }

  get readKeys(): ReadKey {
    if (this.#readKeys !== undefined) return this.#readKeys;
    const root = newKey();
    // `tpl` can run a value, or any file of the chart.
    const others = [
      ...this.loaded.parts.flatMap(({ chart }) =>
        chart.raw.filter(({ name }) => !/^(?:templates|charts|crds)\/|\.md$/.test(name)),
      ),
      ...this.source.valueFiles.map((path) => ({ text: this.files.text(path) ?? '' })),
    ].flatMap(({ text }) => (text.includes('Values') ? [outlines.get(text, outlineOf)] : []));
    for (const { references } of [...this.templates.map(({ outline }) => outline), ...others])
      for (const reference of references) if (reference.steps[0] === 'Values') addTo(root, reference);
    for (const { chart } of this.loaded.parts) {
      for (const { condition = '', tags, 'import-values': imported } of chart.metadata.dependencies ?? []) {
        const imports = (imported ?? []).map((entry) =>
          typeof entry === 'string' ? 'exports' : String(valueAt(entry, ['child'])),
        );
        for (const key of [...condition.split(','), ...(tags === undefined ? [] : ['tags']), ...imports])
          addTo(root, { steps: ['Values', ...key.trim().split('.')], written: [], isWhole: true });
      }
    }
    return (this.#readKeys = root);
  }

  templateAt(path: string): Template | undefined {
    return isPacked({ path }) ? undefined : this.templates.find((template) => template.path === path);
  }

  valueAt(path: FieldPath): unknown {
    let value = this.loaded.values();
    for (const step of path)
      value =
        typeof value === 'object' && value !== null && Object.hasOwn(value, step) ? valueAt(value, [step]) : undefined;
    return value;
  }

  /** A scalar, or the key of a map or a list. Undefined if the user cannot open a file that sets it. */
  placeOfValue(path: FieldPath): Place | undefined {
    const place = this.valueAt(path) === undefined ? undefined : this.loaded.placeOfValue(path);
    return place === undefined || isPacked(place) ? undefined : place;
  }

  /** The key in front of a value's place, if it is written in that line. */
  keyAt(place: Place, key: string | number | undefined): Place {
    const text = fileText(this.files, place);
    const line = lineAround(text, place.start);
    const at = typeof key === 'string' ? text.slice(line.start, place.start).lastIndexOf(key) : -1;
    return at < 0 ? place : { path: place.path, start: line.start + at, end: line.start + at + String(key).length };
  }

  /** The paths of the values that a template names in the line of `place`. */
  valuesInLine(place: Place): readonly FieldPath[] {
    const template = this.templateAt(place.path);
    if (template === undefined) return [];
    const line = lineAround(template.text, place.start);
    return template.outline.references
      .filter(
        ({ steps, written: [first] }) =>
          steps[0] === 'Values' && first !== undefined && line.start <= first.start && first.end <= line.end,
      )
      .map(({ steps }) => [...template.part.prefix, ...steps.slice(1)]);
  }
}

/** The steps of a key as `--set` names it. */
export function pathOfKey(key: string): FieldPath {
  return [...key.matchAll(/((?:\\.|[^.[\\])+)|\[(\d+)\]/g)].map(
    ([, name, index]) => name?.replace(/\\(.)/g, '$1') ?? Number(index),
  );
}

function templateOf({ path, text: own, offset = 0 }: ChartFile, part: ChartPart): Template {
  // The offsets count the byte order mark, as those of a place do.
  const text = offset === 0 ? own : ' '.repeat(offset) + own;
  return { path, text, part, outline: outlines.get(text, outlineOf) };
}

function newKey(): ReadKey {
  return { below: new Map(), count: 0, isWhole: false };
}

/** These are methods of `.Values`, and they give all of it. */
const METHODS = new Set(['AsMap', 'YAML', 'Table', 'PathValue']);

function addTo(root: ReadKey, { steps, written, isWhole }: Reference): void {
  let key = root;
  for (let at = 1; at < steps.length && !METHODS.has(steps[at] ?? ''); at++) {
    const step = steps[at] ?? '';
    let next = key.below.get(step);
    if (next === undefined) key.below.set(step, (next = newKey()));
    if (at >= steps.length - written.length) next.count++;
    key = next;
  }
  key.isWhole ||= isWhole;
}
