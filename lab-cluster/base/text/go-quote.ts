// Quotes a text as Go programs do in their messages.

/** Models Go's `%q` for the characters that occur in practice. */
export function goQuote(text: string): string {
  // The first alternative skips escaped backslashes of the text itself, so that they do not start an escape sequence.
  return JSON.stringify(text).replace(/\\\\|\\u00([0-9a-f]{2})/g, (all, code?: string) =>
    code === undefined ? all : code === '07' ? '\\a' : code === '0b' ? '\\v' : `\\x${code}`,
  );
}
