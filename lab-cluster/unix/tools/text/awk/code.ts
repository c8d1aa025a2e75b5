// Compiled code. Most of it never waits and runs as plain functions, which is several times faster than a generator for
// each operator.
import type { Task } from '../../../../base/sim/sim.ts';

export type Code<T> =
  | { readonly now: () => T; readonly wait?: undefined }
  /** Waits for input, output or another process. */
  | { readonly now?: undefined; readonly wait: () => Task<T> };

export function* runCode<T>(code: Code<T>): Task<T> {
  return code.now === undefined ? yield* code.wait() : code.now();
}

export function lift<A, R>(part: Code<A>, combine: (value: A) => R): Code<R> {
  const { now } = part;
  if (now !== undefined) return { now: () => combine(now()) };
  return {
    *wait() {
      return combine(yield* runCode(part));
    },
  };
}

export function lift2<A, B, R>(first: Code<A>, second: Code<B>, combine: (a: A, b: B) => R): Code<R> {
  const [a, b] = [first.now, second.now];
  if (a !== undefined && b !== undefined) return { now: () => combine(a(), b()) };
  return {
    *wait() {
      return combine(yield* runCode(first), yield* runCode(second));
    },
  };
}

export function liftAll<A, R>(parts: readonly Code<A>[], combine: (values: readonly A[]) => R): Code<R> {
  const [first] = parts;
  if (parts.length === 1 && first !== undefined) return lift(first, (value) => combine([value]));
  const plain = parts.flatMap(({ now }) => (now === undefined ? [] : [now]));
  if (plain.length === parts.length) return { now: () => combine(plain.map((now) => now())) };
  return {
    *wait() {
      const values: A[] = [];
      for (const part of parts) values.push(yield* runCode(part));
      return combine(values);
    },
  };
}

/** Runs one of two parts, as the test says. */
export function choose<T>(test: Code<boolean>, yes: Code<T>, no: Code<T>): Code<T> {
  const [decide, whenTrue, whenFalse] = [test.now, yes.now, no.now];
  if (decide !== undefined && whenTrue !== undefined && whenFalse !== undefined)
    return { now: () => (decide() ? whenTrue() : whenFalse()) };
  return {
    *wait() {
      return yield* runCode((yield* runCode(test)) ? yes : no);
    },
  };
}
