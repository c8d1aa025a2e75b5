// Finds misspelt names in templates. Helm renders `.Values.imgae` as nothing, and reports a wrong `include` only when
// it runs.
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { isMap } from '../../../clients/kubectl/values.ts';
import type { Range } from '../../validation/field-ranges.ts';
import type { Place } from '../../../clients/rendering/rendering.ts';
import { isPacked, lineAround } from '../places.ts';
import { builtInFields } from './built-in-objects.ts';
import type { ChartModel, ReadKey, Template } from './chart-model.ts';
import type { Reference } from './template-outline.ts';
import { isTypo } from './typos.ts';

export interface MisspeltName extends Place {
  /** What is wrong, as a sentence. */
  readonly message: string;
  readonly written: string;
  readonly meant: string;
  /** The name may be right, so it only explains a failure at this place. */
  readonly isDoubtful: boolean;
}

export function misspeltNames(chart: ChartModel): readonly MisspeltName[] {
  const defined = new Set(chart.templates.flatMap(({ outline }) => outline.definitions.map(({ name }) => name)));
  const names = chart.templates.flatMap((template) =>
    isPacked(template)
      ? []
      : [
          ...template.outline.references.flatMap((reference) =>
            reference.steps[0] === 'Values'
              ? misspeltValue(chart, template, reference)
              : misspeltField(template, reference),
          ),
          ...misspeltCalls(template, defined),
          ...template.outline.references.flatMap((reference) => wrongCase(chart, template, reference)),
          ...copiedConditions(template),
        ],
  );
  // A subchart with several aliases has each template several times.
  return [...new Map(names.map((name) => [`${name.path} ${name.start}`, name])).values()];
}

function rangeOfStep({ steps, written }: Reference, index: number): Range | undefined {
  return written[index - steps.length + written.length];
}

function misspeltValue(chart: ChartModel, template: Template, reference: Reference): readonly MisspeltName[] {
  const { steps } = reference;
  let value = chart.valueAt(template.part.prefix);
  let read: ReadKey | undefined = chart.readKeys;
  for (let index = 1; index < steps.length && isMap(value); index++) {
    const step = steps[index] ?? '';
    read = read?.below.get(step);
    if (Object.hasOwn(value, step)) {
      value = value[step];
      continue;
    }
    const range = rangeOfStep(reference, index);
    const meant = range && Object.keys(value).find((key) => isTypo(step, key));
    if (range === undefined || meant === undefined) return [];
    // An optional value is named more than once, is documented, or stands beside the value that replaces it.
    const line = lineAround(template.text, range.start);
    const isBeside =
      template.text
        .slice(line.start, line.end)
        .match(/(?<=\.)\w+/g)
        ?.includes(meant) === true;
    const isDoubtful = (read?.count ?? 0) > 1 || isBeside || isDocumented(template, step);
    const message = `No values file sets ${steps.slice(1, index + 1).join('.')}.`;
    return [{ path: template.path, start: range.start, end: range.end, message, written: step, meant, isDoubtful }];
  }
  return [];
}

/**
 * An optional value has no default to compare with, but a comment in values.yaml and another line of a template can
 * agree on its name.
 */
function wrongCase(
  chart: ChartModel,
  template: Template,
  { steps, written: ranges }: Reference,
): readonly MisspeltName[] {
  const [written = '', range] = [steps.at(-1), ranges.at(-1)];
  let parent: ReadKey | undefined = chart.readKeys;
  for (const step of steps.slice(1, -1)) parent = parent?.below.get(step);
  if (steps[0] !== 'Values' || range === undefined || parent?.below.get(written)?.count !== 1) return [];
  const meant = [...parent.below.keys()].find((key) => key !== written && key.toLowerCase() === written.toLowerCase());
  if (meant === undefined || !isDocumented(template, meant) || isDocumented(template, written)) return [];
  const isSet = [written, meant].some(
    (key) => chart.valueAt([...template.part.prefix, ...steps.slice(1, -1), key]) !== undefined,
  );
  const line = lineAround(template.text, range.start);
  if (isSet || template.text.slice(line.start, line.end).includes(`.${meant}`)) return [];
  const message = `No values file sets ${steps.slice(1).join('.')}.`;
  return [{ path: template.path, start: range.start, end: range.end, message, written, meant, isDoubtful: false }];
}

/** `{{ if .Values.a.key }}`, perhaps a field's name, one action, and `{{ end }}`. */
const GUARDED_ACTION =
  /(\{\{-? *if \$?\.Values\.)(\w+)((?:\.\w+)+) *-?\}\}\s*(?:\w+:\s*)?\{\{([^{}]*)\}\}\s*\{\{-? *end\b/g;

/** A block that was copied from another component still tests the list or map of that one. */
function copiedConditions({ path, text, outline }: Template): readonly MisspeltName[] {
  return [...text.matchAll(GUARDED_ACTION)].flatMap((match) => {
    const [, opening = '', written = '', key = '', action = ''] = match;
    const [only, ...others] = action.matchAll(/\.Values\.(\w+)([\w.]*)/g);
    const meant = only?.[1] ?? written;
    if (meant === written || only?.[2] !== key || others.length > 0 || !action.includes('indent')) return [];
    const start = match.index + opening.length;
    // The block may be in a comment.
    if (!outline.references.some((reference) => reference.written[1]?.start === start)) return [];
    const message = `This condition tests ${written}${key}, but its block prints ${meant}${key}.`;
    return [{ path, start, end: start + written.length, message, written, meant, isDoubtful: false }];
  });
}

function isDocumented({ part }: Template, key: string): boolean {
  const pattern = new RegExp(`\\b${key.replace(/\W/g, '.')}"?:`);
  return part.chart.raw.some(({ name, text }) => /^values\.(?:yaml|schema\.json)$/.test(name) && pattern.test(text));
}

const ROOT_FIELDS = new Map(
  [[], ['Release'], ['Chart'], ['Capabilities'], ['Files'], ['Template']].map((steps) => [
    steps.join(),
    builtInFields(steps),
  ]),
);

function misspeltField({ path }: Template, reference: Reference): readonly MisspeltName[] {
  const [first = ''] = reference.steps;
  const parent = ROOT_FIELDS.has(first) ? first : '';
  const index = parent === '' ? 0 : 1;
  const [step = '', range] = [reference.steps[index], rangeOfStep(reference, index)];
  const fields = ROOT_FIELDS.get(parent) ?? [];
  const meant = range === undefined || fields.includes(step) ? undefined : fields.find((field) => isTypo(step, field));
  if (range === undefined || meant === undefined) return [];
  // A named template may get a map with keys such as `value` or `chart`.
  return [
    {
      path,
      start: range.start,
      end: range.end,
      message: `${parent === '' ? 'The root' : `.${parent}`} has no field ${step}.`,
      written: step,
      meant,
      isDoubtful: parent === '',
    },
  ];
}

function misspeltCalls({ path, outline }: Template, defined: ReadonlySet<string>): readonly MisspeltName[] {
  return outline.calls.flatMap(({ name, start, end }) => {
    // A template's file can be included by its path.
    if (defined.has(name) || name.includes('/')) return [];
    const typo = [...defined].find((each) => isTypo(name, each));
    const meant = typo ?? nearestName(name, [...defined]);
    const message = `No template has the name ${JSON.stringify(name)}.`;
    return meant === undefined
      ? []
      : [{ path, start, end, message, written: name, meant, isDoubtful: typo === undefined }];
  });
}
