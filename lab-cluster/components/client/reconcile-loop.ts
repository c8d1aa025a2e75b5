// The loop of every controller: take a key from the queue, reconcile it, and record the result in the trace.
// Models the worker functions of pkg/controller (processNextWorkItem).
import type { KubeObject } from '../../api/shared/object/object.ts';
import { outcomeOf } from '../../base/sim/decision.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import type { Context, Sim, SpanEnd, Task } from '../../base/sim/sim.ts';
import type { WorkQueue } from './work-queue.ts';

/** What a controller decided in one pass. */
export type PassReport = SpanEnd;

/**
 * The result of a pass: the desired state is reached, the key must be checked again later, or the pass failed and is
 * retried.
 */
export type Outcome =
  | { readonly kind: 'done'; readonly report: PassReport }
  | { readonly kind: 'requeueAfter'; readonly delayMs: number; readonly report: PassReport }
  | { readonly kind: 'retry'; readonly why: string; readonly report: PassReport };

export function done(report: PassReport): Outcome {
  return { kind: 'done', report };
}

export function requeueAfter(delayMs: number, report: PassReport): Outcome {
  return { kind: 'requeueAfter', delayMs, report };
}

/** Retries the key with back-off. `why` is the response that caused the failure. */
export function retry(why: Status | string, report: PassReport = {}): Outcome {
  return {
    kind: 'retry',
    why: typeof why === 'string' ? why : (why.message ?? why.reason ?? `code ${why.code}`),
    report,
  };
}

export interface ReconcileLoop {
  readonly queue: WorkQueue;
  /** Number of keys that are reconciled at the same time. */
  readonly workers: number;
  /** The object that the trace shows for a key, for example `deployments/default/web`. */
  nameOf(key: string): string;
  /** The cached object of a key. A pass that is more than routine records its UID and revision. */
  objectOf?(key: string): KubeObject | undefined;
  reconcile(ctx: Context, key: string): Task<Outcome>;
}

export function startReconcileLoop(sim: Sim, loop: ReconcileLoop): void {
  for (let worker = 0; worker < loop.workers; worker++) sim.spawn(work(sim, loop));
}

function* work(sim: Sim, { queue, nameOf, objectOf, reconcile }: ReconcileLoop): Task<void> {
  for (;;) {
    const { key, ctx, turn } = yield* queue.take();
    turn.object = nameOf(key);
    const span = sim.trace.start('reconcile', ctx, { object: turn.object, verb: 'reconcile' });
    const object = objectOf?.(key);
    turn.pass = span.span;
    turn.cached = Number(object?.metadata.resourceVersion ?? 0);
    const outcome = yield* reconcile(span, key);
    const report = withInput(outcome.report, object);
    sim.trace.end(span, outcome.kind === 'retry' ? { ...report, retryReason: outcome.why } : report);
    if (outcome.kind === 'retry') {
      queue.addRateLimited(key, span);
    } else {
      queue.forget(key);
      if (outcome.kind === 'requeueAfter') queue.addAfter(key, outcome.delayMs, span);
    }
    queue.done(key);
  }
}

/** Routine reports stay as they are, so that the trace can share them. */
function withInput(report: PassReport, object: KubeObject | undefined): PassReport {
  if (object === undefined || outcomeOf(report) === 'unchanged') return report;
  const revision = Number(object.metadata.resourceVersion);
  return Object.assign({ uid: object.metadata.uid }, report, { reads: report.reads?.concat(revision) ?? [revision] });
}
