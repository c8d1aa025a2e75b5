// Finds misspelt names in templates. Helm renders `.Values.imgae` as nothing, and reports a wrong `include` only when it runs.
import { nearestName } from '../../../api/shared/names/nearest-name.ts';
import { isMap } from '../../kubectl/values.ts';
import type { Range } from '../../manifests/field-ranges.ts';
import type { Place } from '../../rendering/rendering.ts';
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
            reference.steps[0] === 'Values' ? misspeltValue(chart, template, reference) : misspeltField(template, reference),
          ),
          ...misspeltCalls(template, defined),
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

function isDocumented({ part }: Template, key: string): boolean {
  const pattern = new RegExp(`\\b${key.replace(/\W/g, '.')}"?:`);
  return part.chart.raw.some(({ name, text }) => /^values\.(?:yaml|schema\.json)$/.test(name) && pattern.test(text));
}

const ROOT_FIELDS = new Map(
  [[], ['Release'], ['Chart'], ['Capabilities'], ['Files'], ['Template']].map((steps) => [steps.join(), builtInFields(steps)]),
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
    return meant === undefined ? [] : [{ path, start, end, message, written: name, meant, isDoubtful: typo === undefined }];
  });
}
