// Parses queries: SELECT with joins, groups, order and limits, and the expressions in them, which can contain queries
// again.
import type { Bytes } from '../../program.ts';
import type { Cursor } from './cursor.ts';
import { unsupported } from './errors.ts';
import type { Expression, SelectItem, SelectQuery, SortKey, TableSource } from './syntax.ts';
import { BOOL, INT, TEXT, typeNamed, type ValueType } from './values.ts';

/** A name after a table or expression is its alias, unless it is one of these. */
const NO_ALIAS = new Set(
  'from where group having order limit offset union intersect except join inner left right full cross natural on using for set into window fetch returning values'.split(
    ' ',
  ),
);

export function parseSelect(cursor: Cursor): SelectQuery {
  cursor.expect('select');
  const isDistinct = cursor.accept('distinct');
  if (!isDistinct) cursor.accept('all');
  const items = cursor.list(() => parseItem(cursor));
  const from = cursor.accept('from') ? parseFrom(cursor) : [];
  const where = cursor.accept('where') ? parseExpression(cursor) : undefined;
  const groupBy = cursor.accept('group', 'by') ? cursor.list(() => parseExpression(cursor)) : [];
  const having = cursor.accept('having') ? parseExpression(cursor) : undefined;
  const orderBy = cursor.accept('order', 'by') ? cursor.list(() => parseSortKey(cursor)) : [];
  const limits = parseLimits(cursor);
  for (const word of ['union', 'intersect', 'except', 'window'])
    if (cursor.isNext(word)) throw unsupported(cursor.dialect, `clause: ${word.toUpperCase()}`);
  // Simplified: no other session waits for a lock.
  if (cursor.accept('for')) while (!cursor.isAtEnd && !cursor.isNext(')') && !cursor.isNext(';')) cursor.take();
  return { isDistinct, items, from, where, groupBy, having, orderBy, ...limits };
}

function parseItem(cursor: Cursor): SelectItem {
  const start = cursor.peek();
  if (cursor.accept('*')) return { expression: undefined, alias: undefined, text: '*' };
  if (cursor.peek(1).text === '.' && cursor.peek(2).text === '*') {
    const table = cursor.name();
    cursor.expect('.', '*');
    return { expression: undefined, table, alias: undefined, text: '*' };
  }
  const expression = parseExpression(cursor);
  return { expression, text: cursor.textFrom(start), alias: parseAlias(cursor) };
}

function parseAlias(cursor: Cursor): Bytes | undefined {
  if (cursor.accept('as')) return cursor.peek().kind === 'text' ? cursor.take().text : cursor.name();
  const { kind, text } = cursor.peek();
  return kind === 'quoted' || (kind === 'name' && !NO_ALIAS.has(text.toLowerCase())) ? cursor.name() : undefined;
}

function parseFrom(cursor: Cursor): readonly TableSource[] {
  const sources = [parseSource(cursor, 'cross')];
  for (;;) {
    const join = cursor.accept(',') ? 'cross' : joinNext(cursor);
    if (join === undefined) return sources;
    const source = parseSource(cursor, join);
    if (cursor.accept('on')) sources.push({ ...source, on: parseExpression(cursor) });
    else if (cursor.accept('using'))
      sources.push({ ...source, using: cursor.inBrackets(() => cursor.list(() => cursor.name())) });
    else sources.push(source);
  }
}

function joinNext(cursor: Cursor): TableSource['join'] | undefined {
  if (cursor.accept('join') || cursor.accept('inner', 'join')) return 'inner';
  if (cursor.accept('cross', 'join')) return 'cross';
  if (cursor.isNext('full') || cursor.isNext('natural'))
    throw unsupported(cursor.dialect, `clause: ${cursor.peek().text.toUpperCase()} JOIN`);
  for (const side of ['left', 'right'] as const) {
    if (!cursor.accept(side)) continue;
    cursor.accept('outer');
    cursor.expect('join');
    return side;
  }
  return undefined;
}

function parseSource(cursor: Cursor, join: TableSource['join']): TableSource {
  const { at } = cursor.peek();
  if (cursor.isNext('(')) {
    const query = cursor.inBrackets(() => parseSelect(cursor));
    return { database: undefined, table: '', alias: parseAlias(cursor) ?? '', at, query, join };
  }
  const first = cursor.name();
  const table = cursor.accept('.') ? cursor.name() : first;
  const database = table === first ? undefined : first;
  const args = cursor.isNext('(') ? { args: cursor.inBrackets(() => cursor.list(() => parseExpression(cursor))) } : {};
  return { database, table, alias: parseAlias(cursor) ?? table, at, join, ...args };
}

function parseSortKey(cursor: Cursor): SortKey {
  const by = parseExpression(cursor);
  const isDown = cursor.accept('desc');
  if (!isDown) cursor.accept('asc');
  const nullsFirst = cursor.accept('nulls', 'first') ? true : cursor.accept('nulls', 'last') ? false : undefined;
  return { by, isDown, nullsFirst };
}

