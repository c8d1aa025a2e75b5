// The keys of sort: which part of a line is compared, and how.
import type { Bytes } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';

export interface SortKey {
  /** Fields and characters count from 1. 0: not given. */
  readonly fromField: number;
  readonly fromCharacter: number;
  readonly toField: number;
  readonly toCharacter: number;
  readonly flags: ReadonlySet<string>;
  readonly skipsBlanksAtEnd: boolean;
}

/** Reads `START[.OFS][OPTS][,END[.OFS][OPTS]]`. A key without options of its own has those of the command. */
export function parseKey(text: Bytes, defaults: ReadonlySet<string>): SortKey {
  const found = /^(\d+)(?:\.(\d+))?([a-zA-Z]*)(?:,(\d+)(?:\.(\d+))?([a-zA-Z]*))?$/.exec(text);
  const [, fromField = '0', fromCharacter = '0', ownFlags = '', toField = '0', toCharacter = '0', endFlags = ''] =
    found ?? [];
  if (Number(fromField) === 0) throw new ToolFailure('bad field specification');
  if (/[^nrgMVhbdfi]/.test(ownFlags + endFlags)) throw new ToolFailure('unknown key option');
  const own = new Set(ownFlags + endFlags.replaceAll('b', ''));
  return {
    fromField: Number(fromField),
    fromCharacter: Number(fromCharacter),
    toField: Number(toField),
    toCharacter: Number(toCharacter),
    flags: own.size > 0 || endFlags !== '' ? own : defaults,
    skipsBlanksAtEnd: endFlags.includes('b'),
  };
}

/** Returns a function that cuts the keys out of a line. */
export function createKeyReader(
  keys: readonly SortKey[],
  separator: string | undefined,
): (line: Bytes) => readonly Bytes[] {
  return (line) => keys.map((key) => normalize(cutKey(line, key, separator), key.flags));
}

function cutKey(line: Bytes, key: SortKey, separator: string | undefined): Bytes {
  if (key.fromField === 1 && key.toField + key.fromCharacter === 0 && !key.flags.has('b')) return line;
  let start = skipFields(line, key.fromField - 1, separator).end;
  let end = line.length;
  if (key.toField > 0) {
    const skipped = skipFields(line, key.toField, separator);
    end = skipped.end - (skipped.endsWithSeparator ? 1 : 0);
  }
  if (key.flags.has('b')) while (isBlank(line, start)) start += 1;
  if (key.skipsBlanksAtEnd) while (end > start && isBlank(line, end - 1)) end -= 1;
  // busybox counts this character from the start of the line, and not of the field.
  if (key.toCharacter > 0) end = key.toCharacter;
  if (key.fromCharacter > 0) start += key.fromCharacter - 1;
  return line.slice(start, Math.max(start, end));
}

/** Without a separator, a field begins with the blanks before it. */
function skipFields(
  line: Bytes,
  count: number,
  separator: string | undefined,
): { readonly end: number; readonly endsWithSeparator: boolean } {
  let at = 0;
  let endsWithSeparator = false;
  for (let field = 0; field < count; field++) {
    if (separator === undefined) {
      while (isBlank(line, at)) at += 1;
      while (at < line.length && !isBlank(line, at)) at += 1;
      continue;
    }
    const next = line.indexOf(separator, at);
    if (next !== -1) endsWithSeparator = true;
    else if (at < line.length) endsWithSeparator = false;
    at = next === -1 ? line.length : next + 1;
  }
  return { end: at, endsWithSeparator };
}

function isBlank(line: Bytes, at: number): boolean {
  const code = line.charCodeAt(at);
  return code === 32 || (code >= 9 && code <= 13);
}

function normalize(text: Bytes, flags: ReadonlySet<string>): Bytes {
  let normal = text;
  if (flags.has('d')) normal = normal.replace(/[^A-Za-z0-9\s]/g, '');
  if (flags.has('i')) normal = normal.replace(/[^ -~]/g, '');
  return flags.has('f') ? normal.replace(/[a-z]+/g, (letters) => letters.toUpperCase()) : normal;
}
