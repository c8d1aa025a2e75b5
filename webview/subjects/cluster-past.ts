// The cluster at an instant in the past, without a step of a request. It needs no explanation from the cluster.
import type { Micros } from '../../lab-cluster/index.ts';
import { overview, pastPart } from '../explanation/overview-part.ts';
import { type Cell, type Offer, plainCaption } from '../store/caption.ts';
import type { ViewData } from '../store/view-data.ts';
import { plural, span } from '../store/format.ts';
import { lastingProblems, problemText } from '../store/verdicts.ts';
import { defineScene } from './subject-kind.ts';
import { overviewText } from '../store/attention.ts';

export interface ClusterPastSubject {
  readonly kind: 'cluster-past';
  readonly timeUs: Micros;
}

export const clusterPast = defineScene<ClusterPastSubject>({
  kind: 'cluster-past',
  picture: ({ timeUs }) => ({ at: { at: 'past', timeUs }, step: 0, walk: undefined }),
  key: () => '',
  question: () => undefined,
  caption: ({ timeUs }, view) => ({
    ...plainCaption,
    icon: 'clock',
    text: textOf(timeUs, view),
    evidence: { cells: cellsAt(view) },
    note: 'Looking changes nothing.',
    offer: replayBefore(timeUs, view),
  }),
  explanation: ({ timeUs }, view, { actions }) => [[overview(view, '', actions)], [pastPart(view, timeUs, actions)]],
});

function textOf(timeUs: Micros, view: ViewData): string {
  const { lab, picture } = view;
  const links = lastingProblems(view.picture);
  const broken = links[0] === undefined ? '' : ` It had ${plural(links.length, 'problem')}. ${problemText(links[0])}`;
  const ago = span(Math.max(0, (lab?.timeUs ?? 0) - timeUs));
  return `This is the cluster as it was ${ago} ago, at revision **${picture.revision}**.${broken}`;
}

function cellsAt({ picture }: ViewData): readonly Cell[] {
  const faults = (picture.faults ?? []).map(({ title }) => title).join('; ');
  const state: Cell = { title: 'State', value: [overviewText(picture)] };
  return faults === '' ? [state] : [state, { title: 'Fault', mark: 'failed', value: [faults] }];
}

function replayBefore(timeUs: Micros, { actions }: ViewData): Offer | undefined {
  const before = actions.findLast(({ startUs }) => startUs <= timeUs);
  return before && { label: 'Replay', tooltip: before.title, do: 'replay', root: before.root };
}
