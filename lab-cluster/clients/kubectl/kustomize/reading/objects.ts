// Reads the objects of a resource file or a patch, and replaces each List by its items.
import { fail } from '../failure.ts';
import { isNull, type Mapping, type Node, nodeAt, type Source, textAt } from '../tree/nodes.ts';
import { parseDocuments } from '../tree/parse.ts';

export function objectsIn(source: Source): readonly Mapping[] {
  return objectsAmong(parseDocuments(source, '1.2'));
}

function objectsAmong(documents: readonly Node[]): readonly Mapping[] {
  const objects: Mapping[] = [];
  // The items of Lists come after all other objects.
  const queue = [...documents];
  for (const node of queue) {
    if (isNull(node) || (node.form === 'map' && node.fields.size === 0)) continue;
    if (node.form !== 'map') fail('missing Resource metadata', node.spot);
    const items = checkedKind(node).endsWith('List') ? nodeAt(node, 'items') : undefined;
    if (items === undefined) objects.push(node);
    else if (items.form === 'list') for (const item of items.items) queue.push(item);
    else if (!isNull(items)) fail(`expected array in ${textAt(node, 'kind')}/items`, items.spot);
  }
  return objects;
}

export function checkedKind(node: Mapping): string {
  const [apiVersion, kind, name] = [textAt(node, 'apiVersion'), textAt(node, 'kind'), textAt(node, 'metadata', 'name')];
  const described = `{{${apiVersion} ${kind}} {{${name} ${textAt(node, 'metadata', 'namespace')}} map[] map[]}}`;
  if (!['apiVersion', 'kind', 'metadata'].some((key) => node.fields.has(key)))
    fail('missing Resource metadata', node.spot);
  if (kind === '') fail(`missing kind in object ${described}`, node.spot);
  if (name === '' && !kind.endsWith('List'))
    fail(`missing metadata.name in object ${described}`, (nodeAt(node, 'metadata') ?? node).spot);
  rejectEmptyItems(node, [], described);
  return kind;
}

function rejectEmptyItems(node: Node, path: string[], described: string): void {
  if (node.form === 'list')
    for (const item of node.items) {
      if (isNull(item)) fail(`empty item at ${path.join('/')} in object ${described}`, node.spot);
      rejectEmptyItems(item, path, described);
    }
  if (node.form === 'map')
    for (const [key, inner] of node.fields) {
      if (inner.form === 'scalar') continue;
      path.push(key);
      rejectEmptyItems(inner, path, described);
      path.pop();
    }
}
