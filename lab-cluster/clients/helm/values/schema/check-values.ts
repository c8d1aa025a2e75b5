// Checks the values of a chart and of its subcharts against their values.schema.json. Models
// pkg/chart/common/util/jsonschema.go.
import { TextCache } from '../../../go-template/text-cache.ts';
import { type GoMap, isMap } from '../../../go-template/values.ts';
import type { Place } from '../../../rendering/rendering.ts';
import type { ChartValues } from '../coalesce.ts';
import type { ValuePath } from '../set-flags.ts';
import type { ValuesFile } from '../values-file.ts';
import { readSchema, type SchemaDocument } from './schema-document.ts';
import { BrokenSchema, errorLines, GROUP, type SchemaError } from './schema-errors.ts';
import { validate } from './validate.ts';

export interface ValueProblem {
  /** From the top chart. `placeOfValue` finds where it was written. */
  readonly path: ValuePath;
  readonly message: string;
  /** For a problem of the schema itself. */
  readonly place?: Place;
}

export interface CheckedValues {
  /** Helm's whole error. Undefined if the values fit. */
  readonly message: string | undefined;
  readonly problems: readonly ValueProblem[];
  /** The references to the internet. They accept every value here. */
  readonly unknown: readonly { readonly message: string; readonly place: Place }[];
}

const documents = new TextCache<SchemaDocument>(4_000_000);

/** `values` are coalesced. */
export function checkValues(chart: ChartValues, values: GoMap): CheckedValues {
  const results = [...checkCharts(chart, values, [])];
  const text = results.map(({ message = '' }) => message).join('');
  return {
    message:
      text === ''
        ? undefined
        : `values don't meet the specifications of the schema(s) in the following chart(s):\n${text}`,
    problems: results.flatMap(({ problems }) => problems),
    unknown: results.flatMap(({ unknown }) => unknown),
  };
}

/** Checks one schema. `prefix` leads from the top chart to `values`. */
export function checkAgainstSchema(file: ValuesFile, values: GoMap, prefix: ValuePath = []): CheckedValues {
  try {
    const document = documents.get(file.text, () => readSchema(file.text));
    const errors = validate(document, values);
    const unknown = document.remote.map((reference) => ({
      message: `the simulation cannot read the schema ${reference} from the internet, so the values that it describes are not checked`,
      place: placeOfText(file, JSON.stringify(reference)),
    }));
    return {
      message: errorLines(errors) || undefined,
      problems: errors.flatMap((error) => problemsOf(error, prefix)),
      unknown,
    };
  } catch (error) {
    if (!(error instanceof BrokenSchema || error instanceof RangeError)) throw error;
    const message =
      error instanceof BrokenSchema ? error.message : 'the schema is nested too deeply for the simulation';
    return { message, problems: [{ path: prefix, message, place: placeOfText(file, '{') }], unknown: [] };
  }
}

function* checkCharts(chart: ChartValues, values: GoMap, prefix: ValuePath): Iterable<CheckedValues> {
  if (chart.schemaFile !== undefined) {
    const checked = checkAgainstSchema(chart.schemaFile, values, prefix);
    yield { ...checked, message: checked.message && `${chart.name}:\n${checked.message}` };
  }
  for (const subchart of chart.subcharts) {
    const inner = values.get(subchart.name);
    if (isMap(inner)) yield* checkCharts(subchart, inner, [...prefix, subchart.name]);
  }
}

/** One problem for each value that the user must change. */
function problemsOf(error: SchemaError, prefix: ValuePath): readonly ValueProblem[] {
  if (error.message === GROUP || error.message === "'allOf' failed")
    return (error.causes ?? []).flatMap((cause) => problemsOf(cause, prefix));
  const message = errorLines([error]).slice(2).trimEnd();
  const path = [...prefix, ...error.path];
  return error.keys === undefined ? [{ path, message }] : error.keys.map((key) => ({ path: [...path, key], message }));
}

function placeOfText({ path, text }: ValuesFile, part: string): Place {
  const start = text.indexOf(part);
  return start < 0 ? { path, start: 0, end: 0 } : { path, start, end: start + part.length };
}
