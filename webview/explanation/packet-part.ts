// What the explanation shows about a packet: its path hop by hop, there and back, and the source of each address.
import { html, nothing, type TemplateResult } from 'lit';
import type { PacketHop, PacketWalk } from '../../lab-cluster/index.ts';
import { addStyles } from '../theme/styles.ts';
import { commandPart, foldedPart, nextPart, type Part, prose, section } from './inspector-parts.ts';
import type { RequestCause } from '../../lab-cluster/pictures/request/cause-types.ts';
import { mismatchOf } from '../../lab-cluster/pictures/request/connections.ts';
import { nameOf } from '../store/format.ts';
import type { UserActions } from '../store/user-actions.ts';
import { assumedPart } from './assumed-part.ts';
import { chainPart } from './inspector-tables.ts';
import type { FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import styles from './packet-part.css' with { type: 'text' };

/** The hops and rules are those of the first connection, so the steps of later ones leave them out. */
export function packetColumns(
  walk: PacketWalk,
  step: FlowStep | undefined,
  actions: UserActions,
): readonly [readonly Part[], readonly Part[]] {
  const { chain, assumed, flow } = walk;
  const command = chain === undefined ? '' : `iptables -t nat -L ${chain.chain}`;
  const verdict = [failurePart(flow?.path?.failure?.cause, actions), assumedPart(assumed?.texts, assumed?.next)];
  if ((step?.place?.call ?? 0) > 0) return [verdict, []];
  return [
    [...verdict, chain ? silentServerPart() : nothing],
    [packetPath(walk), chainPart(chain, commandPart(command, actions.copy)), addressesPart(walk)],
  ];
}

/** The advice, and the fields that the card does not set side by side. */
export function failurePart(cause: RequestCause | undefined, actions: UserActions): Part {
  if (cause === undefined) return nothing;
  const { advice, object, alternative } = cause;
  const button = (text: string, act: () => void) => html`<button class="text-button" @click=${act}>${text}</button>`;
  const fields = mismatchOf(cause) === undefined ? (cause.fields ?? []) : [];
  const cited = fields.map(
    ({ title, name, value }) => html`<p class="note">${title} <span class="monospace">${name}: ${value}</span></p>`,
  );
  const links = html`<div class="links">${alternative && button(alternative.label, () => actions.sendPacket(alternative.order))}
    ${object && button(`Explain ${nameOf(object)}`, () => actions.selectObject(object))}</div>`;
  return html`${cited.length > 0 ? section('Evidence', cited) : nothing}${nextPart(advice?.text ?? '')}${links}`;
}

function packetPath(walk: PacketWalk): TemplateResult {
  const out = walk.hops.filter((hop) => hop.direction === 'out');
  const back = walk.hops.filter((hop) => hop.direction === 'back');
  return html`${foldedPart('The packet, hop by hop', html`<ol class="steps packet-steps">${out.map(hopItem)}</ol>`)}
    ${back.length === 0 ? nothing : foldedPart('Its way back', html`<ol class="steps packet-steps">${back.map(hopItem)}</ol>`)}`;
}

function hopItem({ place, title, text, source, destination, rule }: PacketHop): TemplateResult {
  const isNamed = place === '' || title.toLowerCase().includes(place.toLowerCase());
  return html`<li class="on">
    <span>${isNamed ? title : `${capital(place)}, ${title}`}</span>
    <span class="muted">${prose(text)}</span>
    ${source === '' ? nothing : html`<span class="muted monospace">${source} → ${destination}</span>`}
    ${rule === '' ? nothing : html`<span class="monospace rule">${rule}</span>`}
  </li>`;
}

/** Names of nodes and pods do not change. */
function capital(place: string): string {
  return ['client', 'load balancer', 'router', 'internet'].includes(place)
    ? place.slice(0, 1).toUpperCase() + place.slice(1)
    : place;
}

/** Sending a packet involves no request to the API server. */
function silentServerPart(): TemplateResult {
  return section(
    '',
    html`<p class="sentence muted">The API server is not involved: kube-proxy wrote these rules earlier.</p>`,
  );
}

function addressesPart(walk: PacketWalk): TemplateResult | typeof nothing {
  const rows = walk.namedBy.map(
    ({ address, what, by }) =>
      html`<tr><td class="monospace">${address}</td><td class="left">${what}</td><td class="muted">${by}</td></tr>`,
  );
  return rows.length === 0 ? nothing : foldedPart('Where the addresses come from', html`<table>${rows}</table>`);
}

addStyles(styles);
