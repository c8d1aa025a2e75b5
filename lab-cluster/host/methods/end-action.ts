// Lists an action of the editor that kubectl has refused itself, in whole or in part.
import { type ActionMark, checkedMark } from '../../api/shared/requests/action-mark.ts';
import { check, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const actionMark = check<ActionMark>(
  'a map with an id and a command',
  (value) => checkedMark(value) !== undefined,
);

export const endAction = defineMethod({
  name: 'endAction',
  params: { mark: actionMark, error: text },
  run({ cluster }, { mark, error }) {
    cluster.apply({ type: 'action-end', mark, error });
    return null;
  },
});
