// The variables of a shell: values, arrays, attributes, and those that a function has made local.
import type { Bytes } from '../program.ts';
import { ShellError } from './errors.ts';

/** Elements by index. An indexed array has numbers as keys, an associative one has any text. */
export interface ArrayValue {
  readonly isAssociative: boolean;
  readonly elements: ReadonlyMap<Bytes, Bytes>;
}

export interface Variable {
  /** Undefined: declared without a value, as by `export name`. */
  readonly value: Bytes | ArrayValue | undefined;
  readonly isExported: boolean;
  readonly isReadOnly: boolean;
  readonly isInteger: boolean;
  readonly letterCase: 'upper' | 'lower' | undefined;
  /** With `declare -n`: the name of the variable for which this one stands. */
  readonly target?: Bytes;
}

/** Longer chains of references count as circles. */
const MAX_REFERENCES = 8;
const PLAIN: Variable = {
  value: undefined,
  isExported: false,
  isReadOnly: false,
  isInteger: false,
  letterCase: undefined,
};

export class Variables {
  readonly #variables: Map<Bytes, Variable>;
  /** What the running functions have hidden, by name. The innermost is last. */
  readonly #hidden: Map<Bytes, Variable | undefined>[];
  /** Values that are calculated when they are read: RANDOM, LINENO. */
  readonly #calculated: ReadonlyMap<Bytes, () => Bytes>;
  #environment: ReadonlyMap<Bytes, Bytes> | undefined;
  #hasReferences: boolean;

  constructor(calculated: ReadonlyMap<Bytes, () => Bytes>, copied?: Variables) {
    this.#calculated = calculated;
    this.#variables = new Map(copied === undefined ? [] : copied.#variables);
    this.#hidden = copied === undefined ? [] : copied.#hidden.map((frame) => new Map(frame));
    this.#environment = copied === undefined ? undefined : copied.#environment;
    this.#hasReferences = copied !== undefined && copied.#hasReferences;
  }

  find(given: Bytes): Variable | undefined {
    const name = this.#resolve(given);
    return this.#variables.get(name);
  }

  /** The value, or the first element of an array. */
  get(given: Bytes): Bytes | undefined {
    const name = this.#resolve(given);
    const variable = this.#variables.get(name);
    const value = variable?.value;
    if (typeof value === 'string') return value;
    if (value !== undefined) return value.elements.get('0');
    return variable === undefined ? this.#calculated.get(name)?.() : undefined;
  }

  getElement(given: Bytes, index: Bytes): Bytes | undefined {
    const name = this.#resolve(given);
    const value = this.#variables.get(name)?.value;
    return typeof value === 'string' ? (index === '0' ? value : undefined) : value?.elements.get(index);
  }

  /** The indices and values of an array, in order. A plain variable is an array with one element. */
  entries(given: Bytes): readonly (readonly [Bytes, Bytes])[] {
    const name = this.#resolve(given);
    const value = this.#variables.get(name)?.value;
    if (typeof value === 'string') return [['0', value]];
    if (value === undefined) return [];
    const entries = [...value.elements];
    return value.isAssociative ? entries : entries.sort(([a], [b]) => Number(a) - Number(b));
  }

  set(given: Bytes, value: Bytes): void {
    const name = this.#resolve(given);
    const before = this.#writable(name);
    const converted = convert(before, value);
    if (typeof before.value === 'object') this.setElement(name, '0', converted);
    else this.#store(name, { ...before, value: converted });
  }

  setElement(given: Bytes, index: Bytes, value: Bytes): void {
    const name = this.#resolve(given);
    const before = this.#writable(name);
    const array = asArray(before.value);
    // Elements are added in place: a loop that fills an array must not copy it each time.
    (array.elements as Map<Bytes, Bytes>).set(index, convert(before, value));
    if (array !== before.value) this.#store(name, { ...before, value: array });
  }

