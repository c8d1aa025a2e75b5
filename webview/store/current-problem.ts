// Says which picture has a problem, and which note and card belong to the problem of the answer.
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Tab } from '../protocol.ts';
import { cardOf, noteOf } from './application.ts';
import { noticesOf } from '../stories/notices/notices.ts';
import { isMachinery } from './tabs.ts';
import type { ViewState } from './view-state.ts';

/** A rejected request is news of the answer, and of neither picture. */
export function troubledTabs(view: ViewState): readonly Tab[] {
  const problems = noticesOf(view).filter(({ isRefusal }) => isRefusal !== true);
  return [...new Set(problems.map(({ object }): Tab => (isMachinery(object) ? 'cluster' : 'application')))];
}

export interface Trouble {
  readonly note: string | undefined;
  readonly card: string | undefined;
  /** It has the faulty field. */
  readonly object: string;
  readonly namespace: string;
  /** It is not one of the root causes. */
  readonly isUncounted?: true;
}

/** Where the problems of the answer are in the picture, in their order. */
export function troublesOf(view: ViewState, diagram: Diagram): readonly Trouble[] {
  const starts = new Map(diagram.lines.map(({ key, from }) => [key, from]));
  const ofNote = ({ key, card, object, line, namespace }: Diagram['problems'][number]) => ({
    note: key,
    object,
    card: card ?? starts.get(line ?? ''),
    namespace,
  });
  return noticesOf(view).map((problem) => {
    const note = noteOf(diagram, problem);
    const card = note === undefined && !isMachinery(problem.object) ? cardOf(diagram, problem.manifest) : undefined;
    const trouble =
      note === undefined
        ? { note: undefined, object: problem.manifest, card: card?.key, namespace: card?.namespace ?? '' }
        : ofNote(note);
    return problem.isCounted ? trouble : { ...trouble, isUncounted: true };
  });
}

/**
 * The index of the problem that the answer describes, or -1. A selected card keeps its note, because the user may be
 * repairing it.
 */
export function currentProblem(view: ViewState, troubles: readonly Trouble[]): number {
  const { subject } = view;
  if (subject.kind === 'object')
    return troubles.findIndex(({ card, object }) => [card, object].includes(subject.object));
  return subject.kind === 'cluster-now' ? Math.min(subject.problem, troubles.length - 1) : -1;
}
