// What flows between jq's filters, and how a built-in function gets its arguments.
import type { Environment } from './environment.ts';
import type { Json } from './json.ts';
import type { Filter } from './syntax.ts';

/** A value, and where it stands in the value for which `path(f)` runs. Without `path`, no one asks. */
export interface Item {
  readonly value: Json;
  readonly path?: readonly Json[] | undefined;
}

export type Items = Generator<Item, void>;

export interface BuiltinCall {
  readonly input: Item;
  readonly values: readonly Filter[];
  readonly env: Environment;
  evaluate(filter: Filter, input: Item): Items;
  pathsOf(filter: Filter, value: Json): Generator<readonly Json[], void>;
}

export type Builtin = (call: BuiltinCall) => Items;
