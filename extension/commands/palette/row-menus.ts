// Turns the list of an object's actions into the menus of the tree's rows.
import { ACTION_GROUPS, type ObjectAction, type Resources } from '../../../lab-cluster/base/text/object-actions.ts';
import { type Command, type MenuPlace, moreActions } from '../command.ts';

const places = new Map<string, readonly MenuPlace[]>(
  ACTION_GROUPS.flatMap((actions, group) =>
    actions.map(
      (action, index) => [`kubelab.${action.command}`, placesOf(action, `${group + 1}_object@${index}`)] as const,
    ),
  ),
);

/** Its own places, and those in the menus of objects. */
export function menusOf({ id, menus = [] }: Pick<Command<never>, 'id' | 'menus'>): readonly MenuPlace[] {
  return [...menus, ...(places.get(id) ?? [])];
}

function placesOf({ usual, rare, only, unless }: ObjectAction, group: string): readonly MenuPlace[] {
  const state = [only && `viewItem =~ /_${only}$/`, unless && `viewItem =~ /^(?!.*_${unless}$)/`].filter(
    (each) => each !== undefined,
  );
  const place = (menu: string, pattern: string): MenuPlace => {
    const when = ['view == kubelab.explorer', `viewItem =~ /^object\\.${pattern}/`, ...state].join(' && ');
    return { menu, group, when };
  };
  const notUsual = usual === undefined ? '' : `(?!${patternOf(usual)})`;
  return [
    ...(usual ? [place('view/item/context', patternOf(usual))] : []),
    ...(rare ? [place(moreActions.id, notUsual + patternOf(rare))] : []),
  ];
}

/** The context of a row is `object.PLURAL` or `object.PLURAL_STATE`. */
function patternOf(resources: Resources): string {
  if ('except' in resources) return resources.except.length === 0 ? '' : `(?!${patternOf(resources.except)})`;
  return `(${resources.join('|').replaceAll('.', '\\.')})(_|$)`;
}
