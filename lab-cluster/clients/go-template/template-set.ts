// Templates that can call each other, and one run of them. Models Template of Go's text/template.
import { BUILTINS } from './builtins.ts';
import { Frame, type Run, type RunOptions, type Template, type Value } from './frame.ts';
import { MAX_DEPTH } from './limits.ts';
import { parseTemplate } from './parser.ts';
import { runBody } from './statements.ts';
import { quoted } from './strings.ts';
import { type Body, isEmpty, type ParsedTemplate } from './syntax.ts';
import { failCall } from './template-function.ts';
import type { TextCache } from './text-cache.ts';
import type { TemplateSource, Trace } from './trace.ts';

export interface TemplateSetOptions extends RunOptions {
  /** Sets that share it must have functions of the same names. */
  readonly cache?: TextCache<ParsedTemplate>;
  /** Gets the name of each template that is looked for. */
  readonly sought?: Set<string> | undefined;
}

export class TemplateSet implements Run {
  readonly functions: RunOptions['functions'];
  readonly missingKey: RunOptions['missingKey'];
  readonly methodOf: NonNullable<RunOptions['methodOf']>;
  readonly tracer: RunOptions['tracer'];
  steps = 0;
  readonly #cache: TextCache<ParsedTemplate> | undefined;
  /** The templates by name. Later layers are temporary, and hide earlier ones. */
  readonly #layers = [new Map<string, Template>()];
  readonly #sought: Set<string> | undefined;
  #depth = 0;

  constructor({ functions, missingKey, methodOf, tracer, cache, sought }: TemplateSetOptions) {
    this.functions = functions;
    this.missingKey = missingKey;
    this.methodOf = methodOf ?? (() => undefined);
    this.tracer = tracer;
    this.#cache = cache;
    this.#sought = sought;
  }

  /** Adds a text and the templates that it defines. Throws a ParseError. */
  add(source: TemplateSource): Template {
    const parse = (text: string): ParsedTemplate =>
      parseTemplate(
        text,
        (name) =>
          Object.hasOwn(this.functions, name) || Object.hasOwn(BUILTINS, name) || name === 'and' || name === 'or',
      );
    const { body, definitions } = this.#cache?.get(source.text, parse) ?? parse(source.text);
    const define = (own: Body, name: string): void => {
      if (this.find(name) === undefined || !isEmpty(own)) this.#layers.at(-1)?.set(name, { name, source, body: own });
    };
    definitions.forEach(define);
    define(body, source.name);
    return { name: source.name, source, body };
  }

  /** Forgets afterwards what `act` added. */
  temporarily<T>(act: () => T): T {
    this.#layers.push(new Map());
    try {
      return act();
    } finally {
      this.#layers.pop();
    }
  }

  find(name: string): Template | undefined {
    this.#sought?.add(name);
    return this.#layers.findLast((layer) => layer.has(name))?.get(name);
  }

  /** Throws an ExecError. In a traced run, the tracer's `last` is then the trace of the output. */
  execute(template: Template, dot: Value, trace?: Trace): string {
    if (this.#depth >= MAX_DEPTH)
      failCall(
        `the simulation limits templates to a depth of ${MAX_DEPTH} calls, and ${quoted(template.name)} exceeds it`,
      );
    const frame = new Frame(this, template, dot ?? undefined, trace);
    this.#depth++;
    try {
      runBody(frame);
    } finally {
      this.#depth--;
    }
    if (this.tracer !== undefined) this.tracer.last = { is: 'output', pieces: frame.pieces };
    return frame.output;
  }
}
