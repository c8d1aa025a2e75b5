// The way of a packet in the upright picture: internet client and load balancer below the nodes, lines, and step numbers.
import { html, nothing, svg, type SVGTemplateResult, type TemplateResult } from 'lit';
import type { PacketEnd, Point, UprightRoute } from '../layout/upright-packet.ts';
import { entryPlace } from '../store/entry-place.ts';
import { icon, type IconName } from '../theme/icons.ts';
import { addStyles, boxStyle } from '../theme/styles.ts';
import { arrowHead } from './stage-edges.ts';
import type { UprightModel } from '../views/upright-model.ts';
import { spot } from './upright-control.ts';
import { head } from './upright-edges.ts';

const iconBox = { w: 112, h: 40 };

export function packetMarks(model: UprightModel): TemplateResult | typeof nothing {
  const { route, numbers, geometry, input } = model;
  if (route === undefined || numbers === undefined) {
    return nothing;
  }
  const entry = entryPlace(input.picture.components);
  // A request to a node port passes neither.
  const isDirect =
    input.walk?.outcome === 'answered' && !input.walk.hops.some(({ place }) => place === 'load balancer' || place === 'router');
  const rules = geometry.nodes.find((node) => node.service !== undefined)?.service;
  const badge = (at: Point | undefined, number: number) => (at === undefined ? nothing : packetBadge(at, number, numbers.current));
  return html`${outsidePlace(route.client, 'globe', 'Internet client', 'internet')}
    ${outsidePlace(route.balancer, 'balancer', isDirect ? 'Direct to a node' : entry.label, entry.component)}
    ${badge(route.outside[0]?.badge, numbers.client)}
    ${badge(route.outside[1]?.badge, numbers.balancer)}
    ${badge(route.inside?.badge, numbers.pod)}
    ${rules === undefined ? nothing : badge({ x: rules.x + rules.w - 12, y: rules.y + 11 }, numbers.rules)}`;
}

function outsidePlace(at: Point | undefined, name: IconName, label: string, component: string): TemplateResult | typeof nothing {
  if (at === undefined) {
    return nothing;
  }
  const box = { x: at.x - iconBox.w / 2, y: at.y - 12, ...iconBox };
  return html`<button class="upright-outside" tabindex="-1" data-at=${spot(box)} data-component=${component} .style=${boxStyle(box)}>
    ${icon(name)}${label}
  </button>`;
}

function packetBadge({ x, y }: Point, number: number, current: number): TemplateResult | typeof nothing {
  if (number === 0) {
    return nothing;
  }
  const classes = `step-number upright-number upright-badge ${number === current ? 'now' : ''}`;
  return html`<i class=${classes} .style=${`left:${x - 8}px;top:${y - 8}px`}>${number}</i>`;
}

export function packetLegs(route: UprightRoute): SVGTemplateResult {
  const tip = (end: PacketEnd) =>
    end.toward === 'up' ? head(end.x, end.y, -1, 4) : arrowHead(end.x, end.y, end.toward === 'right' ? 1 : -1, 4);
  return svg`${route.outside.map((leg) => svg`<path class="packet" d=${leg.path}/>`)}
    ${route.inside === undefined ? svg`` : svg`<path class="packet inner" d=${route.inside.path}/>`}
    ${route.heads.map((end) => svg`<path class="packet-mark" d=${tip(end)}/>`)}
    ${route.lost === undefined ? svg`` : svg`<path class="cut" d="M${route.lost.x - 5} ${route.lost.y - 5}l10 10m0-10l-10 10"/>`}`;
}

addStyles(`
.upright-outside{position:absolute;text-align:center;font-size:12px;line-height:15px;color:var(--mute);white-space:nowrap;border-radius:4px;padding:0}
.upright-outside .icon{width:20px;height:20px;margin:2px auto 1px;color:var(--fg);stroke-width:1}
.upright-outside:hover{background:var(--hover)}
.packet.inner{stroke-width:1.5}
.step-number.upright-badge{position:absolute;margin:0;background:var(--bg);color:var(--fg);box-shadow:inset 0 0 0 1.5px var(--data);pointer-events:none}
.step-number.upright-badge.now{background:var(--fg);color:var(--bg);box-shadow:0 0 0 2px var(--data)}
`);
