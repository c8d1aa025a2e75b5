// Regular expressions of checks. They have Go's syntax and take linear time, and `^` and `$` match at each line.
import { goRegex } from '../cel/regex.ts';
import type { FieldReader } from '../node/images/field-reader.ts';

export function readPattern(reader: FieldReader, field: string): string | undefined {
  const pattern = reader.text(field);
  const compiled = pattern === undefined ? undefined : goRegex(pattern);
  if (typeof compiled === 'string') reader.addProblem(field, compiled);
  return pattern;
}

export function isMatch(pattern: string, text: string): boolean {
  const compiled = goRegex(`(?m)${pattern}`);
  return typeof compiled !== 'string' && compiled.matcher(text).find();
}
