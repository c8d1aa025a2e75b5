// Reduces the fields of a recorded goal to those that the teacher set, without the defaults of kubectl and the API
// server.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';

export interface Typed {
  /** The bodies of the teacher's requests for the object. */
  readonly bodies: readonly unknown[];
  readonly script: string;
  /** The texts of the files that the script may read. */
  readonly files: readonly string[];
  /** The object's name. kubectl also makes labels of it. */
  readonly name: string;
}

export function typedFields(fields: unknown, { bodies, script, files, name }: Typed): unknown {
  const sent = wordsOf(JSON.stringify(bodies));
  // `kubectl run` makes a label of its own name.
  const [inScript, inFiles] = [wordsOf(script.replaceAll(/\b(?:kubectl|k) run\b/g, '')), wordsOf(files.join('\n'))];
  const isTyped = (key: string, value: unknown): boolean =>
    inScript.has(key) || inFiles.has(key) || (key !== 'name' && value !== name && inScript.has(String(value)));
  const ofRequests = kept(fields, '', (key) => sent.has(key));
  // A command such as `kubectl cordon` names neither its field nor its value.
  return kept(ofRequests, '', isTyped) ?? ofRequests;
}

/** A label such as `example.com/tier` counts whole, and a path such as `/spec/replicas` in parts. */
function wordsOf(text: string): ReadonlySet<string> {
  const words = text.match(/\w[\w./-]*/g) ?? [];
  return new Set([...words, ...words.flatMap((word) => word.split('/'))]);
}

/** `null` stands for a removed field, which no default can cause. */
function kept(value: unknown, key: string, keeps: (key: string, value: unknown) => boolean): unknown {
  if (Array.isArray(value)) {
    const items = value.map((item) => kept(item, key, keeps)).filter((item) => item !== undefined);
    return items.length === 0 ? undefined : items;
  }
  if (!isPlainObject(value)) return value === null || keeps(key, value) ? value : undefined;
  const entries = Object.entries(value).map(([inner, each]) => [inner, kept(each, inner, keeps)] as const);
  const left = entries.filter(([, each]) => each !== undefined);
  return left.length === 0 ? undefined : Object.fromEntries(left);
}
