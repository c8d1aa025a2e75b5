// Rebuilds the former texts of a lesson or exam task from its field `earlier`, which lists only what differed.
import { type Document, isCollection, isMap, isScalar, isSeq, parseDocument } from 'yaml';

export interface EarlierText {
  /** In the built-in course: the last release that had it. */
  readonly name: string;
  readonly text: string;
}

const MAX_EARLIER = 20;
const SHAPE = `must be a map from at most ${MAX_EARLIER} names to the fields that differed, such as {spring: {"goals[0].points": 2}}`;

/**
 * The newest comes first, and each entry changes the one before it. So a new revision leaves the other entries as they
 * are.
 */
export function earlierTexts(text: string, problems: string[] = []): readonly EarlierText[] {
  const document = parseDocument(text, { stringKeys: true });
  const earlier = document.get('earlier');
  const texts: EarlierText[] = [];
  if (earlier === undefined) return texts;
  document.delete('earlier');
  try {
    if (!isMap(earlier) || earlier.items.length > MAX_EARLIER) throw new Error(SHAPE);
    for (const { key: name, value: changes } of earlier.items) {
      if (!isMap(changes)) throw new Error(SHAPE);
      for (const { key, value } of changes.items) change(document, String(key), value);
      texts.push({ name: String(name), text: document.toString({ lineWidth: 0 }) });
    }
  } catch (error) {
    problems.push(`earlier: ${(error as Error).message}`);
  }
  return texts;
}

/** `null` removes the field or the item. */
function change(document: Document, field: string, value: unknown): void {
  const path = field.match(/[^.[\]]+/g) ?? [];
  const [parent, last] = [document.getIn(path.slice(0, -1)), path.at(-1)];
  const isRemoved = value === null || (isScalar(value) && value.value === null);
  if (
    path[0] === 'earlier' ||
    !isCollection(parent) ||
    (isRemoved && !parent.has(last)) ||
    (isSeq(parent) && !(Number(last) <= parent.items.length))
  )
    throw new Error(`the file has no ${field}`);
  if (isRemoved) parent.delete(last);
  else parent.set(last, value);
}
