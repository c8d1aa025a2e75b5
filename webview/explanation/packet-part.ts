// What the explanation shows about a packet: its path hop by hop, there and back, and the source of each address.
import { html, nothing, type TemplateResult } from 'lit';
import type { PacketHop, PacketWalk } from '../../lab-cluster/index.ts';
import { addStyles } from '../theme/styles.ts';
import { marked, prose, section } from './inspector-parts.ts';

/** A low picture has no room for them. */
export function legsPart({ followed }: PacketWalk): TemplateResult | typeof nothing {
  const items = followed?.legs.map(({ text }) => html`<li class="on"><span>${marked(text)}</span></li>`) ?? [];
  return items.length === 0 ? nothing : section('Path of this request', html`<ol class="steps packet-steps">${items}</ol>`);
}

export function packetPath(walk: PacketWalk): TemplateResult {
  const out = walk.hops.filter((hop) => hop.direction === 'out');
  const back = walk.hops.filter((hop) => hop.direction === 'back');
  return html`${section('Path of this packet', html`<ol class="steps packet-steps">${out.map(hopItem)}</ol>`)}
    ${back.length === 0 ? nothing : section('Return path', html`<ol class="steps packet-steps">${back.map(hopItem)}</ol>`)}`;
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
  return ['client', 'load balancer', 'router', 'internet'].includes(place) ? place.slice(0, 1).toUpperCase() + place.slice(1) : place;
}

/** Sending a packet involves no request to the API server. */
export function silentServerPart(): TemplateResult {
  return section('', html`<p class="sentence muted">The API server is not involved: kube-proxy wrote these rules earlier.</p>`);
}

export function addressesPart(walk: PacketWalk): TemplateResult | typeof nothing {
  const rows = walk.namedBy.map(
    ({ address, what, by }) =>
      html`<tr><td class="monospace">${address}</td><td class="left">${what}</td><td class="muted">${by}</td></tr>`,
  );
  return rows.length === 0 ? nothing : section('Where the addresses come from', html`<table>${rows}</table>`);
}

addStyles(`
.packet-steps{--c:var(--kl-traffic)}
.packet-steps .rule{color:var(--mute);overflow-wrap:anywhere}
.inspector td.left{text-align:left}
`);
