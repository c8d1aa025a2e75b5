// The merged values of a release, by keys such as `persistence.size`.
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { isMap, stringAt } from '../../../../clients/kubectl/values.ts';

interface Value {
  readonly key: string;
  readonly path: Path;
  readonly value: unknown;
}

export class Values {
  readonly tree: unknown;
  /** Also the maps and lists. An item of a list has its name in the key, so that its position does not matter. */
  readonly #all = new Map<string, Value>();

  constructor(tree: unknown) {
    this.tree = tree;
    this.#add({ key: '', path: [], value: tree });
  }

  /** Undefined for null and an empty text, too. */
  at(...steps: readonly string[]): unknown {
    const value = this.#all.get(keyOf(...steps))?.value;
    return value === null || value === '' ? undefined : value;
  }

  /** Argo CD's parameters are texts, so `false` and `"false"` are the same. */
  text(...steps: readonly string[]): string | undefined {
    return scalarOf(this.at(...steps));
  }

  pathOf(key: string): Path | undefined {
    return this.#all.get(key)?.path;
  }

  /** Without those in a block that is switched off. */
  matching(pattern: RegExp, block = ''): readonly Value[] {
    const start = block === '' ? 0 : block.length + 1;
    return [...this.#all.values()].filter(({ key }) => isInside(key, block) && pattern.test(key.slice(start)) && !this.isOff(key));
  }

  /** A block around the key has `enabled: false`. That switch itself stays visible. */
  isOff(key: string): boolean {
    return blocksAround(key).some((block) => keyOf(block, 'enabled') !== key && this.text(block, 'enabled') === 'false');
  }

  /** The keys of the scalars that differ. */
  changesFrom(old: Values): readonly string[] {
    return [...new Set([...this.#all.keys(), ...old.#all.keys()])].filter((key) => this.text(key) !== old.text(key));
  }

  #add(entry: Value): void {
    const { key, path, value } = entry;
    this.#all.set(key, entry);
    if (isMap(value))
      for (const [step, inner] of Object.entries(value)) this.#add({ key: keyOf(key, step), path: [...path, step], value: inner });
    if (!Array.isArray(value)) return;
    for (const [index, item] of (value as readonly unknown[]).entries()) {
      const name = stringAt(item, 'name') ?? '';
      const step = /^[\w-]+$/.test(name) && !this.#all.has(keyOf(key, name)) ? name : String(index);
      this.#add({ key: keyOf(key, step), path: [...path, index], value: item });
    }
  }
}

/** `String` and `Number` throw for a map with the key `toString`. */
export function scalarOf(value: unknown): string | undefined {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean' ? String(value) : undefined;
}

export function keyOf(...steps: readonly string[]): string {
  return steps.filter((step) => step !== '').join('.');
}

export function parentOf(key: string): string {
  return key.slice(0, Math.max(0, key.lastIndexOf('.')));
}

export function isInside(key: string, block: string): boolean {
  return block === '' || key.startsWith(`${block}.`);
}

/** The innermost first, and last the empty key of the top. */
export function blocksAround(key: string): readonly string[] {
  return key === '' ? [] : [parentOf(key), ...blocksAround(parentOf(key))];
}
