// Regular expressions with Go's syntax and engine (RE2). The time for a match grows only linearly with the text, so no
// pattern can block the server.
import { RE2JS, RE2JSException } from 're2js';

const LIMIT = 500;
const compiled = new Map<string, RE2JS | string>();

/** Returns the compiled pattern, or Go's error message: "error parsing regexp: missing closing ]: `[a`". */
export function goRegex(pattern: string): RE2JS | string {
  let found = compiled.get(pattern);
  if (found === undefined) {
    if (compiled.size >= LIMIT) compiled.clear();
    compiled.set(pattern, (found = compile(pattern)));
  }
  return found;
}

function compile(pattern: string): RE2JS | string {
  try {
    return RE2JS.compile(pattern);
  } catch (error) {
    if (error instanceof RE2JSException) return error.message;
    throw error;
  }
}

/** Returns at most `limit` matches from left to right, without overlaps. */
export function matchesIn(regex: RE2JS, text: string, limit: number): readonly string[] {
  const found: string[] = [];
  const matcher = regex.matcher(text);
  while (found.length < limit && matcher.find()) found.push(matcher.group() ?? '');
  return found;
}
