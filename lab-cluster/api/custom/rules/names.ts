// The names by which rules select properties: `x-y` is `x__dash__y`, `if` is `__if__`. Models
// apiserver/pkg/cel/escaping.go.
import { isReservedWord } from '../../cel/environment.ts';

const WORDS = new Map([
  ['__', 'underscores'],
  ['.', 'dot'],
  ['-', 'dash'],
  ['/', 'slash'],
]);
const SIGNS = new Map(Array.from(WORDS, ([sign, word]) => [word, sign]));

/** Undefined if rules cannot select the property. */
export function escapedName(property: string): string | undefined {
  if (isReservedWord(property)) return `__${property}__`;
  if (!/^[a-zA-Z_./-][\w./-]*$/.test(property)) return undefined;
  return property.replace(/__|[./-]/g, (sign) => `__${WORDS.get(sign)}__`);
}

/** The property that a name in a rule selects. */
export function propertyName(name: string): string {
  if (!name.includes('__')) return name;
  return name.replace(
    /__([^_]+)__/g,
    (all, word: string) => SIGNS.get(word) ?? (all === name && isReservedWord(word) ? word : all),
  );
}
