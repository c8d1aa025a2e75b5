// What Apply would do with the user's edits, or the mistake that they contain. An object that only the files have is
// unknown to the cluster, so this subject also keeps its selection.
import { html, nothing } from 'lit';
import type { Card, Problem } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Draft, DraftRow } from '../../lab-cluster/pictures/draft/draft-types.ts';
import { assumptionsPart, filePart, problemsPart } from '../application/detail-parts.ts';
import { assumedPart } from '../explanation/assumed-part.ts';
import { type Part, section } from '../explanation/inspector-parts.ts';
import type { CursorLine } from '../line-protocol.ts';
import type { DraftAction } from '../protocol.ts';
import { valueCells } from '../store/application-caption.ts';
import { cardOf } from '../store/application.ts';
import { type Caption, type Cell, type Linked, type Offer, plainCaption } from '../store/caption.ts';
import { draftDiagram, plannedProblems } from '../store/draft-diagram.ts';
import { ADVICE } from '../store/facts.ts';
import { plural } from '../store/format.ts';
import { markedText } from '../store/steps.ts';
import type { UserActions } from '../store/user-actions.ts';
import { noteText } from '../store/verdicts.ts';
import { live, type ViewData } from '../store/view-data.ts';
import { button } from '../theme/toolkit.ts';
import { defineScene } from './subject-kind.ts';

export interface DraftSubject {
  readonly kind: 'draft';
  /** Which of the planned problems the caption describes, from 0. */
  readonly problem: number;
  /** The selected object, or empty. */
  readonly selected: string;
}

const MAX_FIX_CHARACTERS = 28;

export const draft = defineScene<DraftSubject>({
  kind: 'draft',
  picture: () => ({ at: live, step: 0, walk: undefined }),
  key: ({ problem, selected }) => `draft ${problem} ${selected}`,
  question: () => undefined,
  caption(subject, view) {
    const { card, problems, index, problem } = partsOf(subject, view);
    const shown = view.draft;
    if (shown === undefined) return { ...plainCaption, icon: 'file', text: '' };
    // The forecast and the problems are those of an earlier text.
    if (shown.hasError && card === undefined)
      return { ...plainCaption, icon: 'file', tone: 'waiting', text: markedText([shown.notice ?? '']) };
    const links = offersOf(shown, view);
    if (problem !== undefined && (card !== undefined || shown.forecast?.outcome !== 'rejected'))
      return { ...mistakeCaption(problem, shown, links), problem: { index, of: problems.length } };
    return { ...(card === undefined ? forecastCaption(shown) : cardCaption(card)), links };
  },
  explanation(subject, view, { actions }) {
    const { card, problems, index, problem } = partsOf(subject, view);
    const shown = view.draft;
    if (shown === undefined) return [[], []];
    const listed = problems.map(({ title, place }) => ({
      text: title,
      detail: place === undefined ? '' : `${place.file}, line ${place.line}`,
    }));
    return [
      [
        problem === undefined ? nothing : filePart(problem, () => actions.openNote(problem)),
        problemsPart(listed, index, actions.showProblem),
        whatIfPart(shown, actions),
      ],
      [
        filesPart(shown, actions),
        card === undefined ? assumptionsPart(shown.diagram, actions.selectObject) : assumedPart(card.assumed),
      ],
    ];
  },
});

/** Repaired problems leave the list, so the number may be too high. A selected card has its own problem, or none. */
export function partsOf({ problem: wanted, selected }: DraftSubject, view: ViewData) {
  const diagram = draftDiagram(view);
  const problems = plannedProblems(view);
  const card = diagram === undefined || selected === '' ? undefined : cardOf(diagram, selected);
  const isOwn = (problem: Problem) => problem.object === selected || problem.card === selected;
  const index = card === undefined ? Math.min(wanted, problems.length - 1) : problems.findIndex(isOwn);
  return { card, problems, index, problem: problems[index] };
}

/** The mistake that a line of a file has, as the draft's own card would show it. */
export function mistakeAt(line: CursorLine, view: ViewData): Caption | undefined {
  const shown = view.draft;
  const problems = plannedProblems(view);
  const [only, second] = problems.filter(({ object }) => object === line.object);
  // A warning may stand on another line than the problem's place, such as the key above a wrong value.
  const isWarning = line.problem?.isError === false && second === undefined;
  const problem = problems.find(({ place }) => isAt(place, line)) ?? (isWarning ? only : undefined);
  return shown && problem && !shown.hasError ? mistakeCaption(problem, shown, []) : undefined;
}

