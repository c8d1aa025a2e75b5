// Builds the chain of causes of one span or write, nearest first. An object's reasons are steps of a flow
// (observe/observe-story.ts).
import type { Catalog } from '../../api/catalog.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import { actorTitle, objectTitle } from './titles.ts';
import { activity } from './step-actions.ts';
import type { Reason, SpanRow } from './picture-types.ts';

/** A longer chain is shortened to the nearest reasons and the first cause. */
const MAX_REASONS = 10;
/** Protects against a cycle. Real chains of causes are shorter. */
const MAX_STEPS = 2000;

/**
 * Returns the reasons for a step, without the step itself. `span` returns a step by its id, if the trace still contains
 * it.
 */
export function causesOf(
  start: SpanRow,
  span: (id: SpanId) => SpanRow | undefined,
  catalog: Catalog,
): readonly Reason[] {
  const reasons: Reason[] = [];
  let below = start;
  let previous = '';
  for (let step = 0; step < MAX_STEPS && below.cause !== 0; step++) {
    const cause = span(below.cause);
    if (cause === undefined) {
      reasons.push({ text: 'The trace no longer contains the earlier steps', span: 0 });
      break;
    }
    const text = reasonText(cause, below, catalog);
    below = cause;
    if (text === '') continue;
    // Of several spans of one component about the same object, the nearest is the reason.
    const current = `${cause.kind} ${cause.component} ${cause.object}`;
    if (current !== previous) reasons.push({ text, span: cause.id });
    previous = current;
  }
  return reasons.length <= MAX_REASONS ? reasons : [...reasons.slice(0, MAX_REASONS - 1), ...reasons.slice(-1)];
}

/** Steps that only transport a request or a change (serve, commit, watch) are not reasons. */
function reasonText(span: SpanRow, below: SpanRow, catalog: Catalog): string {
  switch (span.kind) {
    case 'serve':
    case 'commit':
    case 'replicate':
    case 'webhook':
    case 'watch':
      return '';
    case 'request':
      // If the chain also contains the step that sent the request, the request would repeat its text.
      return below.kind === 'serve' && span.cause === 0
        ? `${actorTitle(span.component)} sent a request to ${span.verb} ${objectTitle(span.object, catalog)}`
        : '';
    case 'input':
      // The request of an input has its result.
      return `You ${activity({ ...span, code: below.kind === 'request' ? below.code : 0 }, catalog) || `${span.verb} ${objectTitle(span.object, catalog)}`}`.trim();
    case 'runtime':
      // The runtime only executes requests of its kubelet, so only its failures are reasons.
      return span.code >= 400 ? `${actorTitle(span.component)}: ${textOf(span, catalog)}` : '';
    case 'reconcile':
    case 'decide':
    case 'sync':
    case 'packet':
    case 'life':
      return span.did === ''
        ? `${actorTitle(span.component)}: ${textOf(span, catalog)}`
        : `${actorTitle(span.component)} ${span.did}`;
  }
}

function textOf({ wrote, decided, saw, verb, object }: SpanRow, catalog: Catalog): string {
  return (wrote || decided || saw || `${verb} ${objectTitle(object, catalog)}`).replace(/\.$/, '');
}
