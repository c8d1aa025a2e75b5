// Generates ConfigMaps and Secrets from literals and files, and merges generated objects into those of the bases.
import { base64OfLatin } from '../../../base/text/base64.ts';
import { fromByteArray } from '../../../base/text/byte-text.ts';
import { encodingProblem } from '../../../base/text/file-text.ts';
import { utf8ByteText, utf8Text } from '../../../base/text/utf8.ts';
import { cut } from '../write/flag-values.ts';
import { during, fail } from './failure.ts';
import { placed, spotOf } from './reading/decode.ts';
import { allowedPath, asUtf8Only, type Folder, missingFile, readFile } from './reading/folder.ts';
import type { DataGenerator, Kustomization } from './reading/kustomization-types.ts';
import { createResource, type Id, idOf, idText, type Resource, type Resources } from './resources.ts';
import { entriesAt, mapIn, mapping, type Node, nodeAt, scalar, type Spot, textAt } from './tree/nodes.ts';

type Kind = 'ConfigMap' | 'Secret';

interface Entry {
  readonly key: string;
  /** One character for each byte. */
  readonly bytes: string;
  readonly spot: Spot;
}

/** The object without its data. */
export function emptyGenerated(
  kind: Kind,
  generator: DataGenerator,
  shared: Kustomization['generatorOptions'],
): Resource {
  const spot = spotOf(generator, 'name');
  const text = (key: 'name' | 'namespace' | 'type'): Node => scalar(generator[key] || 'Opaque', spotOf(generator, key));
  const metadata = mapping(spot, [['name', generator.name ? text('name') : scalar('', spot)]]);
  if (generator.namespace) metadata.fields.set('namespace', text('namespace'));
  const node = mapping(spot, [
    ['apiVersion', scalar('v1', spot)],
    ['kind', scalar(kind, spot)],
    ['metadata', metadata],
  ]);
  if (kind === 'Secret') node.fields.set('type', text('type')).set('data', mapping(spot));
  const all = [shared, generator.options].filter((options) => options !== undefined);
  for (const options of all) {
    for (const field of ['labels', 'annotations'] as const)
      for (const [key, value] of Object.entries(options[field] ?? {}))
        mapIn(metadata, field, spotOf(options, field)).fields.set(
          key,
          scalar(value, spotOf(options[field] ?? {}, key)),
        );
    if (options.immutable === true) node.fields.set('immutable', scalar('true', spotOf(options, 'immutable'), 'bool'));
  }
  return { ...createResource(node, spot.source.path), isHashed: !all.some((options) => options.disableNameSuffixHash) };
}

export function addData(folder: Folder, resource: Resource, generator: DataGenerator): void {
  const { kind, name } = idOf(resource);
  if (name === '') fail('a configmap must have a name');
  const keys = new Set<string>();
  for (const { key, bytes, spot } of during(
    undefined,
    () => entriesOf(folder, kind, generator),
    (message) => `loading KV pairs: ${message}`,
  )) {
    if (keys.has(key)) fail(`configmap ${name} illegally repeats the key \`${key}\``, spot);
    keys.add(key);
    const isText = kind === 'ConfigMap' && isUtf8(bytes);
    const field = isText || kind === 'Secret' ? 'data' : 'binaryData';
    mapIn(resource.node, field, resource.node.spot).fields.set(
      key,
      scalar(isText ? utf8Text(bytes) : wrappedBase64(bytes), spot),
    );
  }
}

function isUtf8(bytes: string): boolean {
  return utf8ByteText(utf8Text(bytes)) === bytes;
}

/** kustomize breaks a long value into lines, and these count for the hash. */
function wrappedBase64(bytes: string): string {
  const text = base64OfLatin(bytes);
  return text.length < 70 ? text : text.replaceAll(/.{1,70}/g, '$&\n');
}

