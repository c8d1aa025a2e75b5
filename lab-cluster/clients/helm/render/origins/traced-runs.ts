// Runs templates again with a tracer, and only those that a caller asks about, if that gives the same result.
import { ExecError } from '../../../go-template/frame.ts';
import type { Tracer } from '../../../go-template/trace.ts';
import type { ChartEngine, Output } from '../engine.ts';

export interface TracingEngine {
  readonly engine: ChartEngine;
  readonly tracer: Tracer;
}

export interface TracedResult {
  readonly result: Output | ExecError;
  readonly tracer: Tracer;
}

export class TracedRuns {
  readonly #create: () => TracingEngine;
  readonly #known = new Map<string, TracedResult>();
  #alone: TracingEngine | undefined;
  #inOrder: TracingEngine | undefined;
  #done = 0;

  /** `create` makes an engine in the state before the first template. */
  constructor(create: () => TracingEngine) {
    this.#create = create;
  }

  /** `first` is what the template gave without a tracer. */
  of(name: string, first: Output | ExecError): TracedResult {
    const known = this.#known.get(name);
    if (known !== undefined) return known;
    const { engine, tracer } = (this.#alone ??= this.#create());
    const template = engine.runnable.find((other) => other.name === name);
    const result = template === undefined ? first : engine.run(template);
    if (textOfResult(result) === textOfResult(first)) this.#known.set(name, { result, tracer });
    else this.#runUpTo(name);
    return this.#known.get(name) ?? { result: first, tracer };
  }

  /** Earlier templates may have changed the values, or drawn random numbers. */
  #runUpTo(name: string): void {
    const { engine, tracer } = (this.#inOrder ??= this.#create());
    for (const template of engine.runnable.slice(this.#done)) {
      this.#done++;
      this.#known.set(template.name, { result: engine.run(template), tracer });
      if (template.name === name) return;
    }
  }
}

function textOfResult(result: Output | ExecError): string {
  return result instanceof ExecError ? result.message : result.value;
}
