// Writes values for the sentences of missed goals. Learners never see JSON there.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { Miss, Verdict } from '../check.ts';

const MAX_CHARACTERS = 120;

/** A sentence from a clause about what is there, and what was wanted. */
export function contrast(clause: string, { wanted }: Pick<Miss, 'wanted'>): string {
  return `${clause.replace(/\.$/, '')}, but the goal needs ${wanted === 'nothing' ? 'an empty result' : wanted}.`;
}

/** For a check whose sentence says all that is there. */
export function verdictOf(holds: boolean, text: string, wanted: string, more: Partial<Miss> = {}): Verdict {
  return { holds, text, miss: { wanted, actual: text.replace(/\.$/, ''), ...more } };
}

/** A map reads `name web, port.number 80`. */
export function shownValue(value: unknown): string {
  return shortened(
    wordsOf(value, '')
      .replace(/\s*\n\s*/g, ' ')
      .trim(),
    typeof value === 'object' ? 2 * MAX_CHARACTERS : MAX_CHARACTERS,
  );
}

export function shownLines(lines: readonly string[]): string {
  const text = lines.join(', ');
  return text === '' ? 'nothing' : `"${shortened(text)}"`;
}

function wordsOf(value: unknown, path: string): string {
  if (isPlainObject(value)) {
    const fields = Object.entries(value).filter(([, inner]) => inner !== undefined);
    if (fields.length === 0) return path === '' ? 'an empty map' : `an empty ${path}`;
    return fields.map(([key, inner]) => wordsOf(inner, path === '' ? key : `${path}.${key}`)).join(', ');
  }
  if (value === null || value === undefined || (Array.isArray(value) && value.length === 0))
    return path === '' ? 'nothing' : `no ${path}`;
  if (!Array.isArray(value))
    return `${path} ${typeof value === 'string' && value !== '' ? value : JSON.stringify(value)}`.trimStart();
  const items = value.map((item) => wordsOf(item, '')).join(value.some(isPlainObject) ? '; ' : ', ');
  if (path === '') return items;
  return value.length > 1 || isPlainObject(value[0]) ? `${path} (${items})` : `${path} ${items}`;
}

function shortened(text: string, most = MAX_CHARACTERS): string {
  return text.length > most ? `${text.slice(0, most)}…` : text;
}
