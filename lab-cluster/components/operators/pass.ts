// One pass of a rule: runs its steps in order, and collects the status, events and log lines that they ask for.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { isPlainObject } from '../../api/shared/object/plain-object.ts';
import { CelError, CelTimestamp, fromJson, type Value } from '../../api/cel/values.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { parseDuration } from '../../base/text/duration.ts';
import { compiled, COST_LIMIT, filled, guarded } from './expressions.ts';
import { Handle, type PodFacts } from './functions.ts';
import { type JsonMap, toJson } from './json-values.ts';
import type { Rule, Step, Template, Write } from './operator-definition.ts';
import { writeObject, type Writer } from './write-object.ts';
import type { OperatorChange } from './decisions.ts';

/** Nested loops and growing variables of a user's rule must not stop the simulation. */
const MAX_STEPS = 20_000;
const MAX_VALUE_CHARACTERS = 16_000_000;

/** A step cannot go on. It is caught where the pass began. */
class StepProblem extends Error {}

export class Pass {
  /** The rule's object, with the changes that steps have written to it. */
  self: KubeObject | undefined;
  /** Undefined if no step has set a part of the status. */
  status: JsonMap | undefined;
  againMs: number | undefined;
  exitCode: number | undefined;
  readonly changes: OperatorChange[] = [];
  readonly events: JsonMap[] = [];
  readonly lines: string[] = [];
  readonly #writer: Writer;
  readonly #now: string;
  readonly #variables = new Map<string, Value>();
  #steps = 0;

