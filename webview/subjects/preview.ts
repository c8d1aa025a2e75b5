// The application as files describe it, before Apply. It needs no cluster, so it also keeps the selected card itself.
import { html, nothing } from 'lit';
import type { Card, Problem } from '../../lab-cluster/pictures/diagram-types.ts';
import { assumptionsPart, filePart, problemsPart } from '../application/detail-parts.ts';
import { assumedPart } from '../explanation/assumed-part.ts';
import { section } from '../explanation/inspector-parts.ts';
import type { Preview } from '../protocol.ts';
import { type Caption, plainCaption } from '../store/caption.ts';
import { valueCells } from '../store/application-caption.ts';
import { cardOf } from '../store/application.ts';
import { plural } from '../store/format.ts';
import { noteText } from '../store/verdicts.ts';
import { live, type ViewData } from '../store/view-data.ts';
import { defineScene } from './subject-kind.ts';
import { ADVICE } from '../store/facts.ts';
import { previewOf } from '../store/levels.ts';

export interface PreviewSubject {
  readonly kind: 'preview';
  /** Which of the problems the caption describes, from 0. */
  readonly problem: number;
  /** The selected object, or empty. */
  readonly selected: string;
}

export const preview = defineScene<PreviewSubject>({
  kind: 'preview',
  picture: () => ({ at: live, step: 0, walk: undefined }),
  key: ({ problem, selected }) => `preview ${problem} ${selected}`,
  question: () => undefined,
  caption(subject, view) {
    const { card, problems, index, problem } = partsOf(subject, view);
    if (card !== undefined && problem === undefined) return cardCaption(card);
    if (problem === undefined) return { ...plainCaption, icon: 'file', text: calmText(previewOf(view)) };
    return {
      ...plainCaption,
      icon: 'broken',
      tone: 'bad',
      text: noteText(problem),
      problem: { index, of: problems.length },
      factTitles: [ADVICE],
      saw: problem.repair,
      values: valueCells(problem),
      repair: problem.place && { object: problem.object, source: problem.place, line: problem.place.line },
    };
  },
  explanation(subject, view, { actions }) {
    const { card, problems, index, problem } = partsOf(subject, view);
    const notice = previewOf(view)?.notice ?? 'Nothing is applied yet. The picture shows only what the files say.';
    const listed = problems.map(({ title, place }) => ({
      text: title,
      detail: place === undefined ? '' : `${place.file}, line ${place.line}`,
    }));
    const diagram = previewOf(view)?.diagram;
    const ofAll = diagram === undefined ? nothing : assumptionsPart(diagram, actions.selectObject);
    const assumed = card === undefined ? ofAll : assumedPart(card.assumed);
    return [
      [
        problem === undefined ? nothing : filePart(problem, () => actions.openNote(problem)),
        problemsPart(listed, index, actions.showProblem),
      ],
      [section('', html`<p class="sentence muted">${notice}</p>`), assumed],
    ];
  },
});

/** Repaired problems leave the list, so the number may be too high. A selected card has its own problem, or none. */
export function partsOf({ problem: wanted, selected }: PreviewSubject, view: ViewData) {
  const shown = previewOf(view);
  const problems: readonly Problem[] = shown?.diagram.problems ?? [];
  const card = shown === undefined || selected === '' ? undefined : cardOf(shown.diagram, selected);
  const isOwn = (problem: Problem) => problem.object === selected || problem.card === selected;
  const index = card === undefined ? Math.min(wanted, problems.length - 1) : problems.findIndex(isOwn);
  return { card, problems, index, problem: problems[index] };
}

/** Files alone prove nothing, so the caption has no tick. */
function calmText(shown: Preview | undefined): string {
  if (shown === undefined || shown.objectCount === 0) return 'These files contain no objects yet.';
  // Too many objects are neither drawn nor checked.
  if (shown.diagram.cards.length === 0 && shown.notice !== undefined) return shown.notice;
  const links = shown.objectCount === 1 ? '' : ', and no link between them looks broken';
  return `**${shown.title}** describes ${plural(shown.objectCount, 'object')}${links}. Nothing is applied yet.`;
}

const presences: Readonly<Record<Card['presence'], string>> = {
  exists: 'is already in the cluster',
  planned: 'is not applied yet',
  missing: 'is referenced, but does not exist',
  elsewhere: 'is not in these files',
};

function cardCaption({ kind, name, presence, facts, workload }: Card): Caption {
  const details = [...(workload === undefined ? [] : [workload.count]), ...facts]
    .filter((text) => text !== '')
    .join(', ');
  return {
    ...plainCaption,
    icon: 'file',
    text: `**${kind} ${name}** ${presences[presence]}${details === '' ? '' : `: ${details}`}.`,
  };
}
