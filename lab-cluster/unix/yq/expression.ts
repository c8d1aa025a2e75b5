// Translates an expression of yq into a filter of our jq. The two languages look alike, but differ in names, precedence
// and errors.
import { ToolFailure } from '../text/tool-failure.ts';
import { parseJq } from '../tools/text/jq/parse.ts';
import type { Filter } from '../tools/text/jq/syntax.ts';
import { limitError } from '../unsimulated.ts';

const PRELUDE = `
def _holder: select(type | . == "object" or . == "array" or . == "null");
def _plain: if type == "object" or type == "array" then [.] else tostring end;
def _equal($a; $b):
  if ($b | type) == "string" and ($b | contains("*")) and ($a | type) == "string"
  then $a | test("^" + ($b | split("*") | map(gsub("(?<c>[^a-zA-Z0-9 _-])"; "\\\\" + .c)) | join(".*")) + "$")
  else ($a | _plain) == ($b | _plain) end;
def _add($a; $b):
  if ($a | type) == "array" and ($b | type | . != "array" and . != "null") then $a + [$b]
  elif ($a | type) == "string" and ($b | type) == "number" then $a + ($b | tostring) else $a + $b end;
def _tag: "!!" + if type == "number" then (if . == floor then "int" else "float" end)
  else {"object": "map", "array": "seq", "string": "str", "boolean": "bool", "null": "null"}[type] end;
def _keys: if type == "object" then keys_unsorted else keys end;
def _entries: . as $all | [_keys[] | {"key": ., "value": $all[.]}];
def _with_entries(f): _entries | map(f) | from_entries;
def _length: if type == "number" or type == "boolean" then tostring | length else length end;
def _has($key): if [type, ($key | type)] | . == ["object", "string"] or . == ["array", "number"] then has($key) else false end;
def _unique: reduce .[] as $item ([]; if any(.[]; . == $item) then . else . + [$item] end);
def _select(f): if any(f; .) then . else empty end;
def _with(at; f): at |= f;
def _sort_keys(at): at |= if type == "object" then to_entries | sort_by(.key) | from_entries else . end;
def _index: $index;
`;

const SAME =
  'select del map sort sort_by reverse flatten join split test contains from_entries any all not min max and or as true false null';
const FUNCTIONS = new Map([
  ...SAME.split(' ').map((name) => [name, name] as const),
  ...['select', 'keys', 'length', 'has', 'unique', 'with', 'with_entries', 'sort_keys', 'tag'].map(
    (name) => [name, `_${name}`] as const,
  ),
  ...Object.entries({
    type: '_tag',
    to_entries: '_entries',
    di: '_index',
    documentIndex: '_index',
    document_index: '_index',
    sub: 'gsub',
  }),
  ...Object.entries({
    upcase: 'ascii_upcase',
    downcase: 'ascii_downcase',
    to_number: 'tonumber',
    tonumber: 'tonumber',
    to_string: 'tostring',
  }),
  ...Object.entries({ tostring: 'tostring', '@base64': '@base64', '@base64d': '@base64d' }),
]);
const TOKEN =
  /"(?:[^"\\]|\\.)*"|\b(?:str)?env\(\w+\)|\d+(?:\.\d+)?|\.\.\.?|\.[^\s;{}:[\],|.()=!"]*|[$@]?[A-Za-z_]\w*|\*[+dnc?]+|\s+|./gsy;
const UPDATES = ['=', '|=', '+=', '-=', '*='];
const MAX_TOKENS = 2000;

export function notSimulated(what: string): never {
  throw limitError(what, (message) => new ToolFailure(message));
}

/** yq keeps a number as it was written. For Kubernetes, `0644` is not `644`, and a version `1.10` is not `1.1`. */
export function checkNumber(written: string): void {
  if (String(Number(written)) !== written)
    notSimulated(`the number ${written} in this form, which would become ${Number(written)}`);
}

/** A part of the expression between two pipes. */
export interface Stage {
  readonly filter: Filter;
  /** Its results are changed copies of its input, and so keep the comments of that. */
  readonly keepsPlace: boolean;
}

let prelude: Filter | undefined;

/** `readVariable` returns the JSON of `env(NAME)` or `strenv(NAME)`. */
export function compileExpression(expression: string, readVariable: (call: string) => string): readonly Stage[] {
  const tokens = Array.from(expression.matchAll(TOKEN), ([token]) => translateToken(token, readVariable));
  const groupName = tokens.includes('gsub') ? /\$(?:\d|\{\w+\})/.exec(expression)?.[0] : undefined;
  if (groupName !== undefined) notSimulated(`${groupName} in the replacement of sub`);
  if (tokens.length > MAX_TOKENS) notSimulated('such a long expression');
  let body: Filter;
  try {
    body = parseJq(group(tokens, '') || '.');
  } catch (error) {
    if (!(error instanceof ToolFailure)) throw error;
    throw limitError(
      '',
      (limit) =>
        new ToolFailure(
          `bad expression, please check expression syntax. It may also be one that ${limit.trim()}: ${expression}`,
        ),
    );
  }
  return stagesOf(body);
}

