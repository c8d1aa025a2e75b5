// Runs a SELECT: joins the tables, chooses rows, forms groups, sorts, and computes the columns.
import type { Bytes } from '../../program.ts';
import { SqlError, unsupported } from './errors.ts';
import { evaluate, type Field, findColumn, type RowSet, type Scope, typeOf } from './evaluate.ts';
import { isAggregate } from './functions.ts';
import type { Expression, SelectItem, SelectQuery, SortKey, TableSource } from './syntax.ts';
import { compareValues, INT, isTrue, numberFrom, type Value } from './values.ts';

type Row = readonly Value[];

/** Joins and series that make more rows are refused, because they would stop the simulation for seconds. */
const MAX_ROWS = 200_000;

export interface QuerySources extends Pick<Scope, 'dialect' | 'valueOf'> {
  table(source: TableSource): RowSet;
}

export function runSelect(query: SelectQuery, sources: QuerySources, outer?: Scope): RowSet {
  const base: Scope = {
    dialect: sources.dialect,
    fields: [],
    row: [],
    ...(outer === undefined ? {} : { outer }),
    valueOf: (name) => sources.valueOf(name),
    runQuery: (inner, scope) => runSelect(inner, sources, scope),
  };
  const joined = query.from.reduce<RowSet>((left, source) => join(left, source, { sources, base }), {
    fields: [],
    rows: [[]],
  });
  const scope: Scope = { ...base, fields: joined.fields };
  const { where } = query;
  const chosen =
    where === undefined
      ? joined.rows
      : joined.rows.filter((row) => isTrue(evaluate(where, { ...scope, row, where: 'where clause' })));
  const scopes = scopesOf(query, chosen, scope);
  const items = query.items.flatMap((item) => expand(item, scope));
  const results = sorted(query, scopes).map((each) => items.map(({ expression }) => evaluate(expression, each)));
  const unique = query.isDistinct ? [...new Map(results.map((row) => [JSON.stringify(row), row])).values()] : results;
  const count = (expression: Expression | undefined): number | undefined =>
    expression === undefined ? undefined : numberFrom(evaluate(expression, base));
  const start = count(query.offset) ?? 0;
  const limit = count(query.limit);
  const fields = items.map(({ name, expression }) => ({ table: '', name, type: typeOf(expression, scope) }));
  return { fields, rows: unique.slice(start, limit === undefined ? undefined : start + limit) };
}

interface NamedExpression {
  readonly name: Bytes;
  readonly expression: Expression;
}

/** Replaces `*` by the columns, and finds the headings. */
function expand(
  { expression, table, alias, text }: SelectItem,
  { fields, dialect }: Scope,
): readonly NamedExpression[] {
  if (expression !== undefined)
    return [{ expression, name: alias ?? headingOf(expression, dialect === 'mysql' ? text : '?column?') }];
  if (fields.length === 0)
    throw new SqlError(
      dialect === 'mysql' ? '1096 HY000' : '42601',
      dialect === 'mysql' ? 'No tables used' : 'SELECT * with no tables specified is not valid',
    );
  return fields
    .filter((field) => table === undefined || field.table === table)
    .map((field) => ({ name: field.name, expression: { op: 'column', table: field.table, name: field.name, at: 0 } }));
}

function headingOf(expression: Expression, other: Bytes): Bytes {
  if (expression.op === 'column') return expression.name;
  if (other !== '?column?') return other;
  if (expression.op === 'call') return expression.name;
  if (expression.op === 'cast')
    return headingOf(expression.of, expression.type.kind === 'int' ? 'int4' : (expression.type.name ?? other));
  return expression.op === 'case' || expression.op === 'exists' ? expression.op : other;
}

