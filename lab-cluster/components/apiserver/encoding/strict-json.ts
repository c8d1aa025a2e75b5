// Finds unknown and repeated fields in a JSON text, in the order of the text. `JSON.parse` cannot help: it drops all
// but the last value of a repeated key, and the unknown fields inside. Models sigs.k8s.io/json UnmarshalStrict.
import type { Kind } from '../../../api/kind.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import { structOfKind, type ValueSchema } from '../../../api/shared/schema/schema-types.ts';
import { endOfString } from './json-keys.ts';

/** `text` must be valid JSON of limited depth. Fields inside an unknown field are not reported. */
export function strictProblems(
  kind: Pick<Kind, 'apiVersion' | 'kind'>,
  text: string,
  release: Release,
): readonly string[] {
  const struct = structOfKind(kind, release);
  const reader: Reader = { text, at: 0, problems: new Set() };
  readValue(reader, struct === undefined ? undefined : { form: 'struct', struct, goType: '' }, '');
  return [...reader.problems];
}

interface Reader {
  readonly text: string;
  at: number;
  readonly problems: Set<string>;
}

const DELIMITER = /[,\]}\s]/g;

/** Moves past a value. Without a schema, nothing in it is checked. */
function readValue(reader: Reader, schema: ValueSchema | undefined, path: string): void {
  const { text } = reader;
  skipSpace(reader);
  const first = text[reader.at];
  if (first === '{') readFields(reader, schema, path);
  else if (first === '[') readItems(reader, schema?.form === 'list' ? schema.item : undefined, path);
  else if (first === '"') reader.at = endOfString(text, reader.at);
  else {
    DELIMITER.lastIndex = reader.at;
    reader.at = DELIMITER.exec(text)?.index ?? text.length;
  }
}

function readFields(reader: Reader, schema: ValueSchema | undefined, path: string): void {
  const seen = new Set<string>();
  while (nextPart(reader, '}')) {
    const end = endOfString(reader.text, reader.at);
    const key: string = JSON.parse(reader.text.slice(reader.at, end));
    reader.at = end;
    nextPart(reader, ':');
    const place = path === '' ? key : `${path}.${key}`;
    const inner =
      schema?.form === 'struct' ? schema.struct.fields[key]?.value : schema?.form === 'map' ? schema.item : undefined;
    if (schema?.form === 'struct' && inner === undefined) reader.problems.add(`unknown field ${JSON.stringify(place)}`);
    else if (inner !== undefined && seen.has(key)) reader.problems.add(`duplicate field ${JSON.stringify(place)}`);
    seen.add(key);
    readValue(reader, inner, place);
  }
}

function readItems(reader: Reader, item: ValueSchema | undefined, path: string): void {
  for (let index = 0; nextPart(reader, ']'); index++) readValue(reader, item, `${path}[${index}]`);
}

/**
 * Moves past the bracket, comma or colon before the next part. Returns false if there is no next part, and moves past
 * `end`.
 */
function nextPart(reader: Reader, end: string): boolean {
  skipSpace(reader);
  const isEnd = reader.text[reader.at++] === end;
  if (isEnd) return false;
  skipSpace(reader);
  if (reader.text[reader.at] !== end) return true;
  reader.at++;
  return false;
}

function skipSpace(reader: Reader): void {
  while (reader.text.charCodeAt(reader.at) <= 32) reader.at++;
}