function stagesOf(filter: Filter): readonly Stage[] {
  if (filter.kind === 'binary' && filter.operator === '|') return [...stagesOf(filter.left), ...stagesOf(filter.right)];
  const within = (outer: Filter): Filter =>
    outer.kind === 'define' ? { ...outer, body: within(outer.body) } : (adapt(filter) as Filter);
  prelude ??= parseJq(`${PRELUDE} .`);
  return [{ filter: within(prelude), keepsPlace: keepsPlace(filter) }];
}

function translateToken(token: string, readVariable: (call: string) => string): string {
  if (/^(?:str)?env\(/.test(token)) return `(${readVariable(token)})`;
  if (/^\.[^.]/.test(token)) {
    const [, key = '', optional] = /^\.(.*?)(\??)$/.exec(token) ?? [];
    return key.includes('*')
      ? notSimulated('keys with *')
      : `.[${/^\d+$/.test(key) ? key : JSON.stringify(key)}]${optional}`;
  }
  if (/^\d/.test(token)) checkNumber(token);
  if (token === '...' || /^\*./.test(token)) notSimulated(`the operator ${token}`);
  if (!/^@?[A-Za-z_]/.test(token)) return token;
  return FUNCTIONS.get(token) ?? notSimulated(`"${token}" in an expression of yq. A text or a key needs double quotes`);
}

/**
 * Takes the tokens up to a closing bracket. In yq, `,`, `or` and `and` bind more weakly than `|`, so their operands get
 * brackets.
 */
function group(tokens: string[], opener: string): string {
  const parts = [''];
  for (let token = tokens.shift(); token !== undefined; token = tokens.shift()) {
    if (opener !== '' && /^[)\]}]$/.test(token)) {
      tokens.unshift(token);
      break;
    }
    const last = parts.pop() ?? '';
    if (opener !== '{' && [',', ';', 'and', 'or'].includes(token))
      parts.push(last, token === ',' && opener === 'gsub' ? ';' : token, '');
    else if (/^[([{]$/.test(token))
      parts.push(last + token + group(tokens, last.endsWith('gsub') ? 'gsub' : token) + (tokens.shift() ?? ''));
    else if (token === '.' && tokens[0]?.startsWith('"') === true) parts.push(joined(last, `.[${tokens.shift()}]`));
    else
      parts.push(
        joined(
          last,
          token === '.' && tokens[0] === '[' ? `.${tokens.shift()}${group(tokens, '[')}${tokens.shift() ?? ''}` : token,
        ),
      );
  }
  return parts.length === 1
    ? (parts[0] ?? '').trim()
    : parts.map((part, index) => (index % 2 === 0 ? `(${part})` : part)).join(' ');
}

/** jq writes `.["a"]["b"]`, without a second dot. */
function joined(text: string, token: string): string {
  return text + (token.startsWith('.[') && /[\])?\w]$/.test(text) ? token.slice(1) : token);
}

function call(name: string, ...values: readonly Filter[]): Filter {
  return { kind: 'call', name, values };
}

function pipe(left: Filter, right: Filter): Filter {
  return { kind: 'binary', operator: '|', left, right };
}

/** Gives the parts of a syntax tree the meaning that they have in yq. */
function adapt(part: unknown): unknown {
  if (typeof part !== 'object' || part === null || (part as Filter).kind === 'literal') return part;
  if (Array.isArray(part)) return part.map(adapt);
  const filter = Object.fromEntries(Object.entries(part).map(([key, value]) => [key, adapt(value)])) as Filter;
  if (filter.kind === 'index') return { ...filter, of: pipe(filter.of, call('_holder')) };
  if (filter.kind === 'iterate')
    return pipe(filter.of, { kind: 'try', body: { kind: 'iterate', of: { kind: 'identity' } }, handler: undefined });
  if (filter.kind !== 'binary') return filter;
  const { operator, left, right } = filter;
  if (operator === '==') return call('_equal', left, right);
  if (operator === '!=') return pipe(call('_equal', left, right), call('not'));
  if (operator === '+') return call('_add', left, right);
  if (operator !== '+=') return filter;
  const body: Filter = {
    kind: 'binary',
    operator: '|=',
    left,
    right: call('_add', { kind: 'identity' }, { kind: 'variable', name: '_added' }),
  };
  return { kind: 'bind', source: right, pattern: { kind: 'variable', name: '_added' }, body };
}

function keepsPlace(filter: Filter): boolean {
  if (filter.kind === 'call') return ['del', '_select', '_with', '_sort_keys', '_with_entries'].includes(filter.name);
  if (filter.kind !== 'binary') return filter.kind === 'identity';
  if (filter.operator === '|') return keepsPlace(filter.left) && keepsPlace(filter.right);
  return UPDATES.includes(filter.operator) || (['*', '+'].includes(filter.operator) && keepsPlace(filter.left));
}
