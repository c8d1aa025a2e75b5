// The explanation of the live cluster in the Application tab: the current problem with its file and its effects, or the
// state at rest.
import { nothing } from 'lit';
import { objectActions } from '../explanation/about-object.ts';
import { explainedColumns } from '../explanation/explained-columns.ts';
import { commandPart } from '../explanation/inspector-parts.ts';
import { overview } from '../explanation/overview-part.ts';
import { noteOf, shownApplication } from '../store/application.ts';
import { affectedCalls, failingCalls } from '../store/calls.ts';
import type { Notice } from '../stories/notices/notice.ts';
import { nameOf } from '../store/format.ts';
import { isMachinery } from '../store/tabs.ts';
import type { ViewData } from '../store/view-data.ts';
import type { Columns, ExplanationContext } from '../subjects/subject-kind.ts';
import { assumptionsPart, callsPart, filePart, problemsPart } from './detail-parts.ts';

interface Shown {
  readonly problems: readonly Notice[];
  readonly index: number;
}

/** Undefined if the explanation of the Architecture picture applies. */
export function applicationColumns(
  view: ViewData,
  { problems, index }: Shown,
  context: ExplanationContext,
): Columns | undefined {
  const application = shownApplication(view);
  const problem = problems[index];
  if (application === undefined || (problem !== undefined && isMachinery(problem.object))) return undefined;
  const { diagram, traffic } = application;
  const { actions, explanation } = context;
  const assumed = assumptionsPart(diagram, actions.selectObject);
  if (problem === undefined) {
    const failing = callsPart('Failed calls, last 60 s', failingCalls(diagram, traffic), actions.selectObject);
    return [[failing, overview(view, '', actions, assumed)], []];
  }
  const note = noteOf(diagram, problem);
  const affected = affectedCalls(diagram, traffic, note ?? { card: problem.manifest }).all;
  const listed = problems.map((each) => {
    const { row, note: only } = each.link ?? {};
    if (only !== undefined) return { text: nameOf(only.object), detail: only.title };
    return row === undefined
      ? { text: each.text, detail: '' }
      : { text: `${row.title} ${row.state}.`, detail: noteOf(diagram, each)?.title ?? '' };
  });
  const own = [
    note === undefined ? nothing : filePart(note, () => actions.openNote(note)),
    callsPart('Affected, last 60 s', affected, actions.selectObject),
    problemsPart(listed, index, actions.showProblem),
  ];
  if (problem.link !== undefined) {
    return [own, [assumed, commandPart(explanation?.command ?? '', actions.copy)]];
  }
  const [first, second] = explainedColumns(view, context, [objectActions(view, problem.object, actions)], true);
  return [[...own, ...first], second];
}