/** `LIMIT 10 OFFSET 5`, and MySQL's `LIMIT 5, 10`. */
function parseLimits(cursor: Cursor): {
  readonly limit: Expression | undefined;
  readonly offset: Expression | undefined;
} {
  let limit: Expression | undefined;
  let offset: Expression | undefined;
  for (;;) {
    if (cursor.accept('limit')) {
      limit = cursor.accept('all') ? undefined : parseExpression(cursor);
      if (cursor.accept(',')) [offset, limit] = [limit, parseExpression(cursor)];
    } else if (cursor.accept('offset')) offset = parseExpression(cursor);
    else return { limit, offset };
  }
}

/** From weak to strong. A level of its own has NOT, between AND and the comparisons. */
const LEVELS: readonly ReadonlySet<Bytes>[] = [
  new Set(['or']),
  new Set(['and']),
  new Set(['=', '<', '>', '<=', '>=', '<>', '!=', 'like', 'ilike', 'rlike', 'regexp', '~', '~*', '!~', '!~*']),
  new Set(['||', '->', '->>']),
  new Set(['+', '-']),
  new Set(['*', '/', '%', 'div', 'mod']),
];
const COMPARISONS = 2;
/** Functions that SQL also calls without brackets. */
const BARE_CALLS = new Set([
  'current_date',
  'current_time',
  'current_timestamp',
  'current_user',
  'localtime',
  'localtimestamp',
  'session_user',
  'user',
]);
/** Keywords that end an expression. */
const RESERVED = new Set(
  'select from where group having order limit offset union join inner left right cross on using as and or when then else end asc desc set values returning'.split(
    ' ',
  ),
);

export function parseExpression(cursor: Cursor, level = 0): Expression {
  if (level === COMPARISONS && cursor.accept('not')) return { op: 'not', of: parseExpression(cursor, COMPARISONS) };
  const signs = LEVELS[level];
  if (signs === undefined) return parseUnary(cursor);
  let left = parseExpression(cursor, level + 1);
  for (;;) {
    const { kind, text } = cursor.peek();
    const sign = text.toLowerCase();
    if ((kind === 'sign' || kind === 'name') && signs.has(sign)) {
      cursor.take();
      left = { op: 'binary', sign, left, right: parseExpression(cursor, level + 1) };
      continue;
    }
    const test = level === COMPARISONS ? parseTest(cursor, left) : undefined;
    if (test === undefined) return left;
    left = test;
  }
}

/** `IS NULL`, `IN (…)`, `BETWEEN … AND …`, and these with NOT. */
function parseTest(cursor: Cursor, of: Expression): Expression | undefined {
  if (cursor.accept('is')) {
    const isNot = cursor.accept('not');
    const found: Expression = cursor.accept('null')
      ? { op: 'isNull', of }
      : cursor.accept('true')
        ? { op: 'isTrue', of }
        : (cursor.expect('false'), { op: 'isTrue', of: { op: 'not', of } });
    return isNot ? { op: 'not', of: found } : found;
  }
  const isNot =
    ['in', 'between', 'like', 'ilike', 'regexp', 'rlike'].some((word) => cursor.isNext('not', word)) &&
    cursor.accept('not');
  const found = parseNegatable(cursor, of);
  return isNot && found !== undefined ? { op: 'not', of: found } : found;
}

function parseNegatable(cursor: Cursor, of: Expression): Expression | undefined {
  if (cursor.accept('in')) {
    const list = cursor.inBrackets(() =>
      cursor.isNext('select') ? parseSelect(cursor) : cursor.list(() => parseExpression(cursor)),
    );
    return { op: 'in', of, list };
  }
  if (cursor.accept('between')) {
    const low = parseExpression(cursor, COMPARISONS + 1);
    cursor.expect('and');
    const high = parseExpression(cursor, COMPARISONS + 1);
    return {
      op: 'binary',
      sign: 'and',
      left: { op: 'binary', sign: '>=', left: of, right: low },
      right: { op: 'binary', sign: '<=', left: of, right: high },
    };
  }
  const { text } = cursor.peek();
  const sign = text.toLowerCase();
  if (!['like', 'ilike', 'regexp', 'rlike'].includes(sign)) return undefined;
  cursor.take();
  return { op: 'binary', sign, left: of, right: parseExpression(cursor, COMPARISONS + 1) };
}

function parseUnary(cursor: Cursor): Expression {
  if (cursor.accept('-')) {
    const of = parseUnary(cursor);
    return of.op === 'value' && typeof of.value === 'number' ? { ...of, value: -of.value } : { op: 'minus', of };
  }
  if (cursor.accept('+')) return parseUnary(cursor);
  let found = parseOperand(cursor);
  while (cursor.accept('::')) found = { op: 'cast', of: found, type: parseType(cursor) };
  return found;
}

