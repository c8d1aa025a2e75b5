// Reads the spans of one action from the trace, in one pass. It has no limit, so that the counts of a flow are complete.
import type { SpanId } from '../../../base/sim/sim.ts';
import type { SpanRow } from '../picture-types.ts';
import type { FlowSource } from './flow-source.ts';
import { SHARED_WORK_US, SharedWork, TIMER_US } from './shared-work.ts';
import { isRead, isWork, SpanTree } from './span-tree.ts';

const MAX_CAUSES = 120;

/** `roots` are the inputs of the action, of which `first` is the oldest. */
export function spansOfAction(source: FlowSource, first: SpanRow, roots: readonly SpanId[]): SpanTree {
  const tree = new SpanTree(source);
  const own = new Set(roots);
  const shared = new SharedWork(source, first);
  const ofLaterActions = new Set<SpanId>();
  const changedLater = new Set<string | undefined>();
  for (const span of bothRings(source, first.startUs, first.startUs + TIMER_US)) {
    const isEarly = span.startUs < first.startUs + SHARED_WORK_US;
    const cause = tree.get(span.cause);
    if (own.has(span.id)) tree.add(span);
    else if (span.kind === 'input') {
      if (span.id < first.id || isRead(span) || span.verb === 'close' || span.verb === 'dry-run') continue;
      ofLaterActions.add(span.id);
      tree.undisturbedUntilUs = Math.min(tree.undisturbedUntilUs, span.startUs - 1);
    } else if (ofLaterActions.has(span.cause)) {
      ofLaterActions.add(span.id);
      if (span.kind === 'commit' && !isEarly) changedLater.add(source.objectOfKey(span.object));
    } else if (cause === undefined) {
      const known = shared.knownCauseOf(span);
      const adopter = known ?? shared.likelyCauseOf(span);
      if (adopter === undefined) continue;
      tree.add({ ...span, cause: adopter });
      if (known === undefined) tree.guesses.set(span.id, span.id);
      shared.note(span);
    } else if (follows(span, cause) && !changedLater.has(span.object)) {
      tree.add(span);
      shared.note(span);
    }
  }
  return tree;
}

/** A component's span with its causes and effects. Causes that lead back to the cluster's boot are left out. */
export function spansAround(source: FlowSource, focus: SpanRow): SpanTree {
  const causes = [focus];
  for (let cause = source.span(focus.cause); cause && causes.length < MAX_CAUSES; cause = source.span(cause.cause)) causes.push(cause);
  const nearest = Math.max(causes.slice(0, 4).findIndex(isWork), causes[1]?.kind === 'request' ? 1 : 0);
  const chain = causes.at(-1)?.kind === 'input' && causes.at(-2)?.verb !== 'start' ? causes : causes.slice(0, nearest + 1);
  const ids = new Set(chain.map(({ id }) => id));
  const effects = new Set([focus.id]);
  const tree = new SpanTree(source);
  for (const span of bothRings(source, (chain.at(-1) ?? focus).startUs, focus.startUs + TIMER_US)) {
    const cause = tree.get(span.cause);
    if (ids.has(span.id)) tree.add(span);
    else if (cause !== undefined && follows(span, cause)) {
      if (effects.has(cause.id)) effects.add(span.id);
      // A cause keeps all its requests, so that its counts are true.
      if (effects.has(span.id) || !(span.kind === 'watch' || isWork(span))) tree.add(span);
    }
  }
  return tree;
}

function follows(span: SpanRow, cause: SpanRow): boolean {
  // The boot of a machine that the cloud has started is left out, like that of the cluster.
  if (span.kind === 'packet' || (span.kind === 'life' && cause.component === 'cloud')) return false;
  if (cause.kind === 'input' || cause.kind === 'request') return true;
  if (span.object.startsWith('events/') || span.object.startsWith('leases/')) return false;
  return !span.background || cause.background || span.component === 'horizontal-pod-autoscaler';
}

/** In the order of time, and each span after its cause. */
function* bothRings(source: FlowSource, fromUs: number, backgroundUntilUs: number): Iterable<SpanRow> {
  const others = source.spansFrom(fromUs, 'background')[Symbol.iterator]();
  const next = (): SpanRow | undefined => {
    const result = others.next();
    return result.done === true || result.value.startUs > backgroundUntilUs ? undefined : result.value;
  };
  let other = next();
  for (const span of source.spansFrom(fromUs, 'foreground')) {
    for (; other && (other.startUs < span.startUs || (span.cause % 2 === 1 && other.id <= span.cause)); other = next()) yield other;
    yield span;
  }
  for (; other; other = next()) yield other;
}