  setArray(given: Bytes, value: ArrayValue): void {
    const name = this.#resolve(given);
    this.#store(name, { ...this.#writable(name), value });
  }

  change(given: Bytes, attributes: Partial<Omit<Variable, 'value'>>): void {
    const name = this.#resolve(given);
    this.#store(name, { ...(this.#variables.get(name) ?? PLAIN), ...attributes });
  }

  unset(given: Bytes): void {
    const name = this.#resolve(given);
    this.#writable(name);
    this.#variables.delete(name);
    this.#environment = undefined;
  }

  unsetElement(given: Bytes, index: Bytes): void {
    const name = this.#resolve(given);
    const { value } = this.#writable(name);
    if (typeof value === 'object') (value.elements as Map<Bytes, Bytes>).delete(index);
    else if (index === '0') this.unset(name);
  }

  /** Sorted by name. */
  list(): readonly (readonly [Bytes, Variable])[] {
    return [...this.#variables].sort(([a], [b]) => (a < b ? -1 : 1));
  }

  /** What programs inherit. */
  environment(): ReadonlyMap<Bytes, Bytes> {
    this.#environment ??= new Map(
      [...this.#variables]
        .flatMap(([name, { value, isExported }]): [Bytes, Bytes][] =>
          isExported && typeof value === 'string' ? [[name, value]] : [],
        )
        .sort(([a], [b]) => bucketOf(a) - bucketOf(b)),
    );
    return this.#environment;
  }

  get isInFunction(): boolean {
    return this.#hidden.length > 0;
  }

  enterFunction(): void {
    this.#hidden.push(new Map());
  }

  leaveFunction(): void {
    for (const [name, variable] of this.#hidden.pop() ?? []) {
      if (variable === undefined) this.#variables.delete(name);
      else this.#variables.set(name, variable);
      this.#environment = undefined;
    }
  }

  /** Hides the variable until the function returns. The local one has no value yet. */
  makeLocal(name: Bytes): void {
    const frame = this.#hidden.at(-1);
    if (frame === undefined || frame.has(name)) return;
    const before = this.#variables.get(name);
    frame.set(name, before);
    this.#store(name, { ...PLAIN, isExported: before?.isExported === true });
  }

  makeReference(name: Bytes, target: Bytes): void {
    this.#hasReferences = true;
    this.#store(name, { ...PLAIN, target });
  }

  /** The name at the end of a chain of references. */
  #resolve(name: Bytes): Bytes {
    if (!this.#hasReferences) return name;
    let last = name;
    for (let count = 0; count < MAX_REFERENCES; count++) last = this.#variables.get(last)?.target ?? last;
    return last;
  }

  #writable(name: Bytes): Variable {
    const variable = this.#variables.get(name) ?? PLAIN;
    if (variable.isReadOnly) throw new ShellError(`${name}: is read only`);
    return variable;
  }

  #store(name: Bytes, variable: Variable): void {
    const before = this.#variables.get(name);
    if (variable.isExported || before?.isExported === true) this.#environment = undefined;
    this.#variables.set(name, variable);
  }
}

function asArray(value: Variable['value']): ArrayValue {
  if (typeof value === 'object') return value;
  return { isAssociative: false, elements: new Map(value === undefined ? [] : [['0', value]]) };
}

function convert({ letterCase }: Variable, value: Bytes): Bytes {
  if (letterCase === undefined) return value;
  return letterCase === 'upper' ? upperCase(value) : lowerCase(value);
}

/** Only ASCII, because each character is a byte. */
export function upperCase(text: Bytes): Bytes {
  return text.replace(/[a-z]+/g, (letters) => letters.toUpperCase());
}

export function lowerCase(text: Bytes): Bytes {
  return text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase());
}

/** ash keeps variables in 39 lists, and `env` prints them in that order. */
function bucketOf(name: Bytes): number {
  let sum = name.charCodeAt(0) << 4;
  for (let i = 0; i < name.length; i++) sum += name.charCodeAt(i);
  return sum % 39;
}
