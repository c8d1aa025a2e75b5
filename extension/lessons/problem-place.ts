// Finds the place in a lesson.yaml that a problem names, such as `tasks[1].goals[0].has`. Pure.
import { isMap, isNode, isScalar, isSeq, parseDocument } from 'yaml';

/**
 * The offset of the field, or of the nearest field around it that exists. For a syntax error, the offset of that error.
 */
export function problemOffset(text: string, problem: string): number {
  const document = parseDocument(text);
  if (document.errors[0] !== undefined) return document.errors[0].pos[0];
  const field = /^(?:lesson\.yaml: )?([\w.[\]-]+)/.exec(problem)?.[1] ?? '';
  let node: unknown = document.contents;
  let offset = 0;
  for (const name of field.match(/[\w-]+/g) ?? []) {
    const pair = isMap(node) ? node.items.find(({ key }) => isScalar(key) && key.value === name) : undefined;
    node = isSeq(node) ? node.items[Number(name)] : pair?.value;
    const start = pair?.key ?? node;
    if (!isNode(start)) break;
    offset = start.range?.[0] ?? offset;
  }
  return offset;
}
