// Admission completes an object that a controller creates, or one of the user's several objects.
import { type AdmissionAct, actWords } from '../../../components/apiserver/admission/decisions.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { defineStepRule, writtenObjects } from '../step-rule.ts';
import { detailOf, furtherSentences, gatesOf } from '../gates.ts';
import { messageOf } from '../messages.ts';
import { endOf, pluralOf, type SpanTree } from '../span-tree.ts';
import { say, strong, titleOfAll } from '../wording.ts';
import { upperFirst } from '../../../base/text/phrases.ts';

export const admission = defineStepRule({
  find(span, tree) {
    const request = span.kind === 'serve' ? tree.get(span.cause) : undefined;
    const facts = request?.kind === 'request' ? changesOf(tree, span).map((act) => actWords(act).fact) : [];
    const writes = request && facts.length > 0 ? tree.writes(request) : [];
    if (request === undefined || writes.length === 0) return undefined;
    // It follows the step of the controller that sent the request.
    const atUs = Math.max(span.endUs, endOf(tree.get(request.cause) ?? request));
    return [{ span, topic: `${pluralOf(span.object)} ${facts.join()}`, writes, atUs }];
  },
  describe(acts, tree) {
    const [{ span }] = acts;
    const words = changesOf(tree, span).map(actWords).slice(0, 2);
    const { gates, cells } = gatesOf(tree, span);
    return {
      name: 'Admission',
      change: {
        about: 'objects',
        type: 'edited',
        weight: 'detail',
        sentence: say`${upperFirst(words[0]?.fact ?? '')}.`,
      },
      shownUs: Infinity,
      sentence: say`The ${strong('API server')} admitted ${titleOfAll(writtenObjects(acts), tree.source.catalog)}.${furtherSentences(words.map(({ fact }) => fact))}`,
      evidence: { cells },
      gates,
      note: words[0]?.note,
      messages: [messageOf(tree, span, 'admit')],
    };
  },
});

function changesOf(tree: SpanTree, serve: SpanRow): readonly AdmissionAct[] {
  const isUsers = tree.get(serve.cause)?.component === 'kubectl';
  return (detailOf(tree, serve).acts ?? []).filter((act) =>
    act.type === 'priority'
      ? act.isDefault
      : act.type === 'limits' ||
        act.type === 'policyChange' ||
        (isUsers && (act.type === 'class' || act.type === 'insecure')),
  );
}
