// The items of an object's menu.
import { cardChoices } from '../application/card-choices.ts';
import type { Conductor } from '../store/conductor.ts';
import { objectChoices } from '../store/object-choices.ts';
import type { ViewState } from '../store/view-state.ts';
import type { MenuItem } from './menu-list.ts';

export function objectItems(view: ViewState, object: string, conductor: Conductor): readonly MenuItem[] {
  if (object === '') return [];
  const { own, isStored } = cardChoices(view, object, conductor);
  return isStored
    ? [...objectChoices(view, object, conductor), ...own.map((item) => ({ ...item, isRare: true }))]
    : own;
}
