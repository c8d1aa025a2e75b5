// The icon on the card's main button.
import type { CardAction } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { Offer } from '../store/caption.ts';
import type { IconName } from '../theme/icons.ts';

const offerIcons: Readonly<Partial<Record<Offer['do'], IconName>>> = {
  openManifest: 'edit',
  showField: 'edit',
  applyAgain: 'edit',
  openRejected: 'edit',
  openBox: 'inside',
  whatIf: 'fork',
  tryEdit: 'fork',
  sendRequest: 'globe',
  playRequest: 'globe',
  runCommand: 'globe',
  showFailedRequest: 'search',
  applyFault: 'power',
  stopProcess: 'power',
  restartProcess: 'reload',
  repairFault: 'undo',
  showFaultReport: 'text',
};

/** By the field that names the action. */
const boxIcons: Readonly<Record<string, IconName>> = {
  fault: 'bolt',
  requests: 'bolt',
  repair: 'undo',
  skipToUs: 'skip',
  traffic: 'globe',
  command: 'terminal',
  addNode: 'plus',
  open: 'inside',
};

export function iconOf(offer: Offer): IconName {
  if (offer.icon !== undefined) return offer.icon;
  return offer.do === 'cardAction' ? iconInBox(offer.action) : (offerIcons[offer.do] ?? 'run');
}

function iconInBox(action: CardAction): IconName {
  return action.icon ?? Object.entries(boxIcons).find(([field]) => field in action)?.[1] ?? 'edit';
}
