// Regular expressions and field separators of awk.
import type { Bytes } from '../../../program.ts';
import { compileOrFail } from '../../../text/line-pattern.ts';
import type { Regex } from '../../../text/regex/regex.ts';

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  f: '\f',
  v: '\v',
  a: '\x07',
  '/': '/',
  '"': '"',
};

export function awkRegex(pattern: Bytes): Regex {
  return compileOrFail(
    pattern.includes('\\') ? pattern.replace(/\\([^])/g, (whole, letter: string) => escapes[letter] ?? whole) : pattern,
    true,
    false,
  );
}

/**
 * Splits a record or text. A space stands for any blanks, and one other character for itself. It may stop after `most`
 * fields.
 */
export function splitFields(text: Bytes, separator: Bytes | Regex, most = 2 ** 32 - 2): readonly Bytes[] {
  if (text === '') return [];
  if (typeof separator !== 'string') return splitByRegex(text, separator, most);
  if (separator === ' ' && text.length > most) return text.split(/[ \t\n]+/, most + 1).filter((field) => field !== '');
  if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
  return separator.length < 2 ? text.split(separator, most) : splitByRegex(text, awkRegex(separator), most);
}

function splitByRegex(text: Bytes, regex: Regex, most: number): readonly Bytes[] {
  const fields: Bytes[] = [];
  let start = 0;
  for (let at = 0; at <= text.length && fields.length < most;) {
    const found = regex.find(text, at);
    if (found === undefined) break;
    if (found.end === found.start) {
      at = found.end + 1;
      continue;
    }
    fields.push(text.slice(start, found.start));
    start = found.end;
    at = found.end;
  }
  fields.push(text.slice(start));
  return fields;
}
