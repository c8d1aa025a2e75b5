// Finds the small edits of a YAML text that a mutation sweep tries: one for each value, and one that drops each
// optional list.
import { isMap, isNode, isScalar, isSeq, parseAllDocuments } from 'yaml';

export interface Edit {
  readonly name: string;
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

/** The API server rejects a change of these, or it makes another object. */
const FIXED =
  /(?:^|\.)(?:apiVersion|apiGroup|kind|op|fieldPath|metadata\.name(?:space)?|selector\.matchLabels|template\.metadata\.labels\.app)$/;
const OPTIONAL_LISTS = new Set(['ports', 'from', 'to', 'volumeMounts', 'tolerations', 'items', 'matches', 'tls']);

/** `taskText`: the name of a container or volume is free, unless the task gives it. */
export function fieldEdits(yaml: string, taskText: string): readonly Edit[] {
  const edits: Edit[] = [];
  /** `start`: where the field or item begins. */
  const visit = (node: unknown, path: readonly string[], start: number): void => {
    if (!isNode(node) || !node.range || FIXED.test(path.join('.'))) return;
    const [from, to] = node.range;
    const name = path.slice(-2).join('.') || 'line';
    const end = yaml[to - 1] === '\n' ? to - 1 : to + (/^ *,/.exec(yaml.slice(to))?.[0].length ?? 0);
    const drop = { name: `drop ${name}`, start, end, text: '' };
    if (isScalar(node)) {
      const value = node.source ?? '';
      const isFree =
        /^(?:volumes|volumeMounts)\.name$/.test(name) || (path.at(-1) === 'name' && !taskText.includes(`\`${value}\``));
      if (node.value === null || isFree) return;
      const other = otherValue(value);
      if (other === undefined) edits.push(drop);
      else
        edits.push({
          name: `change ${name}`,
          start: from,
          end: to,
          text: yaml.slice(from, to).replace(value, () => other),
        });
    } else if (isMap(node)) {
      for (const { key, value } of node.items)
        if (isScalar(key)) visit(value, [...path, String(key.value)], key.range?.[0] ?? from);
    } else if (isSeq(node)) {
      if (OPTIONAL_LISTS.has(path.at(-1) ?? '')) edits.push(drop);
      // The other words of a command name its program.
      for (const item of path.at(-1) === 'command' ? node.items.slice(-1) : node.items)
        if (isNode(item)) visit(item, path, yaml.slice(0, item.range?.[0]).replace(/- +$/, '').length);
    }
  };
  for (const { contents, errors } of parseAllDocuments(yaml))
    if (errors.length === 0 && !isScalar(contents)) visit(contents, [], 0);
  return edits;
}

/** A valid value near this one. Undefined for switches and constants such as `Retain`, which are dropped instead. */
export function otherValue(value: string): string | undefined {
  if (/^(?:true|false|[A-Z][a-z]\w*|TCP|UDP|ALL|)$|\n/.test(value)) return undefined;
  if (/^[\w/.-]+(?:,[\w/.-]+)+$/.test(value)) return value.replace(/,[^,]+$/, '');
  const number = /(?<![a-zA-Z\d])\d+(?=(?:[mshd%]|[KMG]i?)?(?![a-zA-Z])\D*$)/;
  if (!number.test(value)) return `${value}x`;
  return value.replace(number, (digits) => String(Number(digits) > 1 ? Number(digits) - 1 : Number(digits) + 1));
}
