// The CEL functions that operators have besides the standard ones, and the objects behind the variables `cluster` and
// `pod`.
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import type { LabelSelector } from '../../api/shared/selectors/label-selector.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import { encodeBase64, isBase64, latinOfBase64 } from '../../base/text/base64.ts';
import { hexOf } from '../../base/text/byte-text.ts';
import { sha256 } from '../../base/text/digest.ts';
import { utf8Text } from '../../base/text/utf8.ts';
import { readYaml } from '../../api/shared/yaml/yaml-reader.ts';
import { overload, type Overload } from '../../api/cel/overload.ts';
import { CelError, CelObject, fromJson, type Value } from '../../api/cel/values.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { certificateFunctions } from './certificate-functions.ts';
import { coversObject, type JsonMap, merged, sortedJson, toJson } from './json-values.ts';

/** What expressions can read of the cluster. `namespace` is empty for all namespaces, and for kinds without one. */
export interface ClusterReads {
  get(apiVersion: string, kind: string, namespace: string, name: string): unknown;
  list(apiVersion: string, kind: string, namespace: string): unknown;
  isNamespaced(apiVersion: string, kind: string): unknown;
}

/** What expressions can read of their container. */
export interface PodFacts {
  readonly name: string;
  readonly namespace: string;
  readonly argv: readonly string[];
  readonly rng: Rng;
  variable(name: string): string;
  /** Returns the objects of a kustomization as YAML, or throws an Error that says why not. */
  kustomize(files: Readonly<Record<string, string>>, folder: string): string;
}

/** A CEL value whose methods are functions of this file. */
export class Handle<T> extends CelObject {
  readonly typeName: string;
  readonly target: T;

  constructor(typeName: 'Cluster' | 'Pod', target: T) {
    super();
    this.typeName = typeName;
    this.target = target;
  }

  equals(other: CelObject): boolean {
    return other === this;
  }
}

type Cluster = Handle<ClusterReads>;
type Pod = Handle<PodFacts>;

const MAX_LENGTH = 4_096;
const BAD_LENGTH = new CelError(`the length must be from 0 to ${MAX_LENGTH}`);
const read = (result: unknown): Value => (result instanceof CelError ? result : fromJson(result));

export function operatorFunctions(): readonly Overload[] {
  return [
    overload(
      '(Cluster).get(string, string, string, string): dyn',
      ({ target }: Cluster, ...names: [string, string, string, string]) => read(target.get(...names)),
    ),
    overload(
      '(Cluster).list(string, string, string): list<dyn>',
      ({ target }: Cluster, ...names: [string, string, string]) => read(target.list(...names)),
    ),
    overload('(Cluster).isNamespaced(string, string): bool', ({ target }: Cluster, ...names: [string, string]) =>
      read(target.isNamespaced(...names)),
    ),
    overload('(Pod).getName(): string', ({ target }: Pod) => target.name),
    overload('(Pod).getNamespace(): string', ({ target }: Pod) => target.namespace),
    overload('(Pod).env(string): string', ({ target }: Pod, name: string) => target.variable(name)),
    overload(
      '(Pod).option(string, string): string',
      ({ target }: Pod, name: string, fallback: string) => optionOf(target.argv, name) ?? fallback,
    ),
    overload('(Pod).random(int): string', ({ target }: Pod, length: bigint) =>
      length < 0n || length > MAX_LENGTH ? BAD_LENGTH : target.rng.suffix(Number(length)),
    ),
    overload(
      '(Pod).readManifests(dyn, string, bool): dyn',
      ({ target }: Pod, files: Value, folder: string, isRecursive: boolean) =>
        fromJson(manifestsIn(target, toJson(files), folder, isRecursive)),
    ),
    overload('base64(string): string', (text: string) => encodeBase64(text)),
    overload('fromBase64(string): string', (text: string) =>
      isBase64(text) ? utf8Text(latinOfBase64(text)) : new CelError('not base64'),
    ),
    overload('hash(dyn): string', (value: Value) => hexOf(sha256(sortedJson(toJson(value))))),
    overload('range(int): list<int>', (length: bigint) =>
      length < 0n || length > MAX_LENGTH
        ? BAD_LENGTH
        : Array.from({ length: Number(length) }, (_, index) => BigInt(index)),
    ),
    overload('toJson(dyn): string', (value: Value) => sortedJson(toJson(value))),
    overload('merge(dyn, dyn): dyn', (base: Value, change: Value) => fromJson(merged(toJson(base), toJson(change)))),
    overload('covers(dyn, dyn): bool', (stored: Value, wanted: Value) => coversObject(toJson(stored), toJson(wanted))),
    overload('selects(dyn, dyn): bool', (selector: Value, labels: Value) =>
      matchesSelector(
        (toJson(selector) ?? undefined) as LabelSelector | undefined,
        toJson(labels) as Record<string, string>,
      ),
    ),
    ...certificateFunctions(),
  ];
}

/** `--name=value` or `--name value`. */
function optionOf(argv: readonly string[], name: string): string | undefined {
  const at = argv.findLastIndex((word) => word === `--${name}` || word.startsWith(`--${name}=`));
  return at < 0 ? undefined : argv[at] === `--${name}` ? argv[at + 1] : argv[at]?.slice(name.length + 3);
}

const KUSTOMIZATIONS = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const DOCUMENT_END = /^---[ \t]*(?:#.*)?\r?$/m;

/** The objects in a folder of `files`, a map from paths to texts. `error` is empty if all could be read. */
function manifestsIn(pod: PodFacts, given: unknown, folder: string, isRecursive: boolean): JsonMap {
  const files = Object.entries(isPlainObject(given) ? given : {}).map(([path, text]) => [path, String(text)] as const);
  const prefix = folder === '' ? '' : `${folder}/`;
  const isKustomized = files.some(([path]) => KUSTOMIZATIONS.some((name) => path === `${prefix}${name}`));
  const isRead = (path: string): boolean =>
    path.startsWith(prefix) && /\.(?:ya?ml|json)$/.test(path) && (isRecursive || !path.includes('/', prefix.length));
  try {
    const texts = isKustomized
      ? [[folder, pod.kustomize(Object.fromEntries(files), folder)] as const]
      : files.filter(([path]) => isRead(path));
    return {
      objects: texts.flatMap(([path, text]) => text.split(DOCUMENT_END).flatMap((part) => objectsIn(path, part))),
      isKustomized,
      error: '',
    };
  } catch (error) {
    return { objects: [], isKustomized, error: error instanceof Error ? error.message : String(error) };
  }
}

/** Documents without apiVersion, kind and metadata are other files of the folder, such as values. */
function objectsIn(path: string, document: string): readonly unknown[] {
  const parsed = readYaml(document);
  if (!parsed.ok) throw new Error(`${path}: yaml: ${parsed.problem}`);
  const { value } = parsed;
  const items: readonly unknown[] =
    isPlainObject(value) && value['kind'] === 'List' && Array.isArray(value['items']) ? value['items'] : [value];
  return items.filter((item) => {
    if (!isPlainObject(item) || ['apiVersion', 'kind', 'metadata'].every((field) => item[field] === undefined))
      return false;
    const { apiVersion, kind, metadata } = item;
    if (
      [apiVersion, kind, isPlainObject(metadata) ? metadata['name'] : undefined].every(
        (field) => typeof field === 'string',
      )
    )
      return true;
    throw new Error(`${path}: an object needs apiVersion, kind and metadata.name`);
  });
}
