// Where the values and the output of a template came from. The engine records this only in a run that has a tracer.
import type { Range } from './syntax.ts';
import type { GoValue } from './values.ts';

/** The text of one or more templates. */
export interface TemplateSource {
  /** Its name in error messages. */
  readonly name: string;
  readonly text: string;
  /** For a text that another template computed. */
  readonly computed?: Traced | undefined;
}

export interface Site extends Range {
  readonly source: TemplateSource;
}

export interface Traced {
  readonly value: GoValue | undefined;
  readonly trace: Trace | undefined;
}

/** The characters [start, end) of an output. */
export interface Piece extends Range {
  readonly site: Site;
  /** What an action printed. Undefined for plain text. */
  readonly printed: Traced | undefined;
}

export type Trace =
  | { readonly is: 'literal'; readonly site: Site }
  | { readonly is: 'output'; readonly pieces: readonly Piece[] }
  | { readonly is: 'call'; readonly name: string; readonly site: Site | undefined; readonly inputs: readonly Traced[] }
  /** A part of the data that the caller gave, or of what a function read from `text`. */
  | { readonly is: 'data'; readonly path: readonly (string | number)[]; readonly text?: Traced };

export interface Tracer {
  /** The trace of the expression that was evaluated last. */
  last: Trace | undefined;
  /** The trace of a field, an entry or an item, which may be missing. */
  partOf(whole: Traced, key: string | number): Trace | undefined;
  /** Calls a function, and sets `last` to the trace of its result. */
  call(call: Extract<Trace, { is: 'call' }>, invoke: () => GoValue | undefined): GoValue | undefined;
}
