// Pairs the parts of an updated object with those of its old version. Errors in unchanged parts are ignored, which
// upstream calls ratcheting. Models CorrelatedObject of apiserver/pkg/cel/common.
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { isPlainObject } from '../../shared/object/plain-object.ts';
import { nodeOf, type SchemaNode } from './schema-node.ts';

export function correlate(schema: JSONSchemaProps, value: unknown, old: unknown): Correlation {
  return new Correlation(nodeOf(schema), value, old);
}

export class Correlation {
  readonly value: unknown;
  readonly old: unknown;
  readonly #node: SchemaNode;
  #children: Map<string | number, Correlation> | undefined;
  #oldItems: ReadonlyMap<string | undefined, unknown> | undefined;
  #isUnchanged: boolean | undefined;

  constructor(node: SchemaNode, value: unknown, old: unknown) {
    this.#node = node;
    this.value = value;
    this.old = old;
  }

  /** Undefined if one of the versions lacks the field, or the schema does. */
  key(name: string): Correlation | undefined {
    const { value, old } = this;
    if (!isPlainObject(value) || !isPlainObject(old) || !Object.hasOwn(value, name) || !Object.hasOwn(old, name))
      return undefined;
    return this.#child(name, this.#node.field(name), value[name], old[name]);
  }

  /** Only the items of lists of the type `map` have a partner, which is the first old item with the same keys. */
  index(at: number): Correlation | undefined {
    const { value, old } = this;
    if (this.#node.listType !== 'map' || !Array.isArray(value) || !Array.isArray(old)) return undefined;
    this.#oldItems ??= new Map(old.toReversed().map((item: unknown) => [this.#keyOf(item), item]));
    const key = this.#keyOf(value[at]);
    return key === undefined ? undefined : this.#child(at, this.#node.items, value[at], this.#oldItems.get(key));
  }

  /**
   * The order in a list of the type `map` does not count. An object with a field that the schema lacks counts as
   * changed.
   */
  isUnchanged(): boolean {
    return (this.#isUnchanged ??= this.#compare());
  }

  #compare(): boolean {
    const { value, old } = this;
    if (Array.isArray(value) && Array.isArray(old) && this.#node.listType === 'map')
      return value.length === old.length && value.every((_, at) => this.index(at)?.isUnchanged() === true);
    if (!isPlainObject(value) || !isPlainObject(old)) return deepEqual(value, old);
    const names = Object.keys(value);
    return names.length === Object.keys(old).length && names.every((name) => this.key(name)?.isUnchanged() === true);
  }

  #child(step: string | number, node: SchemaNode | undefined, value: unknown, old: unknown): Correlation | undefined {
    if (node === undefined || value === undefined || old === undefined) return undefined;
    this.#children ??= new Map();
    let child = this.#children.get(step);
    if (child === undefined) this.#children.set(step, (child = new Correlation(node, value, old)));
    return child;
  }

  #keyOf(item: unknown): string | undefined {
    if (!isPlainObject(item)) return undefined;
    const parts = this.#node.listKeys.map((name) => item[name]);
    return parts.every((part) => ['string', 'number', 'boolean'].includes(typeof part))
      ? JSON.stringify(parts)
      : undefined;
  }
}
