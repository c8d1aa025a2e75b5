// Writes KYAML: the YAML with braces, brackets and quoted strings, in which indentation has no meaning.
// Models sigs.k8s.io/yaml/kyaml.
import { sortedEntries } from '../../../api/shared/go/go-values.ts';
import type { JsonMap } from '../values.ts';

/** Go sorts the keys of a map, and writes the fields of a struct in their given order. */
export type KeyOrder = 'sorted' | 'given';

const PLAIN_KEY = /^(?![-./])[\p{L}\p{N}_./-]+(?<![-./])$/u;
/** What a parser of YAML or Go could take for another type than a string. */
const WORD_OR_DATE = /^(?:null|true|false|yes|no|on|off|[tfyn]|\d{4}-(?:0?[1-9]|1[0-2])-(?:0?[1-9]|[12]\d|3[01]))$/i;
const NUMBER = /^-?(?:0x[\da-f]+|0o[0-7]+|0b[01]+|(?:\d+(?:\.\d*)?|\.\d+)(?:e-?\d+)?|inf|infinity|nan)$/i;
const ESCAPED = '"\\\0\x07\b\t\n\v\f\r\x1b\x85\xa0\u2028\u2029';
const ESCAPES = '"\\0abtnvfreN_LP';

export function kyamlText(value: unknown, order: KeyOrder): string {
  return `---\n${valueText(value, '', order)}\n`;
}

function valueText(value: unknown, margin: string, order: KeyOrder): string {
  const inner = `${margin}  `;
  const block = (parts: readonly string[]): string =>
    parts.length === 0 ? '' : `\n${parts.map((part) => `${inner}${part},\n`).join('')}${margin}`;
  if (typeof value === 'string') return stringText(value, inner);
  if (typeof value !== 'object' || value === null) return JSON.stringify(value ?? null);
  if (Array.isArray(value)) {
    if (value.every((item) => typeof item === 'object' && item !== null))
      return `[${value.map((item) => valueText(item, margin, order)).join(', ')}]`;
    return `[${block(value.map((item) => valueText(item, inner, order)))}]`;
  }
  const given = Object.entries(value).filter(([, part]) => part !== undefined);
  // JavaScript puts numeric keys first. Only a map can have them.
  const entries = order === 'sorted' || /^\d/.test(given[0]?.[0] ?? '') ? sortedEntries(value as JsonMap) : given;
  return `{${block(entries.map(([key, part]) => `${keyText(key)}: ${valueText(part, inner, order)}`))}}`;
}

function keyText(key: string): string {
  const isPlain = PLAIN_KEY.test(key) && !WORD_OR_DATE.test(key) && !NUMBER.test(key.replaceAll('_', ''));
  return isPlain ? key : `"${escaped(key).replaceAll('\t', '\\t')}"`;
}

/** Each line of a text gets a line of its own. A backslash keeps the white space at its start. */
function stringText(text: string, margin: string): string {
  if (!text.includes('\n')) return `"${escaped(text)}"`;
  const lines = text
    .split(/(?<=\n)/)
    .map((line) => `${margin}${/^(?!\n)\p{White_Space}/u.test(line) ? '\\' : ' '}${escaped(line)}\\\n`);
  return `"\\\n${lines.join('')}${margin}"`;
}

function escaped(text: string): string {
  return text.replace(/["\\]|(?![ \t])[\p{C}\p{Z}]/gu, (character) => {
    const code = character.codePointAt(0) ?? 0;
    const [letter, digits] =
      code < 0x80 ? (['x', 2] as const) : code < 0x10000 ? (['u', 4] as const) : (['U', 8] as const);
    return `\\${ESCAPES[ESCAPED.indexOf(character)] ?? letter + code.toString(16).padStart(digits, '0')}`;
  });
}