function parseOperand(cursor: Cursor): Expression {
  const { kind, text, at } = cursor.peek();
  if (kind === 'text') {
    cursor.take();
    return { op: 'value', value: text, type: TEXT };
  }
  if (kind === 'number') {
    cursor.take();
    const [, digits] = text.split('.');
    return {
      op: 'value',
      value: Number(text),
      type: digits === undefined ? INT : { kind: 'decimal', scale: digits.length },
    };
  }
  if (cursor.accept('(')) {
    const inner: Expression = cursor.isNext('select')
      ? { op: 'query', query: parseSelect(cursor) }
      : parseExpression(cursor);
    cursor.expect(')');
    return inner;
  }
  if (kind === 'name') {
    const word = parseKeyword(cursor, text.toLowerCase());
    if (word !== undefined) return word;
  }
  const isReserved = RESERVED.has(text.toLowerCase()) && !cursor.isNext('left', '(') && !cursor.isNext('right', '(');
  if (kind !== 'quoted' && (kind !== 'name' || isReserved)) cursor.fail();
  const name = cursor.name();
  // In MySQL, `user` without brackets is a column.
  const isBareCall =
    BARE_CALLS.has(name.toLowerCase()) && !(cursor.dialect === 'mysql' && name.toLowerCase() === 'user');
  if (name.startsWith('@') || (kind === 'name' && isBareCall && !cursor.isNext('(')))
    return { op: 'call', name: name.toLowerCase(), args: [], isDistinct: false, at };
  if (cursor.isNext('(')) return parseCall(cursor, name.toLowerCase(), at);
  if (!cursor.accept('.')) return { op: 'column', table: undefined, name, at };
  return { op: 'column', table: name, name: cursor.name(), at };
}

function parseKeyword(cursor: Cursor, word: Bytes): Expression | undefined {
  switch (word) {
    case 'null':
      cursor.take();
      return { op: 'value', value: null, type: TEXT };
    case 'true':
    case 'false':
      cursor.take();
      return { op: 'value', value: word === 'true', type: BOOL };
    case 'case':
      cursor.take();
      return parseCase(cursor);
    case 'exists':
      cursor.take();
      return { op: 'exists', query: cursor.inBrackets(() => parseSelect(cursor)) };
    case 'cast':
      cursor.take();
      return cursor.inBrackets(() => {
        const of = parseExpression(cursor);
        cursor.expect('as');
        return { op: 'cast', of, type: parseType(cursor) };
      });
    case 'interval':
    case 'date':
    case 'timestamp':
      if (cursor.peek(1).kind !== 'text') return undefined;
      cursor.take();
      return { op: 'cast', of: parseOperand(cursor), type: typeNamed(word, [], cursor.dialect) };
    default:
      return undefined;
  }
}

function parseCall(cursor: Cursor, name: Bytes, at: number): Expression {
  return cursor.inBrackets(() => {
    const isDistinct = cursor.accept('distinct');
    // `count(*)` has no arguments.
    if (cursor.accept('*') || cursor.isNext(')')) return { op: 'call', name, args: [], isDistinct, at };
    const args = [...cursor.list(() => parseExpression(cursor))];
    if (cursor.accept('separator') || cursor.accept('from')) args.push(parseExpression(cursor));
    return { op: 'call', name, args, isDistinct, at };
  });
}

function parseCase(cursor: Cursor): Expression {
  const subject = cursor.isNext('when') ? undefined : parseExpression(cursor);
  const branches: (readonly [Expression, Expression])[] = [];
  while (cursor.accept('when')) {
    const when = parseExpression(cursor);
    cursor.expect('then');
    branches.push([
      subject === undefined ? when : { op: 'binary', sign: '=', left: subject, right: when },
      parseExpression(cursor),
    ]);
  }
  const otherwise: Expression = cursor.accept('else')
    ? parseExpression(cursor)
    : { op: 'value', value: null, type: TEXT };
  cursor.expect('end');
  return { op: 'case', branches, otherwise };
}

/** `varchar(20)`, `numeric(10,2)`, `double precision`, `timestamp with time zone` */
export function parseType(cursor: Cursor): ValueType {
  let name = cursor.name().toLowerCase();
  if (name === 'double') cursor.accept('precision');
  if (name === 'character' && cursor.accept('varying')) name = 'varchar';
  const sizes = cursor.isNext('(') ? cursor.inBrackets(() => cursor.list(() => cursor.take().text)) : [];
  if (cursor.accept('with', 'time', 'zone')) name = 'timestamptz';
  else cursor.accept('without', 'time', 'zone');
  cursor.accept('unsigned');
  const type = typeNamed(
    name,
    sizes.map(Number).filter((size) => !Number.isNaN(size)),
    cursor.dialect,
  );
  // Simplified: an array is kept as its text.
  return cursor.accept('[', ']') ? { kind: 'text', name: `${type.name}[]` } : type;
}
