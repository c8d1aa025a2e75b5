// Checks whether one type can be used in place of another, and infers type parameters. Models cel-go's
// checker/types.go.
import { type CelType, DYN, isDyn, isDynOrError, paramType, sameType } from './types.ts';

/** The inferred types of the type parameters. A failed attempt restores the previous map. */
type Bindings = ReadonlyMap<string, CelType>;

export class Unifier {
  #bindings: Map<string, CelType> = new Map();
  #fresh = 0;

  /** A new, unused type parameter. */
  fresh(): CelType {
    return paramType(`_var${this.#fresh++}`);
  }

  /** Whether `from` can be used where `to` is expected. Type parameters are bound only if it can. */
  assign(from: CelType, to: CelType): boolean {
    return this.assignAll([from], [to]);
  }

  assignAll(from: readonly CelType[], to: readonly CelType[]): boolean {
    const before = new Map(this.#bindings);
    if (this.#fitAll(from, to)) return true;
    this.#bindings = before;
    return false;
  }

  /** Replaces type parameters by their inferred types. Unbound ones are kept or become dyn. */
  resolve(type: CelType, unbound: 'keep' | 'dyn'): CelType {
    return substitute(this.#bindings, type, unbound);
  }

  #fitAll(from: readonly CelType[], to: readonly CelType[]): boolean {
    return from.length === to.length && from.every((type, index) => this.#fit(type, to[index] ?? DYN));
  }

  #fit(from: CelType, to: CelType): boolean {
    if (to.kind === 'param') {
      const { isValid, isBound } = this.#substitutes(from, to);
      if (isValid) return true;
      if (isBound) return false;
    }
    if (from.kind === 'param') return this.#substitutes(to, from).isValid;
    if (isDynOrError(from) || isDynOrError(to)) return true;
    if (from.kind === 'null') return isNullable(to);
    if (to.kind === 'null') return isNullable(from);
    if (from.kind === 'type') return to.kind === 'type';
    if (from.kind !== to.kind || from.name !== to.name) return false;
    return this.#fitAll(from.params, to.params);
  }

  #substitutes(type: CelType, param: CelType): { readonly isValid: boolean; readonly isBound: boolean } {
    if (sameType(type, param)) return { isValid: true, isBound: true };
    const bound = this.#bindings.get(param.name);
    if (bound === undefined) {
      const isValid = !this.#mentions(type, param);
      if (isValid) this.#bindings.set(param.name, type);
      return { isValid, isBound: false };
    }
    if (sameType(type, bound)) return { isValid: true, isBound: true };
    if (!this.#fit(type, bound)) return { isValid: false, isBound: true };
    const general = moreGeneral(type, bound);
    if (!this.#mentions(general, param)) this.#bindings.set(param.name, general);
    return { isValid: true, isBound: true };
  }

  /** A parameter must not be bound to a type that contains it. */
  #mentions(type: CelType, param: CelType): boolean {
    if (sameType(type, param)) return true;
    if (type.kind !== 'param') return type.params.some((part) => this.#mentions(part, param));
    const bound = this.#bindings.get(type.name);
    return bound !== undefined && this.#mentions(bound, param);
  }
}

function isNullable({ kind }: CelType): boolean {
  return kind === 'opaque' || kind === 'struct' || kind === 'duration' || kind === 'timestamp' || kind === 'null';
}

function substitute(bindings: Bindings, type: CelType, unbound: 'keep' | 'dyn'): CelType {
  if (type.kind === 'param') {
    const bound = bindings.get(type.name);
    if (bound !== undefined) return substitute(bindings, bound, unbound);
    return unbound === 'dyn' ? DYN : type;
  }
  if (type.params.length === 0) return type;
  return { ...type, params: type.params.map((param) => substitute(bindings, param, unbound)) };
}

/** The more general of two types that are assignable to each other. */
export function moreGeneral(left: CelType, right: CelType): CelType {
  return isWiderOrEqual(left, right) ? left : right;
}

function isWiderOrEqual(left: CelType, right: CelType): boolean {
  if (isDyn(left) || left.kind === 'param') return true;
  if (isDyn(right) || right.kind === 'param') return false;
  if (left.kind !== right.kind) return false;
  if (left.kind === 'type') return true;
  if (left.name !== right.name || left.params.length !== right.params.length) return false;
  return left.params.every((param, index) => isWiderOrEqual(param, right.params[index] ?? DYN));
}
