// Estimates the highest cost of an expression before it runs, from the sizes that its inputs can have.
// Models cel-go's checker/cost.go. Only the upper bound of the cost is calculated, because no limit uses the lower one.
import type { Checked } from './checker.ts';
import { LIST_COST, MAP_COST } from './cost.ts';
import { estimateCall, exactly, type Operand, type Size, times, union, UNKNOWN } from './estimate-call.ts';
import { ACCUMULATOR } from './macros.ts';
import type { Call, Expr, Fold, Select } from './syntax.ts';
import { type CelType, DYN, insideOptional } from './types.ts';
import { sizeOf } from './values.ts';

/**
 * The largest size of a part of a variable, if it is known. Steps are field names, `@items`, `@keys`, `@values` and
 * `@indices`.
 */
export type SizeAt = (steps: readonly string[]) => number | undefined;

export function estimateCost(expr: Expr, checked: Checked, sizeAt: SizeAt): number {
  return new Estimator(checked, sizeAt).cost(expr);
}

/** A variable's name and the steps from it. Paths share `steps` as Go's slices share an array. */
interface Path {
  readonly steps: string[];
  readonly length: number;
}

/** The sizes of the keys and values in a list or map that the expression builds. */
interface Entries {
  readonly isList: boolean;
  readonly key: Size;
  readonly value: Size;
}

interface Local {
  readonly name: string;
  readonly path: Path | undefined;
  readonly size: Size | undefined;
  readonly entries?: Entries | undefined;
}

const SCALARS = new Set(['bool', 'double', 'duration', 'int', 'timestamp', 'uint']);
const NOTHING: Size = { min: UNKNOWN.max, max: 0 };

/**
 * Upstream appends in place while the slice has room, and its capacity is a power of two. So a later path can overwrite
 * the last step of an earlier one. That changes the estimate of nested loops, and with it which definitions are
 * accepted.
 */
function extended(path: Path | undefined, step: string): Path {
  const length = path?.length ?? 0;
  const isFull = (length & (length - 1)) === 0;
  const steps = path === undefined ? [] : isFull ? path.steps.slice(0, length) : path.steps;
  steps[length] = step;
  return { steps, length: length + 1 };
}

function joined(left: Entries | undefined, right: Entries | undefined): Entries | undefined {
  if (left === undefined || right === undefined) return undefined;
  return { isList: left.isList, key: union(left.key, right.key), value: union(left.value, right.value) };
}

function isScalar(type: CelType): boolean {
  const inside = insideOptional(type);
  return inside === undefined ? SCALARS.has(type.kind) : isScalar(inside);
}

class Estimator {
  readonly #checked: Checked;
  readonly #sizeAt: SizeAt;
  readonly #paths = new Map<Expr, Path | undefined>();
  readonly #sizes = new Map<Expr, Size | undefined>();
  readonly #entries = new Map<Expr, Entries | undefined>();
  readonly #locals: Local[] = [];

  constructor(checked: Checked, sizeAt: SizeAt) {
    this.#checked = checked;
    this.#sizeAt = sizeAt;
  }

  cost(expr: Expr): number {
    switch (expr.kind) {
      case 'literal':
      case 'struct':
        return 0;
      case 'ident':
        return this.#name(expr, expr.name);
      case 'select':
        return this.#select(expr);
      case 'call':
        return this.#call(expr);
      case 'list': {
        const { cost, size } = this.#all(expr.items.map(({ value }) => value));
        this.#entries.set(expr, { isList: true, key: exactly(1), value: size });
        return cost + LIST_COST;
      }
      case 'map': {
        const keys = this.#all(expr.entries.map(({ key }) => key));
        const values = this.#all(expr.entries.map(({ value }) => value));
        this.#entries.set(expr, { isList: false, key: keys.size, value: values.size });
        return keys.cost + values.cost + MAP_COST;
      }
      case 'fold':
        return expr.accumulator === ACCUMULATOR ? this.#fold(expr) : this.#bind(expr);
    }
  }

  #all(parts: readonly Expr[]): { readonly cost: number; readonly size: Size } {
    let cost = 0;
    let size = parts.length === 0 ? exactly(0) : NOTHING;
    for (const part of parts) {
      cost += this.cost(part);
      size = union(size, this.#size(part) ?? UNKNOWN);
    }
    return { cost, size };
  }

