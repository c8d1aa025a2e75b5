// The errors of dash, Debian's `sh`, where it says the same as busybox's ash in other words.
import type { Bytes } from '../program.ts';

/** What ash says, and how dash says it. */
const MESSAGES: readonly (readonly [RegExp, string])[] = [
  [/^syntax error: unterminated quoted string$/, 'Syntax error: Unterminated quoted string'],
  [/^syntax error: bad substitution$/, 'Bad substitution'],
  [/^syntax error: unexpected end of file(.*)$/, 'Syntax error: end of file unexpected$1'],
  [/^syntax error: unexpected (".*?"|\S+)(.*)$/, 'Syntax error: $1 unexpected$2'],
  [/^syntax error: missing '(.*)'$/, "Syntax error: Missing '$1'"],
  [/^arithmetic syntax error$/, 'arithmetic expression: syntax error'],
  [/^can't fork: .*$/, 'Cannot fork'],
  [/^divide by zero$/, 'division by zero'],
  [/^can't cd to (.*?)(?:: [A-Z].*)?$/, "can't cd to $1"],
  [/^can't open '?(.*?)'?: no such file.*$/i, 'cannot open $1: No such file'],
  [/^can't open '?(.*?)'?: /, 'cannot open $1: '],
  [/^can't create (.*): nonexistent directory$/, 'cannot create $1: Directory nonexistent'],
  [/^can't create /, 'cannot create '],
  [/^illegal option /, 'Illegal option '],
  [/^(.*): bad number$/, 'Illegal number: $1'],
  [/^usage: printf .*$/, 'usage: printf format [arg ...]'],
  [/^invalid number '(.*)'$/, '$1: expected numeric value'],
  [/^can't kill pid (?:-?\d+): /, ''],
  [
    /^you need to specify whom to kill$/,
    'Usage: kill [-s sigspec | -signum | -sigspec] [pid | job]... or\nkill -l [exitstatus]',
  ],
];

/** Builtins of ash that dash does not have. */
const UNKNOWN: ReadonlySet<Bytes> = new Set(['source', '[[', 'let', 'help', 'history', 'function']);

export function sayInDash(text: Bytes): Bytes {
  const found = MESSAGES.find(([pattern]) => pattern.test(text));
  return found === undefined ? text : text.replace(found[0], found[1]);
}

export function isUnknownToDash(builtin: Bytes): boolean {
  return UNKNOWN.has(builtin);
}