  constructor(sim: Sim, writer: Writer, pod: PodFacts, data: unknown) {
    this.self = writer.owner;
    this.#writer = writer;
    this.#now = sim.clock.timestamp;
    this.#variables
      .set('self', fromJson(this.self))
      .set('now', new CelTimestamp(BigInt(parseDateMs(this.#now)) * 1_000_000n))
      .set('data', fromJson(data))
      .set('cluster', new Handle('Cluster', writer.reads))
      .set('pod', new Handle('Pod', pod));
  }

  /** Returns why the pass failed, or undefined. */
  *run({ steps }: Rule): Task<string | undefined> {
    this.#declare(steps);
    try {
      yield* this.#runAll(steps);
      return undefined;
    } catch (error) {
      if (error instanceof StepProblem) return error.message;
      throw error;
    }
  }

  /** A variable is null until a step sets it, and a list of errors is empty. */
  #declare(steps: readonly Step[]): void {
    for (const step of steps) {
      for (const [name] of step.let) this.#variables.set(name, null);
      if (step.each !== undefined) this.#variables.set(step.each.as, null);
      if (step.write?.errors !== undefined) this.#variables.set(step.write.errors, []);
      this.#declare(step.steps);
    }
  }

  /** Returns false if a step ended the pass. */
  *#runAll(steps: readonly Step[]): Task<boolean> {
    for (const step of steps) {
      const items = step.each === undefined ? [null] : yield* this.#evaluate(step, step.each.list);
      if (!Array.isArray(items)) throw new StepProblem(`${step.path}.each: must be a list`);
      for (const item of items) {
        if (++this.#steps > MAX_STEPS)
          throw new StepProblem(`${step.path}: a pass must not have more than ${MAX_STEPS} steps`);
        if (step.each !== undefined) this.#variables.set(step.each.as, fromJson(item));
        const applies = step.if === undefined || (yield* this.#evaluate(step, step.if));
        if (typeof applies !== 'boolean') throw new StepProblem(`${step.path}.if: must be true or false`);
        if (applies && !(yield* this.#runOne(step))) return false;
      }
    }
    return true;
  }

  *#runOne(step: Step): Task<boolean> {
    for (const [name, template] of step.let) {
      const value = yield* this.#fill(step, template);
      if ((JSON.stringify(value) ?? '').length > MAX_VALUE_CHARACTERS)
        throw new StepProblem(`${step.path}.let.${name}: the value is too large`);
      this.#variables.set(name, fromJson(value));
    }
    if (step.write !== undefined) yield* this.#write(step, step.write);
    if (step.status !== undefined) this.#setStatus(yield* this.#fillMap(step, 'status'));
    if (step.condition !== undefined) this.#setCondition(yield* this.#fillMap(step, 'condition'));
    if (step.removeCondition !== undefined) {
      const conditions = this.#conditions().filter(({ type }) => type !== step.removeCondition);
      this.#setStatus({ conditions: conditions.length === 0 ? null : conditions });
    }
    if (step.event !== undefined) this.events.push(yield* this.#fillMap(step, 'event'));
    if (step.log !== undefined) this.lines.push(textOf(yield* this.#fill(step, step.log)));
    if (!(yield* this.#runAll(step.steps))) return false;
    if (step.again !== undefined) {
      const delay = parseDuration(textOf(yield* this.#fill(step, step.again)));
      if (typeof delay === 'string') throw new StepProblem(`${step.path}.again: must be a duration such as 30s`);
      this.againMs = Math.min(this.againMs ?? Infinity, Number(delay / 1_000_000n));
    }
    this.exitCode = step.exit;
    return !step.stops && step.exit === undefined;
  }

  *#write(step: Step, write: Write): Task<void> {
    const written = yield* writeObject(this.#writer, write, yield* this.#fill(step, write.object));
    if ('error' in written) {
      if (write.errors === undefined) throw new StepProblem(`${step.path}.${write.verb}: ${written.error}`);
      const earlier = this.#variables.get(write.errors);
      this.#variables.set(write.errors, [...(Array.isArray(earlier) ? (earlier as Value[]) : []), written.error]);
      return;
    }
    if (written.change !== undefined) this.changes.push(written.change);
    if (written.stored !== undefined && written.stored.metadata.uid === this.self?.metadata.uid)
      this.self = written.stored;
  }

  #presentStatus(): JsonMap {
    const status = this.status ?? (this.self as { readonly status?: unknown } | undefined)?.status;
    return isPlainObject(status) ? status : {};
  }

  #conditions(status = this.#presentStatus()): readonly JsonMap[] {
    return Array.isArray(status['conditions']) ? status['conditions'].filter(isPlainObject) : [];
  }

  #setStatus(fields: JsonMap): void {
    this.status = Object.fromEntries(
      Object.entries({ ...this.#presentStatus(), ...fields }).filter(([, value]) => value !== null),
    );
  }

  #setCondition(given: JsonMap): void {
    const conditions = this.#conditions();
    const at = conditions.findIndex(({ type }) => type === given['type']);
    // YAML reads an unquoted True as a boolean, and an expression gives one.
    const status = typeof given['status'] === 'boolean' ? (given['status'] ? 'True' : 'False') : given['status'];
    const stored = (this.self as { readonly status?: unknown } | undefined)?.status;
    const before = this.#conditions(isPlainObject(stored) ? stored : {}).find(({ type }) => type === given['type']);
    const lastTransitionTime =
      (before?.['status'] === status ? before?.['lastTransitionTime'] : undefined) ?? this.#now;
    const condition = { lastTransitionTime, ...given, ...(status === undefined ? {} : { status }) };
    this.#setStatus({ conditions: at < 0 ? [...conditions, condition] : conditions.with(at, condition) });
  }

  *#fillMap(step: Step, field: 'status' | 'condition' | 'event'): Task<JsonMap> {
    const value = yield* this.#fill(step, step[field]);
    if (!isPlainObject(value)) throw new StepProblem(`${step.path}.${field}: must be a map`);
    return value;
  }

  #fill(step: Step, template: Template): Task<unknown> {
    return filled(template, (expression) => this.#evaluate(step, expression));
  }

  *#evaluate({ path }: Step, expression: string): Task<unknown> {
    const program = compiled(expression, [...this.#variables.keys()]);
    if (typeof program === 'string') throw new StepProblem(`${path}: ${program}`);
    for (;;) {
      const value = guarded(() => program((name) => this.#variables.get(name), COST_LIMIT).value);
      if (yield* this.#writer.reads.loadWanted()) continue;
      const json = value instanceof CelError ? value : guarded(() => toJson(value));
      if (json instanceof CelError)
        throw new StepProblem(`${path}: ${json.message}, in ${expression.trim().replace(/\s+/g, ' ').slice(0, 120)}`);
      return json;
    }
  }
}

export function textOf(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
}
