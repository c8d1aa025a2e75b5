// A step that the user opened from a list of causes. It may belong to an earlier request than the one that the view
// traces.
import type { SpanId } from '../../lab-cluster/index.ts';
import { explainedColumns, waitingPart } from '../explanation/explained-columns.ts';
import { plainCaption } from '../store/caption.ts';
import { factText } from '../store/facts.ts';
import { sentence } from '../store/format.ts';
import { defineSelection } from './subject-kind.ts';

export interface CauseSubject {
  readonly kind: 'cause';
  readonly span: SpanId;
  /** Says what happened in the step. */
  readonly text: string;
}

export const cause = defineSelection<CauseSubject>({
  kind: 'cause',
  selected: () => '',
  key: ({ span }) => `span ${span}`,
  question: ({ span }) => ({ span }),
  caption: ({ text, span }, _, explanation) => ({
    ...plainCaption,
    icon: 'clock',
    offer: { label: 'Show in its replay', do: 'showTrace', span },
    text: sentence(text),
    saw: factText(explanation?.saw ?? '', []),
    decided: factText(explanation?.decided ?? '', []),
    wrote: factText(explanation?.wrote ?? '', []),
  }),
  explanation: (_, view, context) => explainedColumns(view, context, [waitingPart(context.isWaiting)]),
});
