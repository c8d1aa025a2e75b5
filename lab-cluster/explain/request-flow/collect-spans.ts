// Reads the spans of one action from the trace, in one pass. It has no limit, so that the counts of a flow are
// complete.
import type { SpanId } from '../../base/sim/sim.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import type { FlowSource } from './flow-source.ts';
import { LaterActions } from './later-actions.ts';
import { Links } from './links.ts';
import { isWork, SpanTree } from './span-tree.ts';
import { withoutBystanders } from './bystanders.ts';
import { foundNoNode } from '../../components/scheduler/decisions.ts';

const MAX_CAUSES = 120;
/** How long a flow follows background work. An autoscaler waits five minutes before it removes pods. */
const BACKGROUND_US = 480_000_000;
/** Actions that follow each other so closely share the work that both have caused. */
const TOGETHER_US = 10_000_000;
/** The flow of a component's span begins after the last pause of this length among its causes. */
const PAUSE_US = 10_000_000;

/** `roots` are the inputs of the action, of which `first` is the oldest. */
export function spansOfAction(source: FlowSource, first: SpanRow, roots: readonly SpanId[]): SpanTree {
  const tree = new SpanTree(source);
  const own = new Set(roots);
  const links = new Links(tree);
  const later = new LaterActions(tree, first);
  for (const span of bothRings(source, first.startUs, first.startUs + BACKGROUND_US)) {
    if (own.has(span.id)) {
      tree.add(span);
      continue;
    }
    const causes = links.causesOf(span);
    const cause = tree.get(span.cause);
    const rival = later.behind(span, causes);
    const isShared = rival === undefined || rival.startUs < first.startUs + TOGETHER_US;
    const isChild = cause !== undefined && follows(span, cause);
    const link =
      isChild || !isShared || span.object.startsWith('events/')
        ? undefined
        : links.parentOf(span, causes, later.has(span.cause));
    const isOwn = isChild && (isShared || causes.every((id) => !later.has(id) || source.span(id)?.kind === 'watch'));
    const isFruitless =
      rival !== undefined && tree.facts(span, foundNoNode) !== undefined && tree.workOn(span.object).length > 0;
    if ((isOwn || link !== undefined) && !isFruitless && !later.hasChanged(span.object)) {
      tree.add(link === undefined ? span : source.withCause(span, link));
      if (tree.get(link ?? 0)?.kind === 'runtime') tree.sequel.add(span.id);
      links.note(span, causes);
    } else later.note(span, rival);
  }
  return withoutBystanders(tree);
}

/** A component's span with its causes and effects. Causes that lead back to the cluster's boot are left out. */
export function spansAround(source: FlowSource, focus: SpanRow): SpanTree {
  const causes = [focus];
  for (let cause = source.span(focus.cause); cause && causes.length < MAX_CAUSES; cause = source.span(cause.cause)) {
    if (cause.endUs >= 0 && (causes.at(-1) ?? focus).startUs - cause.endUs > PAUSE_US) break;
    causes.push(cause);
  }
  const nearest = Math.max(causes.slice(0, 4).findIndex(isWork), causes[1]?.kind === 'request' ? 1 : 0);
  const chain =
    causes.at(-1)?.kind === 'input' && causes.at(-2)?.verb !== 'start' ? causes : causes.slice(0, nearest + 1);
  const ids = new Set(chain.map(({ id }) => id));
  const effects = new Set([focus.id]);
  const tree = new SpanTree(source);
  const links = new Links(tree);
  const later = new LaterActions(tree, focus);
  for (const span of bothRings(source, (chain.at(-1) ?? focus).startUs, focus.startUs + BACKGROUND_US)) {
    const cause = tree.get(span.cause);
    const rival = later.behind(span, links.causesOf(span));
    if (ids.has(span.id)) tree.add(span);
    else if (cause === undefined || rival !== undefined) later.note(span, rival);
    else if (follows(span, cause) && !later.hasChanged(span.object)) {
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
    for (; other && (other.startUs < span.startUs || (span.cause % 2 === 1 && other.id <= span.cause)); other = next())
      yield other;
    yield span;
  }
  for (; other; other = next()) yield other;
}
