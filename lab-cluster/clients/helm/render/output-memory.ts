// Remembers what each template wrote, so that a keystroke runs only the templates that it can change. The result is
// that of a full run.
import type { Rng } from '../../../base/sim/sim.ts';
import type { Body } from '../../go-template/syntax.ts';
import type { TemplateFunction, TemplateFunctions } from '../../go-template/template-function.ts';
import { type GoValue, isList, isMap } from '../../go-template/values.ts';

interface Runnable {
  readonly name: string;
  readonly dot: GoValue;
}

interface Entry<T> {
  /** The named templates and files that it used. A parsed text keeps its identity while its file is unchanged. */
  readonly used: ReadonlyMap<string, Body | undefined>;
  readonly changesState: boolean;
  /** Absent if the template must run each time, because it draws random numbers or changes what later ones see. */
  readonly result: T | undefined;
}

/** It serves one chart. `T` is what a template gave. */
export class OutputMemory<T> {
  #inputs: readonly string[] = [];
  #entries = new Map<string, Entry<T>>();

  /**
   * Forgets all unless these texts are the same as before. They must cover all that templates can read, apart from each
   * other.
   */
  expect(inputs: readonly string[]): void {
    if (inputs.length !== this.#inputs.length || inputs.some((input, at) => input !== this.#inputs[at]))
      this.#entries.clear();
    this.#inputs = inputs;
  }

  /** Returns the function to call for each template, in Helm's order. */
  begin(
    watch: RunWatch,
    bodyOf: (name: string) => Body | undefined,
  ): (template: Runnable, run: () => T | undefined) => T | undefined {
    const before = this.#entries;
    this.#entries = new Map();
    let isStateKnown = true;
    return ({ name }, run) => {
      const old = before.get(name);
      const isUnchanged = old !== undefined && [...old.used].every(([used, body]) => bodyOf(used) === body);
      if (isStateKnown && isUnchanged && old.result !== undefined) return (this.#entries.set(name, old), old.result);
      watch.reset();
      const result = run();
      const { changesState, draws } = watch;
      // A template that draws may write other random values into the state now.
      if ((changesState || old?.changesState === true) && (!isUnchanged || draws)) isStateKnown = false;
      const used = new Map([...watch.names].map((each) => [each, bodyOf(each)]));
      this.#entries.set(name, { used, changesState, result: changesState || draws ? undefined : result });
      return result;
    };
  }
}

/** Notes what the running template uses besides its values. */
export class RunWatch {
  readonly names = new Set<string>();
  changesState = false;
  draws = false;
  readonly #dots: readonly GoValue[];
  /** The maps that all templates can reach. */
  #shared: Set<GoValue> | undefined;

  constructor(templates: readonly Runnable[]) {
    this.#dots = [...new Set(templates.map(({ dot }) => dot))];
  }

  reset(): void {
    if (this.changesState) this.#shared = undefined;
    this.names.clear();
    this.changesState = false;
    this.draws = false;
  }

  random(random: Pick<Rng, 'below'>): Pick<Rng, 'below'> {
    return { below: (limit) => ((this.draws = true), random.below(limit)) };
  }

  /** Replaces the functions that change a map in place. */
  functions(all: TemplateFunctions): TemplateFunctions {
    const watched = Object.entries(all).flatMap(([name, own]): [string, TemplateFunction][] => {
      const isMerge = /^(?:must)?merge/i.test(name);
      if (!isMerge && name !== 'set' && name !== 'unset') return [];
      const call = (...args: never[]): GoValue | undefined => {
        const shared = (this.#shared ??= partsOf(this.#dots));
        // A merge also changes the inner maps that it has taken from all but its last source.
        const changed = isMerge ? [...partsOf(args.slice(0, -1))] : args.slice(0, 1);
        this.changesState ||= changed.some((part) => isMap(part) && shared.has(part));
        return own.call(...args);
      };
      return [[name, { ...own, call }]];
    });
    return { ...all, ...Object.fromEntries(watched) };
  }
}

/** These maps and lists, and all inside them. */
function partsOf(values: readonly GoValue[]): Set<GoValue> {
  const parts = new Set(values);
  for (const value of parts)
    if (isMap(value) || isList(value))
      for (const part of value.values()) if (isMap(part) || isList(part)) parts.add(part);
  return parts;
}
