// Counts what folds, the focus and the filter hide, so that no problem disappears without a count.
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Layout } from '../../lab-cluster/pictures/layout-types.ts';
import { matchesFilter } from '../../lab-cluster/pictures/paint/filter.ts';
import type { Trouble } from '../store/current-problem.ts';
import { type DrawingChoices, foldedNamespaces } from '../store/drawing-choices.ts';

export interface NamespaceRow {
  readonly name: string;
  readonly isFolded: boolean;
  readonly workloads: number;
  readonly problems: number;
}

export interface Hidden {
  /** Only those with cards. */
  readonly namespaces: readonly NamespaceRow[];
  /** The name of the focused workload, or empty. */
  readonly focus: string;
  /** The workloads of unfolded namespaces that the focus hides. */
  readonly workloads: number;
  readonly problems: number;
  /** The choices that show the hidden problems. */
  readonly reveal: Partial<DrawingChoices>;
}

export function hiddenOf(
  diagram: Diagram,
  layout: Layout,
  choices: DrawingChoices,
  troubles: readonly Trouble[],
): Hidden {
  const folded = new Set(foldedNamespaces(diagram, choices.toggled));
  const placed = new Set(layout.cards.map(({ key }) => key));
  const cards = new Map(diagram.cards.map((card) => [card.key, card]));
  const counted = troubles.filter(({ isUncounted }) => !isUncounted);
  const hidden = counted.flatMap((trouble) => {
    const card = cards.get(trouble.card ?? '');
    return card !== undefined && (!placed.has(card.key) || !matchesFilter(card, choices.filter)) ? [card] : [];
  });
  const placedIn = countIn(diagram.cards.filter(({ key }) => placed.has(key)));
  const workloads = diagram.cards.filter(({ role }) => role === 'workload');
  const [withCards, workloadsIn, problemsIn] = [countIn(diagram.cards), countIn(workloads), countIn(counted)];
  const isEmpty = (name: string) => choices.focus === '' && !folded.has(name) && !placedIn.has(name);
  const toUnfold = new Set(hidden.map(({ namespace }) => namespace).filter((name) => folded.has(name)));
  const toggled = [
    ...choices.toggled.filter((name) => !toUnfold.has(name)),
    ...[...toUnfold].filter((name) => !choices.toggled.includes(name)),
  ];
  return {
    namespaces: diagram.namespaces
      .filter(({ name }) => withCards.has(name) && !isEmpty(name))
      .map(({ name }) => ({
        name,
        isFolded: folded.has(name),
        workloads: workloadsIn.get(name) ?? 0,
        problems: problemsIn.get(name) ?? 0,
      })),
    focus: cards.get(choices.focus)?.name ?? '',
    workloads: workloads.filter(({ key, namespace }) => !placed.has(key) && !folded.has(namespace)).length,
    problems: hidden.length,
    reveal: {
      filter: '',
      ...(hidden.some(({ key }) => !placed.has(key)) && { focus: '' }),
      ...(toUnfold.size > 0 && { toggled }),
    },
  };
}

function countIn(items: readonly { readonly namespace: string }[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const { namespace } of items) counts.set(namespace, (counts.get(namespace) ?? 0) + 1);
  return counts;
}