function join(
  left: RowSet,
  source: TableSource,
  { sources, base }: { readonly sources: QuerySources; readonly base: Scope },
): RowSet {
  const right =
    source.query === undefined ? tableOf(source, sources, base) : runSelect(source.query, sources, base.outer);
  const named = right.fields.map((field) => ({ ...field, table: source.alias }));
  const fields = [...left.fields, ...named];
  if (left.rows.length * right.rows.length > MAX_ROWS * 10)
    throw unsupported(sources.dialect, 'join: it makes too many rows');
  const { on, using = [], join: kind } = source;
  const pairs = using.map(
    (name) => [indexOf(left.fields, name, base), left.fields.length + indexOf(named, name, base)] as const,
  );
  const fits = (row: Row): boolean =>
    pairs.every(([a, b]) => compareValues(row[a] ?? null, row[b] ?? null) === 0) &&
    (on === undefined || isTrue(evaluate(on, { ...base, fields, row, where: 'on clause' })));
  const rows: Row[] = [];
  const used = new Set<Row>();
  for (const a of left.rows) {
    const before = rows.length;
    for (const b of right.rows) {
      const row = [...a, ...b];
      if (!fits(row)) continue;
      rows.push(row);
      used.add(b);
    }
    if (kind === 'left' && rows.length === before) rows.push([...a, ...named.map(() => null)]);
  }
  if (kind === 'right') for (const b of right.rows) if (!used.has(b)) rows.push([...left.fields.map(() => null), ...b]);
  return { fields, rows };
}

function indexOf(fields: readonly Field[], name: Bytes, scope: Scope): number {
  return findColumn({ op: 'column', table: undefined, name, at: 0 }, { ...scope, fields }).index;
}

/** A table, or the rows of generate_series. */
function tableOf(source: TableSource, sources: QuerySources, base: Scope): RowSet {
  const { args, table } = source;
  if (args === undefined) return sources.table(source);
  if (table !== 'generate_series') throw unsupported(sources.dialect, `function: ${table}`);
  const [from = 0, to = 0, step = 1] = args.map((each) => numberFrom(evaluate(each, base)));
  const count = Math.floor((to - from) / step) + 1;
  if (!(count <= MAX_ROWS)) throw unsupported(sources.dialect, 'series: it is too long');
  const rows = Array.from({ length: Math.max(0, count) }, (_, index) => [from + index * step]);
  return { fields: [{ table, name: source.alias, type: INT }], rows };
}

/** One scope for each row of the result: for a row of the tables, or for a group of them. */
function scopesOf(query: SelectQuery, rows: readonly Row[], scope: Scope): readonly Scope[] {
  const { items, groupBy, having, orderBy } = query;
  const used = [...items.map(({ expression }) => expression), having, ...orderBy.map(({ by }) => by)];
  if (groupBy.length === 0 && !used.some((each) => each !== undefined && hasAggregate(each)))
    return rows.map((row) => ({ ...scope, row }));
  const keys = groupBy.map((key) => resolved(key, items));
  checkGrouped(query, keys, scope);
  const groups = new Map<string, Row[]>(groupBy.length === 0 ? [['', [...rows]]] : []);
  for (const row of groupBy.length === 0 ? [] : rows) {
    const key = JSON.stringify(keys.map((each) => evaluate(each, { ...scope, row })));
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [row]);
    else group.push(row);
  }
  const scopes = [...groups.values()].map((group): Scope => ({ ...scope, row: group[0] ?? [], group }));
  return having === undefined ? scopes : scopes.filter((each) => isTrue(evaluate(having, each)));
}

/** `GROUP BY 1` and `ORDER BY total` name a column of the result. */
function resolved(key: Expression, items: readonly SelectItem[]): Expression {
  if (key.op === 'value' && typeof key.value === 'number') return items[key.value - 1]?.expression ?? key;
  if (key.op !== 'column' || key.table !== undefined) return key;
  return items.find(({ alias }) => alias?.toLowerCase() === key.name.toLowerCase())?.expression ?? key;
}

