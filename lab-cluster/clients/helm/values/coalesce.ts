// Combines a user's values with the defaults of a chart and of its subcharts, and hands `global` down.
// Models pkg/chart/common/util/coalesce.go of Helm 4.2, including how it treats null.
import { textOf } from '../../go-template/format.ts';
import { quoted } from '../../go-template/strings.ts';
import { type GoMap, type GoValue, isMap, typeOf } from '../../go-template/values.ts';
import { copyOf, ValuesError, type ValuesFile } from './values-file.ts';

/** What this folder needs of a chart. */
export interface ChartValues {
  /** The key of its values in its parent: its name or its alias. */
  readonly name: string;
  readonly values: GoMap;
  readonly valuesFile?: ValuesFile | undefined;
  /** Its values.schema.json. */
  readonly schemaFile?: ValuesFile | undefined;
  readonly subcharts: readonly ChartValues[];
}

export interface CoalesceOptions {
  /** By default null removes a default. `keep` leaves it in the result, like Helm's MergeValues. */
  readonly nulls?: 'remove' | 'keep';
  /** Gets what Helm logs. */
  readonly warn?: ((message: string) => void) | undefined;
}

/** Returns new values that share no map with the arguments. Throws a `ValuesError`. */
export function coalesceValues(chart: ChartValues, values: GoMap, options: CoalesceOptions = {}): GoMap {
  const result = copyOf(values);
  coalesceChart(chart, result, '', options);
  return result;
}

/**
 * Adds to `target` what only `defaults` has, and returns it. It changes both. Models CoalesceTables and MergeTables.
 */
export function coalesceTables(target: GoMap, defaults: GoMap, options: CoalesceOptions = {}, prefix = ''): GoMap {
  for (const [key, value] of defaults) {
    const given = target.get(key);
    if (given === undefined) target.set(key, value);
    else if (given === null) {
      defaults.set(key, null);
      if (value !== null && options.nulls !== 'keep') target.delete(key);
    } else if (isMap(value) && isMap(given)) coalesceTables(given, value, options, joined(prefix, key));
    else if (isMap(value))
      options.warn?.(`warning: cannot overwrite table with non table for ${joined(prefix, key)} (${textOf(value)})`);
    else if (isMap(given) && value !== null)
      options.warn?.(
        `warning: destination for ${joined(prefix, key)} is a table. Ignoring non-table value (${textOf(value)})`,
      );
  }
  return target;
}

function coalesceChart(chart: ChartValues, values: GoMap, outer: string, options: CoalesceOptions): void {
  const prefix = joined(outer, chart.name);
  addDefaults(chart, values, prefix, options);
  for (const subchart of chart.subcharts) {
    if (!values.has(subchart.name)) values.set(subchart.name, new Map());
    const inner = values.get(subchart.name) ?? null;
    if (!isMap(inner)) throw new ValuesError(`type mismatch on ${subchart.name}: ${asBoolVerb(inner)}`);
    addGlobals(inner, values, prefix, options);
    coalesceChart(subchart, inner, prefix, options);
  }
}

function addDefaults(chart: ChartValues, values: GoMap, prefix: string, options: CoalesceOptions): void {
  const keepsNull = options.nulls === 'keep';
  for (const [key, value] of copyOf(chart.values)) {
    const given = values.get(key);
    if (given === undefined) {
      if (keepsNull) values.set(key, value);
      else if (value !== null) values.set(key, isMap(value) ? withoutNulls(value) : value);
    } else if (given === null && !keepsNull) values.delete(key);
    else if (isMap(given) && isMap(value)) {
      // A null for a subchart must survive until that subchart's defaults are added.
      const keeps = keepsNull || chart.subcharts.some(({ name }) => name === key);
      coalesceTables(
        given,
        keeps ? value : withoutNulls(value),
        { ...options, nulls: keeps ? 'keep' : 'remove' },
        joined(prefix, key),
      );
    } else if (isMap(given) && value !== null)
      options.warn?.(`warning: skipped value for ${prefix}.${key}: Not a table.`);
  }
}

function addGlobals(inner: GoMap, outer: GoMap, prefix: string, { warn }: CoalesceOptions): void {
  const [own, inherited] = [inner, outer].map((values) => (values.has('global') ? values.get('global') : new Map()));
  if (!isMap(own)) return warn?.('warning: skipping globals because destination global is not a table.');
  if (!isMap(inherited)) return warn?.('warning: skipping globals because source global is not a table.');
  for (const [key, value] of inherited) {
    const old = own.get(key);
    if (!isMap(value)) {
      if (isMap(old)) warn?.(`key ${key} is table. Skipping`);
      else own.set(key, value);
    } else if (old === undefined) own.set(key, new Map(value));
    else if (isMap(old))
      own.set(key, coalesceTables(new Map(value), old, { nulls: 'keep', warn }, joined(prefix, key)));
    else warn?.(`Conflict: cannot merge map onto non-map for ${quoted(key)}. Skipping.`);
  }
  inner.set('global', own);
}

function withoutNulls(value: GoMap): GoMap {
  for (const [key, part] of value) {
    if (part === null) value.delete(key);
    else if (isMap(part)) withoutNulls(part);
  }
  return value;
}

function joined(prefix: string, key: string): string {
  return prefix === '' ? key : `${prefix}.${key}`;
}

/** Helm prints the value with `%t`. */
function asBoolVerb(value: GoValue): string {
  if (Array.isArray(value)) return `[${value.map(asBoolVerb).join(' ')}]`;
  if (typeof value === 'boolean') return String(value);
  return value === null ? '%!t(<nil>)' : `%!t(${typeOf(value)}=${textOf(value)})`;
}
