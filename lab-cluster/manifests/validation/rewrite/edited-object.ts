// A copy of an object that is changed step by step. It knows where each moved value was written.
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import { isMap, valueAt } from '../../../clients/kubectl/values.ts';
import type { FieldPath } from '../field-ranges.ts';

export class EditedObject {
  readonly written: unknown;
  object: unknown;
  /** A step has chosen what only the author can know. */
  isGuess = false;
  /** The fields that the author has not set, and that now get another default. */
  readonly newDefaults: string[] = [];
  readonly #moves: { readonly from: FieldPath; readonly to: FieldPath }[] = [];

  constructor(object: unknown) {
    this.written = object;
    this.object = object;
  }

  /** An empty field counts as absent, as it does for the API server. */
  get(path: FieldPath): unknown {
    return valueAt(this.object, path) ?? undefined;
  }

  /** Undefined removes the field. */
  set(path: FieldPath, value: unknown): void {
    if (valueAt(this.object, path) !== value) this.object = withValue(this.object, path, value);
  }

  /** Sets a field, unless that would replace a value. Returns whether it did. */
  add(path: FieldPath, value: unknown): boolean {
    const isOpen = path.every((step, at) => {
      const parent = this.get(path.slice(0, at));
      return parent === undefined || (typeof step === 'number' ? Array.isArray(parent) : isMap(parent));
    });
    if (!isOpen || value === undefined || this.get(path) !== undefined) return false;
    this.set(path, value);
    return true;
  }

  /** Moves a value to all targets. If one of them has a value, nothing changes, and the result is false. */
  move(from: FieldPath, ...targets: readonly FieldPath[]): boolean {
    const [before, value] = [this.object, this.get(from)];
    this.set(from, undefined);
    const isMoved = targets.length > 0 && targets.every((to) => this.add(to, value));
    if (isMoved) for (const to of targets) this.noteMove(from, to);
    else this.object = before;
    return isMoved;
  }

  noteMove(from: FieldPath, to: FieldPath): void {
    this.#moves.push({ from, to });
  }

  writtenPath(path: FieldPath): (string | number)[] {
    return this.#moves.reduceRight(
      (now, { from, to }) => (isBelow(now, to) ? [...from, ...now.slice(to.length)] : now),
      [...path],
    );
  }
}

/**
 * A copy with another value at `path`. Undefined removes a field, and leaves null in a list, so that the other items
 * keep their index.
 */
function withValue(object: unknown, [step, ...rest]: FieldPath, value: unknown): unknown {
  if (step === undefined) return value;
  const inner = withValue(valueAt(object, [step]), rest, value);
  if (typeof step === 'number')
    return Object.assign([], Array.isArray(object) ? object : [], { [step]: inner ?? null });
  const copy = { ...(isMap(object) ? object : {}), [step]: inner };
  if (inner === undefined) delete copy[step];
  return copy;
}
