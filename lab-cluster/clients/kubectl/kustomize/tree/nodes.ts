// The YAML tree on which kustomize works. Each node knows where it was written, and a scalar keeps its text as written.
import { resolvePlain } from '../../../../api/shared/yaml/yaml-resolve.ts';
import type { Origin } from '../../../rendering/rendering.ts';
import { isMap } from '../../values.ts';

/** A text that was read: a file, a patch within a file, or the output of a chart. */
export interface Source {
  readonly path: string;
  readonly text: string;
  /** The entry that names this text. */
  readonly through?: Spot | undefined;
  /** The scalar whose value is this text. */
  readonly within?: Spot | undefined;
  /** Knows the origins in a text that a chart has rendered. */
  readonly originOf?: (start: number, end: number) => Origin;
}

/** A field from its key to the end of its scalar. For a map or a list it is only the key, or else the first scalar. */
export interface Spot {
  readonly source: Source;
  readonly start: number;
  readonly valueStart: number;
  readonly end: number;
  /** The field from which a replacement or a variable took the value. */
  readonly copied?: { readonly key: string; readonly spot: Spot };
}

/** The text decides the type of an `untyped` scalar. */
export type ScalarType = 'str' | 'int' | 'float' | 'bool' | 'null' | 'timestamp' | 'untyped';

export interface Scalar {
  readonly form: 'scalar';
  text: string;
  type: ScalarType;
  spot: Spot;
}

export interface Mapping {
  readonly form: 'map';
  fields: Map<string, Node>;
  spot: Spot;
}

export interface Sequence {
  readonly form: 'list';
  items: Node[];
  spot: Spot;
}

export type Node = Scalar | Mapping | Sequence;

export function scalar(text: string, spot: Spot, type: ScalarType = 'str'): Scalar {
  return { form: 'scalar', text, type, spot };
}

export function mapping(spot: Spot, fields: Iterable<readonly [string, Node]> = []): Mapping {
  return { form: 'map', fields: new Map(fields), spot };
}

export function isNull(node: Node | undefined): boolean {
  return node === undefined || (node.form === 'scalar' && node.type === 'null');
}

export function nodeAt(node: Node | undefined, ...keys: readonly string[]): Node | undefined {
  let current = node;
  for (const key of keys) current = current?.form === 'map' ? current.fields.get(key) : undefined;
  return current;
}

/** Empty unless a scalar other than null is there. */
export function textAt(node: Node | undefined, ...keys: readonly string[]): string {
  const found = nodeAt(node, ...keys);
  return found?.form === 'scalar' && found.type !== 'null' ? found.text : '';
}

/** Creates the map if the field has none. */
export function mapIn(parent: Mapping, key: string, spot: Spot): Mapping {
  const found = parent.fields.get(key);
  if (found?.form === 'map') return found;
  const created = mapping(spot);
  parent.fields.set(key, created);
  return created;
}

export function entriesAt(node: Node | undefined, ...keys: readonly string[]): readonly (readonly [string, Node])[] {
  const found = nodeAt(node, ...keys);
  return found?.form === 'map' ? [...found.fields] : [];
}

export function itemsAt(node: Node | undefined, ...keys: readonly string[]): readonly Node[] {
  const found = nodeAt(node, ...keys);
  return found?.form === 'list' ? found.items : [];
}

/** With `spot`, the whole copy counts as written there. */
export function copyOf<T extends Node>(node: T, spot?: Spot): T {
  if (node.form === 'scalar') return { ...node, spot: spot ?? node.spot };
  if (node.form === 'list')
    return { ...node, items: node.items.map((item) => copyOf(item, spot)), spot: spot ?? node.spot };
  const fields = new Map<string, Node>();
  for (const [key, value] of node.fields) fields.set(key, copyOf(value, spot));
  return { ...node, fields, spot: spot ?? node.spot };
}

/** About the number of characters of its YAML. */
export function sizeOf(node: Node): number {
  if (node.form === 'scalar') return 8 + node.text.length;
  let size = 8;
  for (const inner of node.form === 'list' ? node.items : node.fields.values()) size += sizeOf(inner);
  return size;
}

const TIMESTAMP =
  /^(\d{4})-(\d\d?)-(\d\d?)(?:[Tt](\d\d:\d\d:\d\d)(\.\d+)?(Z|[-+]\d\d:\d\d)| (\d\d:\d\d:\d\d)(\.\d+)?)?$/;

/** Unlike kubectl, kustomize reads resources as YAML 1.2: `yes` and `on` are texts, and a date is a time. */
export function typeOfPlain(text: string, version: '1.1' | '1.2' = '1.2'): ScalarType {
  const value = resolvePlain(text);
  if (value === null) return 'null';
  if (typeof value === 'boolean') return version === '1.1' || /^(?:true|false)$/i.test(text) ? 'bool' : 'str';
  if (typeof value === 'number') return /^[-+]?(?:0x[\da-f_]+|0[ob][\d_]+|[\d_]+)$/i.test(text) ? 'int' : 'float';
  return version === '1.2' && text.charAt(4) === '-' && TIMESTAMP.test(text) ? 'timestamp' : 'str';
}

export function valueOf(node: Node): unknown {
  if (node.form === 'list') return node.items.map(valueOf);
  if (node.form === 'map') return Object.fromEntries(Array.from(node.fields, ([key, value]) => [key, valueOf(value)]));
  const type = node.type === 'untyped' ? typeOfPlain(node.text) : node.type;
  if (type === 'str') return node.text;
  if (type === 'timestamp') return timeText(node.text);
  const value = resolvePlain(node.text);
  const isExact =
    typeof value !== 'number' || type !== 'int' || Number.isSafeInteger(value) || !/^-?[1-9]\d{0,18}$/.test(node.text);
  return isExact ? value : BigInt(node.text);
}

function timeText(text: string): string {
  const [, year, month = '', day = '', time, fraction, zone = 'Z', spacedTime, spacedFraction] =
    TIMESTAMP.exec(text) ?? [];
  if (year === undefined) return text;
  const digits = (fraction ?? spacedFraction ?? '').replace(/\.?0*$/, '');
  return `${year}-${month.padStart(2, '0')}-${day.padStart(2, '0')}T${time ?? spacedTime ?? '00:00:00'}${digits}${zone}`;
}

export function nodeOf(value: unknown, spot: Spot): Node {
  if (Array.isArray(value)) return { form: 'list', items: value.map((item) => nodeOf(item, spot)), spot };
  if (isMap(value)) {
    const entries = Object.entries(value).filter(([, inner]) => inner !== undefined);
    return mapping(
      spot,
      entries.map(([key, inner]) => [key, nodeOf(inner, spot)] as const),
    );
  }
  return typeof value === 'string' ? scalar(value, spot) : scalar(String(value), spot, typeOfPlain(String(value)));
}

/** The first line of a text. */
export function startOf(source: Source): Spot {
  const end = source.text.search(/\r?\n|$/);
  return { source, start: 0, valueStart: 0, end };
}
