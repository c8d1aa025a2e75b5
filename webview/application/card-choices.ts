// What the menu of an object offers only in a picture.
import { cardOf, shownApplication } from '../store/application.ts';
import type { Conductor } from '../store/conductor.ts';
import { nameOf } from '../store/format.ts';
import type { ObjectChoice } from '../store/user-actions.ts';
import type { ViewData } from '../store/view-data.ts';
import { isOpen, previewOf } from '../store/levels.ts';

export interface CardChoices {
  readonly own: readonly ObjectChoice[];
  /** The cluster has the object, so its commands apply too. */
  readonly isStored: boolean;
}

export function cardChoices(view: ViewData, object: string, conductor: Conductor): CardChoices {
  const diagram = previewOf(view)?.diagram ?? shownApplication(view)?.diagram;
  const card = diagram === undefined ? undefined : cardOf(diagram, object);
  const copy = { label: 'Copy name', act: () => conductor.copy(nameOf(object)) };
  if (card === undefined) return { own: [copy], isStored: !isOpen(view, 'preview') };
  if (card.role === 'outside') return { own: [], isStored: false };
  const focus =
    view.drawing.focus === card.key
      ? { label: 'Show all', act: () => conductor.setDrawing({ focus: '' }) }
      : { label: `Focus on ${card.name}`, act: () => conductor.setDrawing({ focus: card.key }) };
  return {
    own: card.role === 'workload' ? [focus, copy] : [copy],
    isStored: !isOpen(view, 'preview') && card.presence === 'exists',
  };
}
