// Sprig's functions that change the case of letters and the style of names. Models huandu/xstrings and
// Masterminds/goutils.
import { defineFunction, type TemplateFunctions } from '../../go-template/template-function.ts';

const LOWER = String.raw`[^\P{L}\p{Lu}\p{Script=Han}]`;
/**
 * Separators, a number with the lower-case letters after it, a capitalised word, an abbreviation, or a run of anything
 * else.
 */
const WORD = new RegExp(
  String.raw`([-_\s]+)|([^\P{P}_-]+)|(\p{N}+(?:${LOWER}(?:${LOWER}|\p{N})*)?)|\p{Lu}?${LOWER}+|\p{Lu}+?(?=\p{Lu}${LOWER})|\p{Lu}+|(?:[^\p{L}\p{N}\p{P}\s]|\p{Script=Han})+`,
  'gu',
);

export const letterCaseFunctions: TemplateFunctions = {
  upper: defineFunction(['string'], upper),
  lower: defineFunction(['string'], lower),
  title: defineFunction(['string'], (text) => text.replace(/(?<=^|[\0-/:-@[-^`{-\x7f\s])\p{Ll}/gu, upper)),
  untitle: defineFunction(['string'], (text) => text.replace(/(?<=^|\s)\S/gu, lower)),
  swapcase: defineFunction(['string'], (text) =>
    text.replace(/(\p{Lu})|\p{Ll}/gu, (sign, big) => (big ? lower(sign) : upper(sign))),
  ),
  snakecase: defineFunction(['string'], (text) => separated(text, '_')),
  kebabcase: defineFunction(['string'], (text) => separated(text, '-')),
  camelcase: defineFunction(['string'], (text) =>
    text.replace(
      /(?:^([-_\s]*)|[-_\s])(?:(\p{Lu})(\p{Lu}*)|([^-_\s]))/gu,
      (_, lead = '', big = '', others = '', small = '') =>
        [lead, big, lower(others as string), upper(small as string)].join(''),
    ),
  ),
};

/** Go changes each character by itself, so `ß` stays. */
function upper(text: string): string {
  return /[^\0-\x7f]/.test(text)
    ? text.replace(/./gsu, (sign) => sameLength(sign, sign.toUpperCase()))
    : text.toUpperCase();
}

function lower(text: string): string {
  return /[^\0-\x7f]/.test(text)
    ? text.replace(/./gsu, (sign) => sameLength(sign, sign.toLowerCase()))
    : text.toLowerCase();
}

function sameLength(sign: string, changed: string): string {
  return changed.length === sign.length ? changed : sign;
}

function separated(text: string, separator: string): string {
  let result = '';
  let isAfterWord = false;
  for (const [word, spaces, punctuation, number] of text.matchAll(WORD)) {
    const isWord = spaces === undefined && punctuation === undefined;
    // A number without letters belongs to the word before it.
    if (isWord && isAfterWord && (number === undefined || /\P{N}/u.test(number))) result += separator;
    result += spaces === undefined ? lower(word) : separator.repeat(word.length);
    isAfterWord = isWord;
  }
  return result;
}
