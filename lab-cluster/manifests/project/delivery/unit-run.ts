// One run of a tool for one unit: what it knows, and the steps that it records.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isEqual } from '../../../clients/kubectl/values.ts';
import { type Batch, unitKey, type Version } from './batches.ts';
import type { Unit, UnmodelledOption } from './delivery-types.ts';
import { withValuesOf } from './ignored-fields.ts';
import { isTarget, type Item } from './items.ts';
import { causesOf, refusalOf } from './refusal.ts';
import type { DeliverOptions, Step, StepResult } from './step-types.ts';
import type { ToolRules } from './tool-rules.ts';
import type { Writer } from './writer.ts';

/** One call of `establish` or `deliver`. */
export interface Round {
  readonly writer: Writer;
  readonly version: Version;
  readonly options: DeliverOptions;
  /** From 1. */
  readonly number: number;
  readonly isLenient: boolean;
  /** By ID: what the version before had. */
  readonly earlier: ReadonlyMap<string, { readonly item: Item; readonly unit: Unit }>;
  /**
   * By ID: the unit that has written the object last. It stands for the labels with which Argo CD and Flux track
   * objects.
   */
  readonly owners: Map<string, Unit>;
  /** Those of the established version. It counts as running, so they stop nothing later. */
  readonly oldRejections: Set<string>;
  readonly steps: Step[];
}

export const MAX_LENIENT_WAIT_MS = 60_000;
const MAX_LENIENT_READY_MS = 300_000;

export class UnitRun {
  readonly round: Round;
  readonly batch: Batch;
  readonly rules: ToolRules;
  readonly writer: Writer;
  /** The last step of each item that has one. */
  readonly results = new Map<Item, StepResult>();
  /** By ID: what the unit has sent before. */
  inventory: ReadonlyMap<string, Item> = new Map();
  hasFailed = false;
  /** The tool refuses to prune all objects. */
  isEmptied = false;

  constructor(round: Round, batch: Batch, rules: ToolRules) {
    this.round = round;
    this.batch = batch;
    this.rules = rules;
    this.writer = round.writer;
  }

  get timeoutMs(): number {
    const { options, isLenient } = this.round;
    return Math.min(this.rules.timeoutMs, options.maxWaitMs ?? Infinity, isLenient ? MAX_LENIENT_WAIT_MS : Infinity);
  }

  /** The wait for ready objects. A lenient run waits only before hooks, which may need the application. */
  get readyTimeoutMs(): number {
    return this.round.isLenient ? Math.min(this.rules.timeoutMs, MAX_LENIENT_READY_MS) : this.timeoutMs;
  }

  /** Without an item, the step is about the whole unit. */
  record(item: Item | undefined, result: StepResult): undefined {
    const { steps, options } = this.round;
    const { delivery, parts } = this.batch;
    const step: Step = {
      ...result,
      object: item && ('after' in result ? { ...item.object, name: result.after.metadata.name } : item.object),
      manifest: item?.manifest,
      path: item?.path ?? parts[0]?.path ?? '',
      delivery,
      atUs: this.writer.clock.nowUs,
    };
    if (item !== undefined) this.results.set(item, result);
    steps.push(step);
    options.onStep?.(step);
  }

  /** A text is the tool's own refusal. */
  reject(item: Item | undefined, reason: Status | string, before?: KubeObject): undefined {
    const { oldRejections, isLenient } = this.round;
    const isOwn = typeof reason === 'string';
    const { message, field } = refusalOf(isOwn ? { lines: [reason] } : { status: reason, lines: [] });
    const key = `${item?.id} ${message}`;
    if (isLenient) oldRejections.add(key);
    this.hasFailed ||= !oldRejections.has(key);
    const named = message.startsWith('no matches for kind') ? ['apiVersion'] : field;
    const causes = isOwn ? undefined : causesOf(reason);
    this.record(item, {
      type: 'rejected',
      by: isOwn ? 'tool' : 'server',
      isShared: oldRejections.has(key),
      message,
      field: named,
      causes,
      before,
    });
  }

  /** Records nothing for a manifest that stays the same. */
  skip(item: Item, why: Extract<StepResult, { type: 'not applied' }>['why']): undefined {
    const old = this.inventory.get(item.id) ?? this.round.earlier.get(item.id)?.item;
    if (!this.results.has(item) && !isEqual(item.written, old?.written))
      this.record(item, { type: 'not applied', why });
  }

  /** A new random value counts, too. */
  differs({ id, sent }: Item): boolean {
    const { item, unit } = this.round.earlier.get(id) ?? {};
    return !isEqual(sent, (this.inventory.get(id) ?? (this.other(unit) ? undefined : item))?.sent);
  }

  /** The object changes, and the tool overlooks all of that. */
  ignoresChange(item: Item): boolean {
    const { keepsIgnoredFields, skipsUnchanged, ignoredFields } = this.rules;
    if (ignoredFields.length === 0 || !(keepsIgnoredFields || skipsUnchanged) || item.options.hook !== undefined)
      return false;
    const old = this.inventory.get(item.id)?.sent;
    return old !== undefined && this.differs(item) && isEqual(old, this.withIgnoredFieldsOf(old, item.sent));
  }

  withIgnoredFieldsOf<T>(live: unknown, manifest: T): T {
    return withValuesOf(
      live,
      manifest,
      this.rules.ignoredFields.filter(({ isExact }) => isExact),
    );
  }

  #mayIgnoreChange({ id, sent }: Item): boolean {
    const { keepsIgnoredFields, skipsUnchanged, ignoredFields } = this.rules;
    const old = this.inventory.get(id)?.sent;
    if (old === undefined || ignoredFields.every(({ isExact }) => isExact)) return false;
    const atMost = withValuesOf(old, sent, ignoredFields);
    return (
      !isEqual(atMost, this.withIgnoredFieldsOf(old, sent)) &&
      (keepsIgnoredFields || (skipsUnchanged && isEqual(atMost, old)))
    );
  }

  /** Undefined for this run's own unit. */
  other(unit: Unit | undefined): Unit | undefined {
    return unit && unitKey(unit) !== unitKey(this.batch.delivery.unit) ? unit : undefined;
  }

  /** A first installation writes every object, so that its caller can judge them all. */
  unmodelled(item: Item): UnmodelledOption | undefined {
    if (this.round.number === 1) return undefined;
    const name = item.options.unmodelled ?? (this.#mayIgnoreChange(item) ? 'ignoreDifferences' : undefined);
    return name === undefined
      ? this.batch.delivery.unmodelled.find(({ targets }) => isTarget(item, targets))
      : { name };
  }
}
