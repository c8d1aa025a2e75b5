// The current record and its fields. It is split when a field is needed, and joined again when a field has changed.
import type { Bytes } from '../../../program.ts';
import { ToolFailure } from '../../../text/tool-failure.ts';
import { splitFields } from './patterns.ts';
import { inputValue, unset, type Value } from './value.ts';

const MAX_FIELDS = 1_000_000;

/** What the fields depend on. */
export interface Separators {
  readonly field: Bytes;
  readonly outputField: Bytes;
  readonly toText: (value: Value) => Bytes;
}

export class AwkRecord {
  readonly #separators: () => Separators;
  /** Undefined: a field has changed. */
  #text: Bytes | undefined = '';
  /** Undefined: not split yet. */
  #fields: Bytes[] | undefined;
  /** The values that the program gave to fields. The other fields have those of the input. */
  readonly #assigned = new Map<number, Value>();
  #separator: Bytes = ' ';

  constructor(separators: () => Separators) {
    this.#separators = separators;
  }

  get whole(): Bytes {
    if (this.#text === undefined) {
      this.#text = (this.#fields ?? []).join(this.#separators().outputField);
    }
    return this.#text;
  }

  set whole(text: Bytes) {
    this.#text = text;
    this.#fields = undefined;
    if (this.#assigned.size > 0) this.#assigned.clear();
    // A later change of FS applies from the next record on.
    this.#separator = this.#separators().field;
  }

  get count(): number {
    return this.#split().length;
  }

  set count(count: number) {
    const fields = this.#split();
    if (count < 0 || count > MAX_FIELDS) throw new ToolFailure('cmd. line:1: Access to negative field');
    while (fields.length < count) fields.push('');
    fields.length = count;
    for (const index of this.#assigned.keys()) if (index > count) this.#assigned.delete(index);
    this.#text = undefined;
  }

  get(index: number): Value {
    if (index === 0) return inputValue(this.whole);
    if (index < 0) throw new ToolFailure('cmd. line:1: Access to negative field');
    const field = this.#split()[index - 1];
    return this.#assigned.get(index) ?? (field === undefined ? unset : inputValue(field));
  }

  set(index: number, value: Value): void {
    if (index === 0) {
      this.whole = this.#separators().toText(value);
      return;
    }
    if (index > this.count || index < 0) this.count = index;
    this.#split()[index - 1] = this.#separators().toText(value);
    this.#assigned.set(index, value);
    this.#text = undefined;
  }

  #split(): Bytes[] {
    if (this.#fields === undefined) this.#fields = [...splitFields(this.whole, this.#separator)];
    return this.#fields;
  }
}
