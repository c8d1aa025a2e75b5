// The names that a part of a jq program knows: variables, functions and labels. And how much it may still compute.
import { ToolFailure } from '../../../text/tool-failure.ts';
import type { Json } from './json.ts';
import { compileError } from './scanner.ts';
import type { Definition, Filter } from './syntax.ts';

/** Limits, because nothing else can run while a filter computes its next value. */
const MAX_STEPS = 5_000_000;
const MAX_CALLS = 1500;
const TOO_MUCH = 5;

export class Budget {
  #steps = 0;
  #depth = 0;

  /** The filter has given a value, so other things could run. */
  renew(): void {
    this.#steps = 0;
  }

  use(): void {
    this.#steps += 1;
    if (this.#steps > MAX_STEPS) throw new ToolFailure('error: the filter takes too long', TOO_MUCH);
  }

  /** Simplified: real programs may call functions more deeply. */
  enter(): void {
    this.#depth += 1;
    if (this.#depth > MAX_CALLS) throw new ToolFailure('error: functions call each other too deeply', TOO_MUCH);
  }

  leave(): void {
    this.#depth -= 1;
  }
}

/** What a filter can ask of the world around it. */
interface World {
  /** Seconds since 1970. */
  readonly now: number;
  /** The next value, for `input`. */
  readonly input: { take(): Json | undefined };
}

type Binding =
  | { readonly kind: 'variable'; readonly name: string; readonly value: Json }
  | { readonly kind: 'function'; readonly name: string; readonly definition: Definition }
  | { readonly kind: 'filter'; readonly name: string; readonly filter: Filter; readonly env: Environment }
  | { readonly kind: 'label'; readonly name: string };

type KnownFunction =
  | { readonly kind: 'function'; readonly definition: Definition; readonly env: Environment }
  | { readonly kind: 'filter'; readonly filter: Filter; readonly env: Environment };

export class Environment {
  readonly budget: Budget;
  readonly world: World;
  /** For messages. */
  readonly #source: string;
  readonly #binding: Binding | undefined;
  readonly #parent: Environment | undefined;

  constructor(
    source: string,
    budget: Budget,
    world: World,
    link?: { readonly binding: Binding; readonly parent: Environment },
  ) {
    this.#source = source;
    this.budget = budget;
    this.world = world;
    this.#binding = link?.binding;
    this.#parent = link?.parent;
  }

  withVariable(name: string, value: Json): Environment {
    return this.#with({ kind: 'variable', name, value });
  }

  withFunction(definition: Definition): Environment {
    return this.#with({ kind: 'function', name: definition.name, definition });
  }

  /** A parameter of a function: a filter of the caller. */
  withFilter(name: string, filter: Filter, env: Environment): Environment {
    return this.#with({ kind: 'filter', name, filter, env });
  }

  withLabel(name: string): Environment {
    return this.#with({ kind: 'label', name });
  }

  variable(name: string): Json {
    const env = this.#find((binding) => binding.kind === 'variable' && binding.name === name);
    const found = env && env.#binding;
    if (found?.kind !== 'variable') throw compileError(`$${name} is not defined`, this.#source);
    return found.value;
  }

  label(name: string): Environment {
    const found = this.#find((binding) => binding.kind === 'label' && binding.name === name);
    if (found === undefined) throw compileError(`$*label-${name.slice(1)} is not defined`, this.#source);
    return found;
  }

  /** The definition knows itself, so its environment is the one that contains it. */
  function(name: string, count: number): KnownFunction | undefined {
    const env = this.#find((binding) => {
      if (binding.kind === 'filter') return count === 0 && binding.name === name;
      return binding.kind === 'function' && binding.name === name && binding.definition.parameters.length === count;
    });
    const binding = env && env.#binding;
    if (env === undefined || binding === undefined) return undefined;
    if (binding.kind === 'function') return { kind: 'function', definition: binding.definition, env };
    return binding.kind === 'filter' ? binding : undefined;
  }

  undefinedFunction(name: string, count: number): ToolFailure {
    return compileError(`${name}/${count} is not defined`, this.#source);
  }

  #with(binding: Binding): Environment {
    return new Environment(this.#source, this.budget, this.world, { binding, parent: this });
  }

  #find(isWanted: (binding: Binding) => boolean): Environment | undefined {
    if (this.#binding !== undefined && isWanted(this.#binding)) return this;
    let env = this.#parent;
    while (env !== undefined && (env.#binding === undefined || !isWanted(env.#binding))) env = env.#parent;
    return env;
  }
}
