// The line of a manifest that has the cursor. It's explained while the picture shows the present.
import { lineCaption, type ShownLine } from '../stories/line-caption.ts';
import { editAt, mistakeAt } from './draft.ts';
import { object } from './object.ts';
import { defineSelection } from './subject-kind.ts';

export interface LineSubject extends ShownLine {
  readonly kind: 'line';
}

export const line = defineSelection<LineSubject>({
  kind: 'line',
  selected: () => '',
  key: ({ line: { uri, number } }) => `line ${number} ${uri}`,
  // Only Explain tells of the whole object.
  question: ({ line: { object: name } }, view) => (view.isExplained && name !== '' ? { object: name } : undefined),
  caption: (subject, view) => mistakeAt(subject.line, view) ?? lineCaption(subject, view, editAt(subject.line, view)),
  explanation: ({ line: { object: name } }, view, context) =>
    name === '' ? [[], []] : object.explanation({ kind: 'object', object: name }, view, context),
});
