// The API server refuses a write of a controller, or one of the user's several writes. A refusal that a retry has
// overcome is no step.
import type { SpanRow } from '../../view-model/picture-types.ts';
import { actorOf } from '../actors.ts';
import { defineStepRule } from '../step-rule.ts';
import { messageOf, requestVerb } from '../messages.ts';
import { refusalStep } from '../request-steps.ts';
import { isRead, type SpanTree } from '../span-tree.ts';
import { say, strong, titleOf } from '../wording.ts';
import { denialClause } from '../subjects/access-words.ts';
import { denialOf, furtherSentences, refusalOf } from '../gates.ts';
import { requestRefused } from '../../../components/apiserver/decisions.ts';

/** Controllers expect conflicts and missing objects, and retry while the API server is down. */
const LASTING: ReadonlySet<number> = new Set([400, 403, 422, 429, 500]);

/** For each kind of request, the first refusal after its last success. */
const lastingRefusals = new WeakMap<SpanTree, ReadonlyMap<string, SpanRow>>();

export const refusal = defineStepRule({
  role: 'failure',
  find(span, tree) {
    if (span.kind !== 'request' || span.code < 400 || isRead(span)) return undefined;
    const serve = tree.children(span, 'serve').at(-1);
    if (serve === undefined || !serve.component.startsWith('kube-apiserver')) return [];
    const isEnding = tree
      .facts(serve, requestRefused)
      ?.status.details?.causes?.some(({ reason }) => reason === 'NamespaceTerminating');
    const isRoutine = !LASTING.has(span.code) || /\/(?:status|token)$/.test(span.object) || isEnding;
    if (isRoutine && span.component !== 'kubectl') return [];
    // A drain retries an eviction until the end.
    const keepsPlace = span.component === 'kubectl' && !span.object.endsWith('/eviction');
    return refusalsIn(tree).get(requestKey(span)) === span
      ? [
          {
            span,
            topic: `${span.component} ${span.verb} ${span.code} ${refusalOf(tree, serve).fact}`,
            writes: [],
            keepsPlace,
          },
        ]
      : [];
  },
  describe(acts, tree) {
    const [{ span }] = acts;
    const serve = tree.children(span, 'serve').at(-1) ?? span;
    const { spans: _spans, change, ...step } = refusalStep(tree, span, serve);
    const sender = actorOf(tree, span);
    const title = titleOf(span.object, tree.source.catalog);
    const what = `${requestVerb(tree, span)} ${title.includes(' ') ? '' : 'a new '}${title}${acts.length > 1 ? ` and ${acts.length - 1} more` : ''}`;
    const denial = denialOf(tree, serve);
    const reason = denial ? `: ${denialClause(denial)}.` : `.${furtherSentences([refusalOf(tree, serve).fact])}`;
    return {
      ...step,
      ...(change && { change: { about: change.about, type: change.type, weight: change.weight } }),
      actors: [step.actors[0], sender],
      sentence: say`The ${strong('API server')} refused to ${what}${reason}`,
      messages: [
        messageOf(tree, span),
        ...tree.children(serve, 'webhook').map((call) => messageOf(tree, call)),
        ...step.messages,
      ],
    };
  },
});

function refusalsIn(tree: SpanTree): ReadonlyMap<string, SpanRow> {
  const known = lastingRefusals.get(tree);
  if (known !== undefined) return known;
  const refusals = new Map<string, SpanRow>();
  for (const span of tree.spans) {
    if (span.kind !== 'request' || span.endUs < 0 || isRead(span)) continue;
    if (span.code < 400) refusals.delete(requestKey(span));
    else if (!refusals.has(requestKey(span))) refusals.set(requestKey(span), span);
  }
  lastingRefusals.set(tree, refusals);
  return refusals;
}

function requestKey({ component, object }: SpanRow): string {
  return `${component} ${object}`;
}
