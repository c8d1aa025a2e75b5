// Decides which subcharts take part and under which names, and imports their values. Models
// pkg/chart/v2/util/dependencies.go.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { textOf } from '../../go-template/format.ts';
import { quoted } from '../../go-template/strings.ts';
import { fromJson, type GoMap, type GoValue, isMap } from '../../go-template/values.ts';
import { type Chart, ChartError, type Dependency, fileOf, placeOfLine } from '../chart/chart.ts';
import { type ChartValues, coalesceTables, coalesceValues } from '../values/coalesce.ts';
import { ValuesError } from '../values/values-file.ts';
import { isInRange } from './version-range.ts';

type Warn = (message: string) => void;

interface Resolving {
  readonly warn: Warn;
  subcharts: number;
}

/** Aliases multiply a subchart, at each depth. */
const MAX_SUBCHARTS = 1000;

/** Throws a ChartError if Chart.yaml names a chart that `charts/` lacks. */
export function checkDependencies(chart: Chart): void {
  const wanted = (chart.metadata.dependencies ?? []).map(({ name }) => name);
  const missing = wanted.filter((name) => !chart.dependencies.some(({ metadata }) => metadata.name === name));
  if (missing.length === 0) return;
  const file = fileOf(chart, 'requirements.yaml') ?? fileOf(chart, 'Chart.yaml');
  throw new ChartError(
    "an error occurred while checking for chart dependencies. You may need to run 'helm dependency build' to fetch missing dependencies: " +
      `found in Chart.yaml, but missing in charts/ directory: ${missing.join(', ')}`,
    file && placeOfLine(file, (line) => /^[\s-]+name:\s*["']?([^\s"']+)/.exec(line)?.[1] === missing[0]),
  );
}

/** The chart with the subcharts that the values enable. Throws a ChartError. */
export function resolveDependencies(chart: Chart, values: GoMap, warn: Warn): Chart {
  try {
    return withImports(withEnabled(chart, values, '', { warn, subcharts: 0 }), warn);
  } catch (error) {
    if (!(error instanceof ValuesError)) throw error;
    warn(`level=ERROR msg="chart dependencies processing failed" error=${quoted(error.message)}`);
    throw new ChartError(`chart dependencies processing failed: ${error.message}`, error.place);
  }
}

export function chartValuesOf(chart: Chart): ChartValues {
  const [valuesFile, schemaFile] = [fileOf(chart, 'values.yaml'), fileOf(chart, 'values.schema.json')];
  return {
    name: chart.metadata.name,
    values: chart.values,
    valuesFile,
    schemaFile,
    subcharts: chart.dependencies.map(chartValuesOf),
  };
}

/** The value at a path with dots, such as `cache.enabled`. */
export function valueAtPath(values: GoMap, path: string): GoValue | undefined {
  return path
    .split('.')
    .reduce<GoValue | undefined>((value, key) => (isMap(value) ? value.get(key) : undefined), values);
}

function withEnabled(chart: Chart, values: GoMap, prefix: string, resolving: Resolving): Chart {
  const wanted = chart.metadata.dependencies;
  if (wanted === undefined) return chart;
  const fits = ({ metadata }: Chart, { name, version }: Dependency): boolean =>
    metadata.name === name && isInRange(metadata.version, version ?? '');
  const unlisted = chart.dependencies.filter((subchart) => !wanted.some((dependency) => fits(subchart, dependency)));
  const listed = wanted.flatMap((dependency) => {
    const subchart = chart.dependencies.find((other) => fits(other, dependency));
    return subchart === undefined
      ? []
      : [{ ...subchart, metadata: { ...subchart.metadata, name: dependency.alias ?? dependency.name } }];
  });
  const subcharts = [...unlisted, ...listed];
  resolving.subcharts += subcharts.length;
  if (resolving.subcharts > MAX_SUBCHARTS)
    throw new ChartError(`the simulation limits a chart to ${MAX_SUBCHARTS} subcharts`);
  const coalesced = coalesceValues(chartValuesOf({ ...chart, dependencies: subcharts }), values);
  const named = wanted.map((dependency) => ({
    ...dependency,
    name: dependency.alias ?? dependency.name,
    enabled: true,
  }));
  const disabled = new Set(
    named.filter((dependency) => !isEnabled(dependency, coalesced, prefix, resolving.warn)).map(({ name }) => name),
  );
  return {
    ...chart,
    metadata: { ...chart.metadata, dependencies: named.filter(({ name }) => !disabled.has(name)) },
    dependencies: subcharts
      .filter(({ metadata }) => !disabled.has(metadata.name))
      .map((subchart) => withEnabled(subchart, coalesced, `${prefix}${subchart.metadata.name}.`, resolving)),
  };
}

/** The first condition that is set decides. Otherwise one true tag is enough. */
function isEnabled(
  { name, condition = '', tags = [] }: Dependency,
  values: GoMap,
  prefix: string,
  warn: Warn,
): boolean {
  for (const path of condition.trim().split(',')) {
    const value = path === '' ? undefined : valueAtPath(values, prefix + path);
    if (typeof value === 'boolean') return value;
    if (value !== undefined && !isMap(value))
      warn(`level=WARN msg="returned non-bool value" path=${path} chart=${name}`);
  }
  const table = values.get('tags');
  const states = tags.map((tag) => (isMap(table) ? table.get(tag) : undefined));
  for (const [at, state] of states.entries())
    if (state !== undefined && typeof state !== 'boolean')
      warn(`level=WARN msg="returned non-bool value" tag=${tags[at]} chart=${name}`);
  return states.includes(true) || !states.includes(false);
}

function withImports(given: Chart, warn: Warn): Chart {
  const chart = { ...given, dependencies: given.dependencies.map((subchart) => withImports(subchart, warn)) };
  const { dependencies = [] } = chart.metadata;
  if (dependencies.length === 0) return chart;
  const defaults = coalesceValues(chartValuesOf(chart), new Map(), { nulls: 'keep' });
  const imported: GoMap = new Map();
  for (const { name, 'import-values': entries = [] } of dependencies) {
    for (const { child, parent } of entries.flatMap(importOf)) {
      const table = valueAtPath(defaults, `${name}.${child}`);
      if (!isMap(table))
        warn(
          `level=WARN msg="ImportValues missing table from chart" chart=${name} error="\\"${child}\\" is not a table"`,
        );
      else {
        const keys = parent === '.' ? [] : parent.split('.');
        coalesceTables(
          imported,
          keys.reduceRight((inner, key): GoMap => new Map([[key, inner]]), table),
          { nulls: 'keep' },
        );
      }
    }
  }
  return { ...chart, values: coalesceTables(defaults, imported, { nulls: 'keep' }) };
}

function importOf(entry: unknown): readonly { readonly child: string; readonly parent: string }[] {
  if (typeof entry === 'string') return [{ child: `exports.${entry}`, parent: '.' }];
  return isPlainObject(entry) ? [{ child: textOf(fromJson(entry.child)), parent: textOf(fromJson(entry.parent)) }] : [];
}