  #name(expr: Expr, name: string): number {
    const local = this.#local(expr);
    this.#paths.set(expr, local === undefined ? extended(undefined, name) : local.path);
    return 1;
  }

  #select(expr: Select): number {
    const full = this.#checked.fullNames.get(expr);
    if (full !== undefined) return this.#name(expr, full);
    const cost = this.cost(expr.operand);
    if (expr.mode === 'test') return cost;
    // Upstream treats `a.?b` as an unknown function, so the size of its result is unknown.
    if (expr.mode === 'optional') return cost + 1;
    const { kind } = this.#type(expr.operand);
    this.#paths.set(expr, extended(this.#paths.get(expr.operand), expr.field));
    return cost + (kind === 'map' || kind === 'struct' ? 1 : 0);
  }

  #call(expr: Call): number {
    const full = this.#checked.fullNames.get(expr);
    const name = full ?? expr.name;
    const [first, second, third] = expr.args as readonly [Expr, Expr, Expr];
    if (name === 'dyn') return 1 + this.#sameAs(expr, first);
    const args = expr.args.map((arg) => this.#operand(arg));
    const inputs = expr.target === undefined || full !== undefined ? args : [this.#operand(expr.target), ...args];
    if (name === '_?_:_') {
      const [condition, yes, no] = args as [Operand, Operand, Operand];
      this.#sizes.set(expr, union(yes.size, no.size));
      this.#entries.set(expr, joined(this.#entriesOf(second), this.#entriesOf(third)));
      return condition.cost + Math.max(yes.cost, no.cost);
    }
    if (name === '_+_') this.#entries.set(expr, joined(this.#entriesOf(first), this.#entriesOf(second)));
    let highest = 0;
    let size: Size | undefined;
    for (const overload of this.#checked.calls.get(expr) ?? []) {
      const estimate = estimateCall(overload, inputs);
      highest = Math.max(highest, estimate.cost);
      if (estimate.size !== undefined) size = size === undefined ? estimate.size : union(size, estimate.size);
      const container = name === '_[_]' ? overload.args[0]?.kind : undefined;
      if (container === 'list' || container === 'map') {
        size = this.#entriesOf(first)?.value;
        this.#paths.set(expr, extended(this.#paths.get(first), container === 'list' ? '@items' : '@values'));
      }
      size ??= this.#size(expr);
    }
    this.#sizes.set(expr, size);
    return inputs.reduce((sum, { cost }) => sum + cost, highest);
  }

  #operand(expr: Expr): Operand {
    const cost = this.cost(expr);
    const path = this.#paths.get(expr);
    const isInput = path !== undefined && path.steps[0] !== ACCUMULATOR;
    return {
      expr,
      cost,
      type: this.#type(expr),
      size: this.#size(expr) ?? UNKNOWN,
      itemSize: () =>
        (isInput
          ? this.#sizeOfPath({ steps: [...path.steps.slice(0, path.length), '@items'], length: path.length + 1 })
          : undefined) ?? UNKNOWN,
    };
  }

  /** Returns the cost of `source`, whose value is also that of `expr`. */
  #sameAs(expr: Expr, source: Expr): number {
    const cost = this.cost(source);
    this.#sizes.set(expr, this.#size(source));
    this.#entries.set(expr, this.#entriesOf(source));
    return cost;
  }

  #fold(expr: Fold): number {
    const { range, start, variables } = expr;
    const depth = this.#locals.length;
    let cost = this.cost(range) + this.#declare(expr);
    const entries = this.#entriesOf(range);
    const isList = entries?.isList ?? this.#type(range).kind === 'list';
    for (const [index, name] of variables.entries()) {
      const isKey = variables.length === 2 ? index === 0 : !isList;
      const step = isKey ? (isList ? '@indices' : '@keys') : isList ? '@items' : '@values';
      this.#locals.push({
        name,
        path: extended(this.#paths.get(range), step),
        size: isKey ? entries?.key : entries?.value,
      });
    }
    const round = this.cost(expr.condition) + this.cost(expr.step);
    this.#locals.length = depth + 1;
    cost += this.cost(expr.result);
    this.#locals.length = depth;
    const rounds = this.#size(range) ?? UNKNOWN;
    if (start.kind === 'literal') this.#sizes.set(expr, this.#size(start));
    else {
      this.#sizes.set(expr, rounds);
      this.#entries.set(expr, this.#entriesOf(expr.step));
    }
    return cost + times(rounds.max, round);
  }

  #bind(expr: Fold): number {
    const cost = this.cost(expr.range) + this.#declare(expr) + this.#sameAs(expr, expr.result);
    this.#locals.pop();
    return cost;
  }

  /** Declares the accumulator, and returns the cost of its first value. */
  #declare({ accumulator, start }: Fold): number {
    const cost = this.cost(start);
    this.#locals.push({
      name: accumulator,
      path: this.#paths.get(start),
      size: this.#size(start),
      entries: this.#entriesOf(start),
    });
    return cost;
  }

  #size(expr: Expr): Size | undefined {
    const known = this.#sizes.get(expr);
    if (known !== undefined) return known;
    if (expr.kind === 'literal') return exactly(sizeOf(expr.value));
    if (expr.kind === 'list') return exactly(expr.items.length);
    if (expr.kind === 'map') return exactly(expr.entries.length);
    const declared = this.#sizeOfPath(this.#paths.get(expr));
    this.#sizes.set(expr, declared);
    return declared ?? (isScalar(this.#type(expr)) ? exactly(1) : this.#local(expr)?.size);
  }

  #sizeOfPath(path: Path | undefined): Size | undefined {
    const max = path === undefined ? undefined : this.#sizeAt(path.steps.slice(1, path.length));
    return max === undefined ? undefined : { min: 0, max };
  }

  #entriesOf(expr: Expr): Entries | undefined {
    return this.#entries.get(expr) ?? this.#local(expr)?.entries;
  }

  #local(expr: Expr): Local | undefined {
    return expr.kind === 'ident' ? this.#locals.findLast(({ name }) => name === expr.name) : undefined;
  }

  #type(expr: Expr): CelType {
    return this.#checked.types.get(expr) ?? DYN;
  }
}
