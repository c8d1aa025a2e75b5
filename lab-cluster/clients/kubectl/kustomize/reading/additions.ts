// Adds fields to the kustomization at the top of a build, as Flux and Argo CD do before they run kustomize.
import type { Place } from '../../../rendering/rendering.ts';
import { isMap, type JsonMap } from '../../values.ts';
import { type Mapping, mapping, type Node, nodeOf, type Spot, textAt } from '../tree/nodes.ts';

type Path = readonly (string | number)[];

export interface Additions {
  /** Lists are appended. Maps, and images of one name, are merged. Other fields replace those of the file. */
  readonly fields: JsonMap;
  /** The text of the file that has them. */
  readonly text: string;
  placeOf(path: Path): Place;
}

/** `written` is undefined for a folder without a kustomization. */
export function withAdditions(written: Node | undefined, { fields, text, placeOf }: Additions): Node {
  const placed = (value: unknown, path: Path): Node => {
    const { path: file, start, end } = placeOf(path);
    const spot: Spot = { source: { path: file, text }, start, valueStart: start, end };
    if (Array.isArray(value))
      return { form: 'list', spot, items: value.map((item, index) => placed(item, [...path, index])) };
    if (!isMap(value)) return nodeOf(value, spot);
    return mapping(
      spot,
      Object.entries(value).flatMap(([key, inner]) =>
        inner === undefined ? [] : [[key, placed(inner, [...path, key])] as const],
      ),
    );
  };
  const added = placed(fields, []) as Mapping;
  if (written?.form !== 'map') return written ?? added;
  for (const [key, node] of added.fields) {
    const before = written.fields.get(key);
    if (before?.form === 'list' && node.form === 'list')
      for (const item of node.items) {
        const same =
          key === 'images' ? before.items.find((each) => textAt(each, 'name') === textAt(item, 'name')) : undefined;
        if (same?.form === 'map' && item.form === 'map') mergeImage(same, item);
        else before.items.push(item);
      }
    else if (before?.form === 'map' && node.form === 'map') merge(before, node);
    else written.fields.set(key, node);
  }
  return written;
}

function mergeImage(image: Mapping, added: Mapping): void {
  const versions = ['newTag', 'digest'];
  if (versions.some((field) => added.fields.has(field))) for (const field of versions) image.fields.delete(field);
  merge(image, added);
}

function merge(map: Mapping, added: Mapping): void {
  for (const [key, node] of added.fields) map.fields.set(key, node);
}
