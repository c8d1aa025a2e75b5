// Carries out the waves of a unit, until one fails.
import { groupOf } from '../../../api/custom/catalog-for.ts';
import { isServedGroup } from '../../../api/registry.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { readinessOf, type WaitGoal } from '../../../clients/kubectl/kstatus.ts';
import type { ApplyTarget } from '../../../clients/kubectl/apply-object.ts';
import { stringAt, valueAt } from '../../../clients/kubectl/values.ts';
import { isTarget, type Item } from './items.ts';
import { prune, type Pruning } from './prune-item.ts';
import type { UnitRun } from './unit-run.ts';
import { wavesOf, type Work } from './waves.ts';
import { type Pending, prepare, recordLoss, send } from './write-item.ts';

type Stored = Pending & { readonly after: KubeObject };
type Ending = 'succeeded' | 'failed' | 'timed out' | 'excused';

export function runWaves(run: UnitRun, work: Work, pruning: Pruning): void {
  const { writer, rules, round } = run;
  const stored = new Map<Item, Stored>();
  const endedHooks: (Stored & { readonly result: Ending })[] = [];
  const cleanUp = (): void => {
    for (const { item, target, result } of endedHooks.splice(0).toReversed()) {
      if (round.options.keepsHookPods && ['Job', 'Pod'].includes(target.resource.kind)) continue;
      const hasFailed = rules.deletesHooksBy === 'run' ? run.hasFailed || work.action === 'fail' : isFailed(result);
      if (item.options.hook?.deletes.includes(hasFailed ? 'failed' : 'succeeded')) writer.delete(target, 'Background');
    }
  };
  const waves = wavesOf(rules.runsHooks ? work : { ...work, hooks: [] }, rules);
  for (const [
    index,
    { prunes = [], writes = [], awaits = [], event = '', awaitsDeletions, cleansUp },
  ] of waves.entries()) {
    if (run.hasFailed) break;
    if (index > 0 && !round.isLenient) writer.until(rules.waveDelayMs, () => false);
    const deleted = new Map<Item, ApplyTarget | undefined>();
    for (const item of prunes) deleted.set(item, prune(run, item, pruning));
    for (const each of run.hasFailed ? [] : writeAll(run, writes)) {
      const { item, before } = each;
      if (item.options.hook === undefined) stored.set(item, each);
      else {
        const { result, after } = awaitOne(run, each, 'hook', run.timeoutMs);
        run.record(item, { type: 'hook', event, result, before, after });
        endedHooks.push({ ...each, result });
        run.hasFailed ||= isFailed(result);
      }
    }
    if (awaitsDeletions) awaitDeletions(run, deleted);
    // The old version only needs to be ready for its hooks.
    const mustWait =
      !round.isLenient || waves.slice(index + 1).some((wave) => wave.writes?.some(({ options }) => options.hook));
    if (mustWait && !run.hasFailed)
      awaitReady(
        run,
        awaits.flatMap((item) => stored.get(item) ?? []),
      );
    if (cleansUp) cleanUp();
  }
  cleanUp();
}

export function writeAll(run: UnitRun, all: readonly Item[]): readonly Stored[] {
  const { rejectionStops } = run.rules;
  const items = all.filter((item) => run.results.get(item)?.type !== 'rejected');
  const checked = rejectionStops === 'its wave' && !run.round.isLenient ? dryRun(run, items) : undefined;
  const stored: Stored[] = [];
  for (const item of items) {
    const pending = checked === undefined ? prepare(run, item) : checked.get(item);
    if (pending === undefined) continue;
    const after = send(run, pending);
    if (after !== undefined)
      stored.push({ ...pending, after, target: { ...pending.target, name: after.metadata.name } });
    else if (run.hasFailed && rejectionStops === 'the rest, if a creation' && !pending.before && run.inventory.size > 0)
      break;
  }
  return stored;
}

/** Returns the writes that may follow. Force already deletes here, even if another object then stops the wave. */
function dryRun(run: UnitRun, items: readonly Item[]): ReadonlyMap<Item, Pending> {
  const checked = new Map<Item, Pending>();
  for (const item of items) {
    const pending = prepare(run, item);
    if (pending === undefined) continue;
    if ((pending.before && !run.differs(item)) || send(run, pending, { isDryRun: true })) checked.set(item, pending);
  }
  if (!run.hasFailed) return checked;
  for (const pending of checked.values()) recordLoss(run, pending);
  return new Map();
}

/** Its controller, such as that of Applications, would remove the finalizer, but is not simulated. */
function hasOwnFinalizer({ sent }: Item): boolean {
  return (
    valueAt(sent, ['metadata', 'finalizers', 0]) !== undefined &&
    !isServedGroup(groupOf(stringAt(sent, 'apiVersion') ?? ''))
  );
}

function awaitDeletions(run: UnitRun, deleted: ReadonlyMap<Item, ApplyTarget | undefined>): void {
  for (const [item, target] of deleted)
    if (
      target !== undefined &&
      !hasOwnFinalizer(item) &&
      !run.hasFailed &&
      !run.writer.untilGone(target, run.timeoutMs)
    )
      run.reject(item, 'the tool waits for its deletion, but a finalizer holds it', run.writer.read(target));
}

/** Simplified: the rules of kstatus, which Helm 4 and Flux use, also decide for Helm 3 and Argo CD. */
function awaitReady(run: UnitRun, objects: readonly Stored[]): void {
  const { clock } = run.writer;
  const goal = run.rules.waitsForJobs ? 'jobs' : 'ready';
  const endMs = clock.nowUs / 1000 + run.readyTimeoutMs;
  for (const each of objects) {
    const { item, before } = each;
    // The old version counts as running, so what was not ready in it stops nothing.
    const wasUnready =
      before !== undefined && !run.differs(item) && readinessOf(before, goal, clock.dateMs).status !== 'Current';
    if (wasUnready || !isTarget(item, run.rules.healthChecks) || valueAt(each.after, ['spec', 'paused']) === true)
      continue;
    const { result, after } = awaitOne(run, each, goal, endMs - clock.nowUs / 1000);
    if (isFailed(result)) run.record(item, { type: 'not ready', after });
    run.hasFailed ||= isFailed(result);
  }
}

function awaitOne(
  run: UnitRun,
  stored: Stored,
  goal: WaitGoal,
  limitMs: number,
): { result: Ending; after: KubeObject } {
  const { writer, round } = run;
  let { after } = stored;
  let { status } = readinessOf(after, goal, writer.clock.dateMs);
  const hasEnded = (): boolean => {
    const live = writer.read(stored.target);
    after = live ?? after;
    ({ status } = readinessOf(live, goal, writer.clock.dateMs));
    return status !== 'InProgress' && status !== 'Terminating';
  };
  if (status !== 'Current') writer.until(limitMs, hasEnded);
  // A Job with a short time to live can be gone between two looks.
  if (status === 'Current' || status === 'NotFound') return { result: 'succeeded', after };
  if (round.isLenient || round.options.excuses?.(after)) return { result: 'excused', after };
  return { result: status === 'Failed' ? 'failed' : 'timed out', after };
}

function isFailed(result: Ending): boolean {
  return result === 'failed' || result === 'timed out';
}
