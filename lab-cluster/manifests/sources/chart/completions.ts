// Completes the keys of `.Values`, the fields of Helm's other objects, and the names of templates.
import { isMap } from '../../../clients/kubectl/values.ts';
import type { Offer } from '../../validation/assist/offers.ts';
import { relativePath } from '../places.ts';
import type { Completions } from '../source-types.ts';
import { BUILT_IN, builtInFields } from './built-in-objects.ts';
import type { ChartModel, Template } from './chart-model.ts';
import { valuePathOf } from './navigation.ts';
import { outlineOf } from './template-outline.ts';
import { commentOf, valueSummary } from './value-help.ts';

export function completionsInTemplate(chart: ChartModel, path: string, offset: number): Completions | null {
  const template = chart.templateAt(path);
  if (template === undefined) return null;
  const { text } = template;
  // With a letter at the cursor, even an empty name is a word.
  const { calls, references } = outlineOf(`${text.slice(0, offset)}x`);
  const wordFrom = (start: number, rest: RegExp): Completions['word'] => ({
    start,
    end: offset + (rest.exec(text.slice(offset))?.[0].length ?? 0),
  });
  const call = calls.at(-1);
  if (call?.end === offset + 1) return { word: wordFrom(call.start, /^[\w.-]*/), offers: templateOffers(chart) };
  const reference = references.findLast(({ written }) => written.at(-1)?.end === offset + 1);
  const start = reference?.written.at(-1)?.start;
  if (reference === undefined || start === undefined) return null;
  const parent = reference.steps.slice(0, -1);
  const offers = parent[0] === 'Values' ? keyOffers(chart, template, parent) : fieldOffers(parent);
  // After a dot, only a name of letters, digits and underscores can follow.
  return {
    word: wordFrom(start, /^\w*/),
    offers: text[start - 1] === '.' ? offers.filter(({ name }) => /^(?!\d)\w+$/.test(name)) : offers,
  };
}

function keyOffers(chart: ChartModel, template: Template, parent: readonly string[]): readonly Offer[] {
  const path = valuePathOf(template, parent);
  const value = chart.valueAt(path);
  return Object.keys(isMap(value) ? value : {}).map((name) => {
    const documentation = commentOf(chart, [...path, name]);
    return {
      name,
      type: 'field',
      detail: valueSummary(chart, [...path, name]),
      insert: name,
      ...(documentation !== '' && { documentation }),
    };
  });
}

function fieldOffers(parent: readonly string[]): readonly Offer[] {
  return builtInFields(parent).map((name) => {
    return {
      name,
      type: 'field',
      detail: '',
      documentation: BUILT_IN.get([...parent, name].join('.')) ?? '',
      insert: name,
    };
  });
}

function templateOffers({ templates, source }: ChartModel): readonly Offer[] {
  const offers = templates.flatMap(({ path, outline }) =>
    outline.definitions.map(
      ({ name }): Offer => ({ name, type: 'reference', detail: relativePath(source.path, path), insert: name }),
    ),
  );
  return offers.filter(({ name }, index) => offers.findIndex((other) => other.name === name) === index);
}
