// The state of one call of a template, and the error that ends it.
import { bytesOfString, quoted } from './strings.ts';
import { MAX_STEPS, MAX_TEXT_LENGTH } from './limits.ts';
import { type Body, type Culprit, type Range, textOfNode } from './syntax.ts';
import type { TemplateFunction, TemplateFunctions } from './template-function.ts';
import type { Piece, Site, TemplateSource, Trace, Traced, Tracer } from './trace.ts';
import type { GoMap, GoValue } from './values.ts';

/** Undefined is Go's invalid value, which prints as `<no value>`. Null is a nil in a map or a list. */
export type Value = GoValue | undefined;

export interface Template {
  readonly name: string;
  readonly source: TemplateSource;
  readonly body: Body;
}

export interface RunOptions {
  /** Besides Go's builtins. */
  readonly functions: TemplateFunctions;
  /** Go's option `missingkey`. */
  readonly missingKey: 'invalid' | 'zero' | 'error';
  /** The methods of a map with a named type. */
  readonly methodOf?: (map: GoMap, name: string) => TemplateFunction | undefined;
  readonly tracer?: Tracer | undefined;
}

/** What all calls of one rendering share. */
export interface Run extends RunOptions {
  steps: number;
  find(name: string): Template | undefined;
  execute(template: Template, dot: Value, trace?: Trace): string;
}

export interface Failure {
  readonly action: Range;
  readonly culprit: Culprit;
  /** The values that caused it, in a traced run. */
  readonly inputs?: readonly Traced[] | undefined;
  readonly cause?: Error;
}

/** Its message is that of Go. Its cause is the error of a function. */
export class ExecError extends Error {
  /** `name:line:column`. */
  readonly location: string;
  readonly site: Site;
  readonly inputs: readonly Traced[];
  /** The `template` actions that it passed, from the nearest. */
  readonly through: Site[] = [];
  /** The simulation stopped the template, and Go would have gone on. */
  isLimit = false;

  constructor({ name, source }: Template, problem: string, { action, culprit, inputs = [], cause }: Failure) {
    const lines = source.text.slice(0, culprit.at).split('\n');
    const location = `${source.name}:${lines.length}:${bytesOfString(lines.at(-1) ?? '').length}`;
    super(`template: ${location}: executing ${quoted(name)} at <${textOfNode(culprit)}>: ${problem}`, { cause });
    this.location = location;
    this.site = { source, start: action.start, end: action.end };
    this.inputs = inputs;
  }
}

export class Frame {
  readonly run: Run;
  readonly template: Template;
  readonly tracer: Tracer | undefined;
  /** The variables, and the dot of each block. */
  readonly slots: Value[];
  readonly traces: (Trace | undefined)[];
  readonly pieces: Piece[] = [];
  output = '';

  constructor(run: Run, template: Template, dot: Value, trace: Trace | undefined) {
    this.run = run;
    this.template = template;
    this.tracer = run.tracer;
    this.slots = [dot, dot];
    this.traces = [trace, trace];
  }

  /** Stores the value that was evaluated last. */
  store(slot: number, value: Value): void {
    this.slots[slot] = value;
    if (this.tracer !== undefined) this.traces[slot] = this.tracer.last;
  }

  /** The value that was evaluated last, with its trace. */
  traced(value: Value): Traced {
    return { value, trace: this.tracer?.last };
  }

  site({ start, end }: Range): Site {
    return { source: this.template.source, start, end };
  }

  write(text: string, range: Range, printed?: Traced): void {
    const start = this.output.length;
    this.output += text;
    if (this.tracer !== undefined)
      this.pieces.push({ start, end: this.output.length, site: this.site(range), printed });
  }

  /** Counts work, and ends a template that does too much of it. */
  spend(steps: number, action: Range, culprit: Culprit): void {
    this.run.steps += steps;
    if (this.run.steps > MAX_STEPS)
      this.stop(`the simulation limits a rendering to ${MAX_STEPS} steps`, { action, culprit });
    if (this.output.length > MAX_TEXT_LENGTH)
      this.stop(`the simulation limits a text to ${MAX_TEXT_LENGTH} characters`, { action, culprit });
  }

  fail(problem: string, failure: Failure): never {
    throw new ExecError(this.template, problem, failure);
  }

  stop(limit: string, failure: Failure): never {
    throw Object.assign(new ExecError(this.template, limit, failure), { isLimit: true });
  }
}
