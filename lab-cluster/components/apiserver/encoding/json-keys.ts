// Finds repeated keys in the objects of a JSON text, in one pass over the text. Models sigs.k8s.io/json's strict
// errors.

/** Upstream reports no more than these. */
const MAX_PROBLEMS = 100;

const QUOTE = '"'.charCodeAt(0);
const BACKSLASH = '\\'.charCodeAt(0);

interface Level {
  /** Undefined for lists. */
  readonly keys: Set<string> | undefined;
  readonly path: string;
  index: number;
}

/** `text` must be valid JSON of limited depth. */
export function duplicateKeys(text: string): readonly string[] {
  const found = new Set<string>();
  const levels: Level[] = [];
  let path = '';
  for (let at = 0; at < text.length && found.size < MAX_PROBLEMS; at++) {
    const sign = text[at];
    const level = levels.at(-1);
    if (sign === '"') {
      const end = endOfString(text, at);
      if (level?.keys !== undefined && isKey(text, end))
        path = keyPath(level, JSON.parse(text.slice(at, end)) as string, found);
      at = end - 1;
    } else if (sign === '{' || sign === '[') {
      const innerPath = level === undefined || level.keys !== undefined ? path : `${level.path}[${level.index}]`;
      levels.push({ keys: sign === '{' ? new Set() : undefined, path: innerPath, index: 0 });
    } else if (sign === '}' || sign === ']') levels.pop();
    else if (sign === ',' && level !== undefined) level.index++;
  }
  return [...found].map((key) => `duplicate field ${JSON.stringify(key)}`);
}

function keyPath(level: Level, key: string, found: Set<string>): string {
  const path = level.path === '' ? key : `${level.path}.${key}`;
  if (level.keys?.has(key) === true) found.add(path);
  level.keys?.add(key);
  return path;
}

/** The position after the string that begins at `from`. */
export function endOfString(text: string, from: number): number {
  for (let at = from + 1; at < text.length; at++) {
    const sign = text.charCodeAt(at);
    if (sign === BACKSLASH) at++;
    else if (sign === QUOTE) return at + 1;
  }
  return text.length + 1;
}

/** The number of keys in a valid JSON text. Repeated keys count each time. */
export function keyCount(text: string): number {
  let count = 0;
  for (let at = text.indexOf('"'); at >= 0; at = text.indexOf('"', at)) {
    at = endOfString(text, at);
    if (isKey(text, at)) count++;
  }
  return count;
}

function isKey(text: string, from: number): boolean {
  let at = from;
  while (at < text.length && text.charCodeAt(at) <= 32) at++;
  return text[at] === ':';
}

/** Whether brackets are nested more than `limit` deep. Brackets in strings do not count. */
export function nestsDeeperThan(text: string, limit: number): boolean {
  let depth = 0;
  for (let at = 0; at < text.length; at++) {
    const sign = text[at];
    if (sign === '"') at = endOfString(text, at) - 1;
    else if (sign === '{' || sign === '[') {
      if (++depth > limit) return true;
    } else if (sign === '}' || sign === ']') depth--;
  }
  return false;
}