function partsOf(expression: Expression): readonly Expression[] {
  switch (expression.op) {
    case 'call':
      return expression.args;
    case 'binary':
      return [expression.left, expression.right];
    case 'case':
      return [...expression.branches.flat(), expression.otherwise];
    case 'in':
      return 'items' in expression.list ? [expression.of] : [expression.of, ...expression.list];
    case 'value':
    case 'column':
    case 'query':
    case 'exists':
      return [];
    default:
      return [expression.of];
  }
}

function hasAggregate(expression: Expression): boolean {
  return (expression.op === 'call' && isAggregate(expression.name)) || partsOf(expression).some(hasAggregate);
}

/** A column outside of aggregate functions must be the same in the whole group. */
function checkGrouped({ items, groupBy }: SelectQuery, keys: readonly Expression[], scope: Scope): void {
  const known = new Set(keys.flatMap((key) => (key.op === 'column' ? [findColumn(key, scope).index] : [])));
  const keyTables = new Set(
    [...known].flatMap((index) => (scope.fields[index]?.isKey === true ? [scope.fields[index]?.table] : [])),
  );
  const texts = new Set(keys.map((key) => JSON.stringify(key, withoutPlace)));
  const visit = (expression: Expression, position: number): void => {
    if (
      texts.has(JSON.stringify(expression, withoutPlace)) ||
      (expression.op === 'call' && isAggregate(expression.name))
    )
      return;
    if (expression.op !== 'column') return partsOf(expression).forEach((part) => visit(part, position));
    const { field, index, scope: within } = findColumn(expression, scope);
    if (within !== scope || known.has(index) || keyTables.has(field.table)) return;
    const name = `${field.table}.${field.name}`;
    if (scope.dialect === 'postgres')
      throw new SqlError(
        '42803',
        `column "${name}" must appear in the GROUP BY clause or be used in an aggregate function`,
        {
          at: expression.at,
        },
      );
    const mode = 'this is incompatible with sql_mode=only_full_group_by';
    if (groupBy.length === 0)
      throw new SqlError(
        '1140 42000',
        `In aggregated query without GROUP BY, expression #${position} of SELECT list contains nonaggregated column '${name}'; ${mode}`,
      );
    throw new SqlError(
      '1055 42000',
      `Expression #${position} of SELECT list is not in GROUP BY clause and contains nonaggregated column '${name}' which is not functionally dependent on columns in GROUP BY clause; ${mode}`,
    );
  };
  items.forEach(({ expression }, index) => expression !== undefined && visit(expression, index + 1));
}

function withoutPlace(key: string, value: unknown): unknown {
  return key === 'at' ? undefined : value;
}

function sorted({ orderBy, items }: SelectQuery, scopes: readonly Scope[]): readonly Scope[] {
  if (orderBy.length === 0) return scopes;
  const keys = orderBy.map((key) => ({ ...key, by: resolved(key.by, items) }));
  const rows = scopes.map((scope) => ({
    scope,
    values: keys.map(({ by }) => evaluate(by, { ...scope, where: 'order clause' })),
  }));
  return rows.sort((a, b) => compareRows(a.values, b.values, keys, scopes[0])).map(({ scope }) => scope);
}

function compareRows(a: Row, b: Row, keys: readonly SortKey[], scope: Scope | undefined): number {
  for (const [index, { isDown, nullsFirst }] of keys.entries()) {
    const [left = null, right = null] = [a[index], b[index]];
    // PostgreSQL takes NULL for the largest value, MySQL for the smallest.
    if (left === null || right === null) {
      if (left === right) continue;
      const first = nullsFirst ?? (scope?.dialect === 'mysql') !== isDown;
      return (left === null) === first ? -1 : 1;
    }
    const difference = compareTexts(left, right);
    if (difference !== 0) return isDown ? -difference : difference;
  }
  return 0;
}

/** Both servers sort texts as people do, with upper and lower case together. */
function compareTexts(a: Value, b: Value): number {
  if (typeof a !== 'string' || typeof b !== 'string') return compareValues(a, b) ?? 0;
  return compareValues(a.toLowerCase(), b.toLowerCase()) || (compareValues(b, a) ?? 0);
}
