// The way from the tabs to an open box, and the boxes to which its ⋯ menu leads.
import type { Box } from '../../lab-cluster/pictures/inside/box.ts';
import type { Crumb } from '../frame/screen.ts';
import type { MenuItem } from '../menus/menu-list.ts';
import { replayCrumbs, type ScreenContext } from '../screens/screen-parts.ts';
import { isOpen, levelOf } from '../store/levels.ts';

export function boxTrail(context: ScreenContext, { title, address, choices = [] }: Box): readonly Crumb[] {
  const { boxes } = context.conductor;
  const via = levelOf(context.view, 'box')?.via;
  const own: Crumb = {
    label: title,
    leave: via === undefined ? boxes.close : () => boxes.open(via.address),
    choices: choices.map(({ label, address: other }) => ({
      label,
      isShown: other.name === address.name,
      show: () => boxes.open(other),
    })),
  };
  return [
    ...replayCrumbs(context),
    ...(via === undefined ? [] : [{ label: via.label, leave: boxes.close }]),
    own,
    ...(address.isLinux ? [{ label: 'Linux', leave: () => boxes.open({ ...address, isLinux: false }) }] : []),
    ...(isOpen(context.view, 'whatIf') ? [{ label: 'What if', leave: boxes.whatIfs.close }] : []),
  ];
}

export function boxMenu({ conductor: { boxes } }: ScreenContext, box: Box): readonly MenuItem[] {
  const { address, parent } = box;
  const hasLinux = box.kind === 'pod' && !address.isLinux && box.containers.some(({ linux }) => linux);
  return [
    ...(hasLinux ? [{ label: 'Linux', act: () => boxes.open({ ...address, isLinux: true }) }] : []),
    ...(parent === undefined ? [] : [{ label: `Look Inside ${parent.label}`, act: () => boxes.open(parent.address) }]),
  ];
}