function entriesOf(folder: Folder, kind: string, generator: DataGenerator): readonly Entry[] {
  const envs = [
    ...placed(generator.envs),
    ...(generator.env ? [[generator.env, spotOf(generator, 'env')] as const] : []),
  ];
  const each = (
    sources: readonly (readonly [string, Spot])[],
    what: string,
    read: (text: string, spot: Spot) => readonly Entry[],
  ): readonly Entry[] => {
    const listed = (): string =>
      kind === 'Secret' && what === 'literal sources' ? '…' : sources.map(([text]) => text).join(' ');
    return sources.flatMap(([text, spot]) =>
      during(
        spot,
        () => read(text, spot),
        (message) => `${what} [${listed()}]: ${message}`,
      ),
    );
  };
  return [
    ...each(envs, 'env source files:', (path, spot) => linesOf(folder, path, spot)),
    ...each(placed(generator.literals), 'literal sources', (literal, spot) => {
      const [key, value] = cut(literal, '=');
      if (key === '' || value === undefined)
        fail(`invalid literal source ${kind === 'Secret' ? '…' : literal}, expected key=value`);
      return [{ key, bytes: utf8ByteText(value.replace(/^(["'])(.*)\1$/s, '$2')), spot }];
    }),
    ...each(placed(generator.files), 'file sources:', (source, spot) => [fileEntry(folder, source, spot)]),
  ];
}

function linesOf(folder: Folder, path: string, through: Spot): readonly Entry[] {
  const source = asUtf8Only(folder, readFile(folder, path, through));
  const invalid = encodingProblem(source.text);
  // Simplified: kustomize also prints the line, which may be a secret.
  if (invalid !== undefined) fail(`a line has invalid utf8 bytes: ${path}: ${invalid.message}`);
  return [...source.text.matchAll(/[^\s][^\n]*/g)].flatMap(({ 0: line, index: start }) => {
    const [key, value = ''] = cut(line.replace(/\r$/, ''), '=');
    const spot = {
      source,
      start,
      valueStart: Math.min(start + key.length + 1, start + line.length - 1),
      end: start + line.length,
    };
    return key === '' || key.startsWith('#') ? [] : [{ key, bytes: utf8ByteText(value), spot }];
  });
}

function fileEntry(folder: Folder, source: string, spot: Spot): Entry {
  const [first, second] = cut(source, '=');
  if (second?.includes('=')) fail(`source "${source}" key name or file path contains '='`);
  if (second !== undefined && first === '') fail(`missing key name for file path "${second}" in source "${source}"`);
  if (second === '') fail(`missing file path for key name "${first}" in source "${source}"`);
  const path = allowedPath(folder, second ?? first);
  const content = folder.ctx.files.bytes(path) ?? missingFile(folder, path);
  folder.ctx.countRead(content.length);
  const bytes = fromByteArray(content);
  return { key: second === undefined ? path.slice(path.lastIndexOf('/') + 1) : first, bytes, spot };
}

function goText({ group, version, kind, name, namespace }: Id): string {
  const type = `resid.Gvk{Group:"${group}", Version:"${version}", Kind:"${kind}", isClusterScoped:false}`;
  return `resid.ResId{Gvk:${type}, Name:"${name}", Namespace:"${namespace}"}`;
}

export function absorb(resources: Resources, generated: Resource, behavior: string | undefined): void {
  const id = idOf(generated);
  const [old, second] = resources.withId(id);
  const isChange = behavior === 'merge' || behavior === 'replace';
  if (second !== undefined) fail(`found multiple objects that could accept merge of ${idText(id)}`);
  if (old === undefined)
    return isChange ? fail(`id ${goText(id)} does not exist; cannot merge or replace`) : resources.add(generated);
  if (!isChange)
    fail(
      `id ${goText(id)} exists; can not use behavior: '${behavior === 'create' ? behavior : 'unspecified'}', behavior must be merge or replace`,
    );
  const { node } = generated;
  const metadata = mapIn(node, 'metadata', node.spot);
  const inherit = (owner: typeof node, key: string, earlier: Node | undefined): void => {
    const entries = [...entriesAt(earlier, key), ...entriesAt(owner, key)].map(
      ([name, value]) => [name, scalar(textAt(value), value.spot)] as const,
    );
    if (entries.length === 0) owner.fields.delete(key);
    else owner.fields.set(key, mapping(node.spot, entries));
  };
  for (const key of ['labels', 'annotations']) inherit(metadata, key, nodeAt(old.node, 'metadata'));
  if (behavior === 'merge') for (const key of ['data', 'binaryData']) inherit(node, key, old.node);
  metadata.fields.delete('namespace');
  for (const [key, value] of entriesAt(old.node, 'metadata'))
    if (key === 'name' || key === 'namespace') metadata.fields.set(key, value);
  old.node = node;
  old.isHashed = old.isHashed === true && generated.isHashed === true;
  old.isUnsure = generated.isUnsure === true || (behavior === 'merge' && old.isUnsure === true);
  if (behavior === 'replace' && generated.provenance !== undefined) old.provenance = generated.provenance;
}
