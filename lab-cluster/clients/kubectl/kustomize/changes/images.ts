// Changes the names, tags and digests of images. It finds the image fields once, however many entries there are.
import { spotOf } from '../reading/decode.ts';
import type { FieldSpec, ImageChange } from '../reading/kustomization-types.ts';
import { idOf, type Resources } from '../resources.ts';
import { itemsAt, type Node, nodeAt, type Scalar } from '../tree/nodes.ts';
import { visitFields, wrongForm } from './field-specs.ts';
import { compiled, isLiteral } from './selectors.ts';

const VERSION = '(:[a-zA-Z0-9_.{}-]*)?(@sha256:[a-zA-Z0-9_.{}-]*)?';
const ONLY_VERSION = new RegExp(`^${VERSION}$`);

export function changeImages(resources: Resources, changes: readonly ImageChange[], specs: readonly FieldSpec[]): void {
  if (changes.length === 0) return;
  // kustomize changes all containers, and then the specified fields. So most images get a `tagSuffix` twice.
  const passes = new Map<Scalar, number>();
  const byName = new Map<string, Set<Scalar>>();
  const file = (image: Scalar): unknown => {
    const { name } = partsOf(image.text);
    return byName.get(name)?.add(image) ?? byName.set(name, new Set([image]));
  };
  const note = (image: Node): void => {
    if (image.form !== 'scalar') wrongForm('scalar', image);
    passes.set(image, (passes.get(image) ?? 0) + 1);
    file(image);
  };
  for (const resource of resources.all) {
    if (idOf(resource).kind === 'CustomResourceDefinition') continue;
    visitContainers(resource.node, note);
    visitFields(resource, specs, note);
  }
  for (const change of changes) {
    const { name = '' } = change;
    // Simplified: in a name without other special characters, a dot matches only a dot.
    const expression = isLiteral(name.replaceAll('.', '')) ? undefined : compiled(`^${name}${VERSION}$`);
    const isMeant = (text: string): boolean =>
      expression?.matcher(text).find() ?? (text.startsWith(name) && ONLY_VERSION.test(text.slice(name.length)));
    const spot = spotOf(
      change,
      (['newTag', 'digest', 'newName', 'tagSuffix'] as const).find((key) => change[key]),
    );
    for (const image of Array.from(expression === undefined ? (byName.get(partsOf(name).name) ?? []) : passes.keys()))
      for (let pass = passes.get(image) ?? 0; pass > 0 && isMeant(image.text); pass--) {
        const text = changed(image.text, change);
        file(Object.assign(image, { text, type: 'str', spot }));
      }
  }
}

function visitContainers(node: Node, visit: (image: Node) => void): void {
  if (node.form === 'list') for (const item of node.items) visitContainers(item, visit);
  if (node.form !== 'map') return;
  for (const [key, inner] of node.fields) {
    visitContainers(inner, visit);
    if (key !== 'containers' && key !== 'initContainers') continue;
    for (const container of itemsAt(inner)) {
      const image = nodeAt(container, 'image');
      if (image !== undefined) visit(image);
    }
  }
}

export function partsOf(image: string): { readonly name: string; readonly tag: string; readonly digest: string } {
  const slash = Math.max(0, image.indexOf('/'));
  const at = image.includes('@', slash) ? image.indexOf('@', slash) : image.length;
  const colon = image.slice(0, at).includes(':', slash) ? image.indexOf(':', slash) : at;
  return { name: image.slice(0, colon), tag: image.slice(colon + 1, at), digest: image.slice(at + 1) };
}

function changed(image: string, { newName, newTag = '', digest = '', tagSuffix = '' }: ImageChange): string {
  const old = partsOf(image);
  const version =
    newTag || digest ? { tag: newTag, digest } : tagSuffix ? { tag: old.tag + tagSuffix, digest: '' } : old;
  return `${newName || old.name}${version.tag && `:${version.tag}`}${version.digest && `@${version.digest}`}`;
}
