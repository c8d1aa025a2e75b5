// Open My App and Send Request for each entrance of a Service, an Ingress or a route: on its card, and in its
// explanation.
import { ACTION_NAMES } from '../../lab-cluster/base/text/object-actions.ts';
import { html, nothing } from 'lit';
import type { Entrance } from '../../lab-cluster/pictures/request/entrance-types.ts';
import type { Offer } from '../store/caption.ts';
import type { UserActions } from '../store/user-actions.ts';
import { type Part, section } from './inspector-parts.ts';

/** The card has room for so many letters of labels. With more, the editor asks which entrance is meant. */
const maxLetters = 20;

export function entranceOffers(entrances: readonly Entrance[]): readonly Offer[] {
  const [first] = entrances;
  if (first === undefined) return [];
  if (entrances.length === 1) return offersFor(first, ACTION_NAMES.openApp, ACTION_NAMES.sendPacket);
  const fits = entrances.length === 2 && entrances.map(({ label }) => label).join('').length <= maxLetters;
  if (fits)
    return entrances.flatMap((entrance) => offersFor(entrance, `Open ${entrance.label}`, `Send to ${entrance.label}`));
  const { object } = first;
  const send = { label: `${ACTION_NAMES.sendPacket}…`, do: 'runCommand', command: 'sendPacket', object } as const;
  return entrances.some(({ canOpen }) => canOpen)
    ? [{ label: `${ACTION_NAMES.openApp}…`, do: 'runCommand', command: 'openApp', object }, send]
    : [send];
}

export function entrancesPart(entrances: readonly Entrance[], actions: UserActions): Part {
  if (entrances.length < 2) return nothing;
  const rows = entrances.map((entrance) => {
    const buttons = offersFor(entrance, ACTION_NAMES.openApp, ACTION_NAMES.sendPacket).map(
      ({ label, command, object }) =>
        html`<button class="text-button" aria-label="${label}: ${entrance.label}" @click=${() => actions.enter(object, command, entrance)}>${label}</button>`,
    );
    return html`<p class="note"><span class="monospace">${entrance.label}</span> <span class="muted">${entrance.detail}</span></p><div class="links">${buttons}</div>`;
  });
  return section('Entrances', html`${rows}`);
}

function offersFor(entrance: Entrance, open: string, send: string) {
  const offer = (label: string, command: 'openApp' | 'sendPacket') => ({
    label,
    do: 'runCommand' as const,
    command,
    entrance,
    object: entrance.object,
    tooltip: entrance.label,
  });
  return [...(entrance.canOpen ? [offer(open, 'openApp')] : []), offer(send, 'sendPacket')];
}