/** Undefined unless the user has edited this line of an existing object since its Apply. */
export function editAt(line: CursorLine, view: ViewData): { readonly apply: Offer | undefined } | undefined {
  const shown = view.draft;
  return shown?.forecast?.rows.some(({ place }) => isAt(place, line)) ? { apply: offersOf(shown, view)[0] } : undefined;
}

function isAt(place: DraftRow['place'], { file, number }: CursorLine): boolean {
  return place?.line === number && `/${place.file}`.endsWith(`/${file}`);
}

function offer(label: string, action: DraftAction, more: Pick<Offer, 'icon' | 'tooltip'> = {}): Offer {
  return { label, do: 'draft', action, ...more };
}

function offersOf(shown: Draft, { lab }: ViewData): readonly Offer[] {
  const canApply = shown.objectCount > 0 && !shown.hasError && shown.forecast?.outcome !== 'nothing';
  if (!canApply) return [];
  const apply = offer('Apply', { type: 'apply' }, { icon: 'play', tooltip: `Apply ${shown.title} (kubectl apply)` });
  return lab === null ? [apply, { label: 'Start a 3-node cluster', do: 'startCluster' }] : [apply];
}

function mistakeCaption(problem: Problem, { fixes, notice }: Draft, others: readonly Offer[]): Caption {
  const { place } = problem;
  const fix = fixes?.[problem.key];
  // A long title would push the evidence off the card.
  const label = fix !== undefined && fix.length <= MAX_FIX_CHARACTERS ? fix : `Fix line ${place?.line}`;
  const [first, ...cells] = valueCells(problem);
  const repairs = [
    ...(fix === undefined ? [] : [offer(label, { type: 'fix', problem: problem.key }, { icon: 'edit', tooltip: fix })]),
    ...(place === undefined ? [] : [{ ...lineLink(place), label: `Open ${place.file}, line ${place.line}` }]),
  ];
  return {
    ...plainCaption,
    icon: 'broken',
    tone: 'bad',
    text: `After Apply, ${noteText(problem)}`,
    note: notice,
    factTitles: [ADVICE],
    saw: problem.repair,
    values: first === undefined ? [] : [{ ...first, linked: linkTo(place) }, ...cells],
    links: [...repairs, ...others],
  };
}

function linkTo(place: DraftRow['place']): Linked {
  return place === undefined ? [] : [', ', lineLink(place)];
}

function lineLink({ file, line }: NonNullable<DraftRow['place']>): Offer {
  return offer(`line ${line}`, { type: 'open', file, line }, { icon: 'edit', tooltip: `Open ${file} at line ${line}` });
}

/** A forecast proves nothing, so the caption has no tick. */
function forecastCaption(shown: Draft): Caption {
  const { forecast, notice } = shown;
  if (forecast === undefined) return { ...plainCaption, icon: 'file', ...withoutForecast(shown) };
  const cells = forecast.rows.map(({ title, text, place }): Cell => ({ title, value: [text], linked: linkTo(place) }));
  const isBad = forecast.outcome === 'fails' || forecast.outcome === 'rejected';
  return {
    ...plainCaption,
    icon: 'file',
    tone: isBad ? 'bad' : '',
    text: forecast.sentence,
    caveat: notice ?? forecast.caveat,
    evidence: { cells },
  };
}

function withoutForecast({ objectCount, diagram, notice, title }: Draft): Pick<Caption, 'text' | 'caveat'> {
  // Too many objects are neither drawn nor checked.
  if (diagram.cards.length === 0 && notice !== undefined) return { text: notice };
  if (objectCount === 0) return { text: 'These files contain no objects yet.' };
  const text = `**${title}** describes ${plural(objectCount, 'object')}. The picture shows what Apply would add or change.`;
  return { text, caveat: notice };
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

function whatIfPart({ forecast, hasError }: Draft, actions: UserActions): Part {
  if (hasError || (forecast?.outcome !== 'applies' && forecast?.outcome !== 'fails')) return nothing;
  const act = () => actions.actOnDraft({ type: 'whatIf' });
  const text = 'Not sure yet? Try your edits on a copy of the cluster first. Your own cluster stays as it is.';
  return section('', html`<p class="sentence">${text}</p>${button({ label: 'What if?', act, secondary: true })}`);
}

function filesPart({ files }: Draft, actions: UserActions): Part {
  const links = files.map(
    (file) =>
      html`<button class="link" @click=${() => actions.actOnDraft({ type: 'open', file, line: 1 })}>${file}</button>`,
  );
  const text =
    'Dashed parts and blue values come from these files. Nothing changes in the cluster until you apply them.';
  return section('Drawn from', html`<p class="note muted">${text}</p><div class="links note">${links}</div>`);
}
