// Writes a plain value as YAML, character for character like Kubernetes: keys are sorted, and lists are not indented.
// Models sigs.k8s.io/yaml.
// Simplified: keys of more than 128 characters are written like any other.
import { numberText } from '../go/go-values.ts';
import { yamlScalar } from './yaml-scalar.ts';

export function yamlText(value: unknown): string {
  return `${block(value, 0, 0).replace(/^\n/, '')}\n`;
}

/**
 * Writes what follows a key or a dash: on the same line if it fits there, otherwise on new lines. `indent` is the
 * indentation of these lines, `column` the current width of the line.
 */
function block(value: unknown, indent: number, column: number): string {
  if (Array.isArray(value))
    return value.length === 0 ? '[]' : value.map((item) => `\n${' '.repeat(indent)}- ${inItem(item, indent)}`).join('');
  if (typeof value === 'object' && value !== null) {
    const entries = entriesOf(value);
    return entries.length === 0
      ? '{}'
      : entries.map(([key, part]) => `\n${' '.repeat(indent)}${entry(key, part, indent)}`).join('');
  }
  // A document that is only a text also indents its further lines.
  return scalar(value, Math.max(indent, 2), column);
}

/** The first field of a map in a list follows the dash on the same line. */
function inItem(item: unknown, indent: number): string {
  return block(item, indent + 2, indent + 2).replace(/^\n +/, '');
}

function entry(key: string, value: unknown, indent: number): string {
  const name = yamlScalar(key, { indent: indent + 2, column: indent, isKey: true });
  // The dashes of a list are below the first letter of its key.
  const inner = Array.isArray(value) ? indent : indent + 2;
  const isScalar = typeof value !== 'object' || value === null;
  const text = isScalar
    ? scalar(value, indent + 2, indent + name.length + 2)
    : block(value, inner, indent + name.length + 2);
  return text.startsWith('\n') ? `${name}:${text}` : `${name}: ${text}`;
}

function entriesOf(value: object): readonly (readonly [string, unknown])[] {
  return Object.entries(value)
    .filter(([, part]) => part !== undefined)
    .sort(([left], [right]) => compareKeys(left, right));
}

function scalar(value: unknown, indent: number, column: number): string {
  if (typeof value === 'string') return yamlScalar(value, { indent, column, isKey: false });
  return typeof value === 'number' ? numberText(value) : String(value);
}

/**
 * Models go-yaml's keyList: compares numbers in names by value, and puts letters after all other characters. Version 3
 * puts them first if they follow a digit.
 */
export function compareKeys(left: string, right: string, version: 2 | 3 = 2): number {
  let at = 0;
  while (at < left.length && left[at] === right[at]) at++;
  if (at === left.length || at === right.length) return left.length - right.length;
  const [one, other] = [left.charAt(at), right.charAt(at)];
  const [isLetter, isOtherLetter] = [/\p{L}/u.test(one), /\p{L}/u.test(other)];
  if (isLetter && isOtherLetter) return one < other ? -1 : 1;
  if (isLetter || isOtherLetter) return isOtherLetter === (version === 3 && /\d/.test(left.charAt(at - 1))) ? 1 : -1;
  // A zero inside a number counts.
  let before = at - 1;
  while (left[before] === '0') before--;
  const lead = (one === '0' || other === '0') && /\d/.test(left.charAt(before)) ? '1' : '0';
  const [digits, otherDigits] = [digitsAt(left, at), digitsAt(right, at)];
  return (
    Number(lead + digits) - Number(lead + otherDigits) || digits.length - otherDigits.length || (one < other ? -1 : 1)
  );
}

function digitsAt(text: string, at: number): string {
  return /^\d*/.exec(text.slice(at))?.[0] ?? '';
}
