// Regular expressions of checks. They have Go's syntax and take linear time, and `^` and `$` match at each line.
import { goRegex } from '../../base/text/user-pattern.ts';
import type { FieldReader } from '../../api/shared/yaml/field-reader.ts';

const MAX_MATCHES = 100;

export function readPattern(reader: FieldReader, field: string): string | undefined {
  const pattern = reader.text(field);
  const compiled = pattern === undefined ? undefined : goRegex(pattern);
  if (typeof compiled === 'string') reader.addProblem(field, compiled);
  return pattern;
}

/** The first matches, in their order. */
export function matchesOf(pattern: string, text: string): readonly { readonly start: number; readonly text: string }[] {
  const compiled = goRegex(`(?m)${pattern}`);
  if (typeof compiled === 'string') return [];
  const [matcher, found] = [compiled.matcher(text), [] as { start: number; text: string }[]];
  while (found.length < MAX_MATCHES && matcher.find())
    found.push({ start: matcher.start(), text: matcher.group() ?? '' });
  return found;
}

export function isMatch(pattern: string, text: string): boolean {
  const compiled = goRegex(`(?m)${pattern}`);
  return typeof compiled !== 'string' && compiled.matcher(text).find();
}

/** The text that a pattern stands for. Undefined if it allows different texts. */
export function plainTextOf(pattern: string): string | undefined {
  const core = pattern.replace(/^\^|(?<!\\)\$$|\\b/g, '');
  return /^(?:[^\\^$|?*+()[\]{}]|\\\W)*$/.test(core) && /\w/.test(core) ? core.replace(/\\(\W)/g, '$1') : undefined;
}
