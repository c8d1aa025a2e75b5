// What the menu of an object offers only in a picture.
import { cardOf } from '../store/application.ts';
import type { Conductor } from '../store/conductor.ts';
import { drawnDiagram, isOnlyInDraft } from '../store/draft.ts';
import { nameOf } from '../store/format.ts';
import type { ObjectChoice } from '../store/user-actions.ts';
import type { ViewState } from '../store/view-state.ts';

export interface CardChoices {
  readonly own: readonly ObjectChoice[];
  /** The cluster has the object, so its commands apply too. */
  readonly isStored: boolean;
}

export function cardChoices(view: ViewState, object: string, conductor: Conductor): CardChoices {
  const diagram = drawnDiagram(view);
  const card = diagram === undefined ? undefined : cardOf(diagram, object);
  const copy = { label: 'Copy name', act: () => conductor.copy(nameOf(object)) };
  if (card === undefined) return { own: [copy], isStored: true };
  if (card.role === 'outside') return { own: [], isStored: false };
  const focus =
    view.drawing.focus === card.key
      ? { label: 'Show all', act: () => conductor.setDrawing({ focus: '' }) }
      : { label: `Focus on ${card.name}`, act: () => conductor.setDrawing({ focus: card.key }) };
  return {
    own: card.role === 'workload' ? [focus, copy] : [copy],
    isStored: !isOnlyInDraft(view, object) && card.presence === 'exists',
  };
}
