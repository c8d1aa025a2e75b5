// The small picture of a project's application: beside a milestone's requirements, and on the café's first screen.
import { html, nothing, type TemplateResult } from 'lit';
import type { Card, Diagram } from '../../../lab-cluster/pictures/diagram-types.ts';
import { type GoalGroup, goalGroups, type GoalTier } from '../../../lab-cluster/pictures/goal-tiers.ts';
import { WORKLOAD_COLOURS } from '../../../lab-cluster/pictures/paint/inks.ts';
import { addStyles } from '../../theme/styles.ts';
import { counted } from '../protocol.ts';

/**
 * `across`: the tiers stand side by side, each below its Service. `down`: each tier has a row, with its Service at the
 * left.
 */
type Direction = 'across' | 'down';

const MAX_TILES = 3;
const LOOKS = Object.entries(WORKLOAD_COLOURS).map(
  ([colour, { fill, lightLine }]) =>
    `.look-${colour}{--look:${fill}}[data-vscode-theme-kind$=light] .look-${colour}{--wire:${lightLine}}`,
);
const SHORT_KINDS: Readonly<Record<string, string>> = { PersistentVolumeClaim: 'PVC' };

export function goalSketch(diagram: Diagram, direction: Direction): TemplateResult {
  const groups = goalGroups(diagram);
  const isOnly = groups.length === 1;
  const drawn = groups.map(
    (group) => html`${entrance(group, isOnly)}
      <div class="sketch-tiers">${group.tiers.map((tier) => tierOf(tier, isOnly))}</div>`,
  );
  return html`<div class="sketch is-${direction}" role="img" aria-label=${groups.map(description).join(' ')}>${drawn}</div>`;
}

function entrance({ namespace, isOpen, routes }: GoalGroup, isOnly: boolean): TemplateResult {
  const name = isOnly ? nothing : html`<p class="sketch-namespace">Namespace <b>${namespace}</b></p>`;
  const stops = routes.map(
    (route) => html`<i class="sketch-arrow"></i><span class="sketch-stop">${routeName(route)}</span>`,
  );
  return html`${name}${isOpen ? html`<div class="sketch-entrance"><span class="sketch-pill"><b>Customers</b></span>${stops}</div>` : nothing}`;
}

function routeName({ kind, facts: [address] }: Card): TemplateResult {
  return kind === 'Gateway' || address === undefined
    ? html`<b>${kind}</b>`
    : html`<b>${address.replace(/ \/$/, '')}</b>`;
}

function tierOf({ workload, services, data, callsNext }: GoalTier, hasDetails: boolean): TemplateResult {
  const { name, look, tags, kind } = workload;
  const count = workload.workload?.podCount ?? 1;
  const tiles = Array.from(
    { length: Math.min(count, MAX_TILES) },
    () => html`<span class="sketch-tile">${look?.symbol}</span>`,
  );
  const pills = services.map(
    (service) =>
      html`<span class="sketch-pill"><span><b>${service.name}</b>:${service.ports?.join()}</span><small>Service</small></span>`,
  );
  const needs = data.map(
    (card) => html`<span class="sketch-need"><b>${card.name}</b> ${SHORT_KINDS[card.kind] ?? card.kind}</span>`,
  );
  const rules = tags.map(({ text }) => html`<span class="sketch-rule">${text}</span>`);
  return html`<div class="sketch-tier look-${look?.colour ?? 1} ${callsNext && services.length > 0 ? 'calls-next' : ''}">
    ${pills.length === 0 ? nothing : html`<div class="sketch-services">${pills}</div><i class="sketch-arrow"></i>`}
    <div class="sketch-workload"><b>${name}</b><small>${kind}</small><span class="sketch-tiles">${tiles}${count > MAX_TILES ? `+${count - MAX_TILES}` : ''}</span></div>
    ${hasDetails ? html`<div class="sketch-details">${needs}${rules}</div>` : nothing}</div>`;
}

function description({ namespace, isOpen, routes, tiers }: GoalGroup): string {
  const way = routes.map(({ kind, name }) => ` through ${kind} ${name}`).join(' and');
  const sentences = tiers.flatMap(({ workload, services, data, callsNext }, index) => [
    `${workload.kind} ${workload.name} has ${counted(workload.workload?.podCount ?? 1, 'pod')}.`,
    ...services.map(({ name }) => `Service ${name} leads to it.`),
    ...data.map(({ kind, name }) => `It uses ${kind} ${name}.`),
    ...workload.tags.map(({ text }) => `Its rule: ${text}.`),
    ...(callsNext ? [`It calls ${tiers[index + 1]?.workload.name}.`] : []),
  ]);
  return [`Namespace ${namespace}.`, ...(isOpen ? [`Customers come in${way}.`] : []), ...sentences].join(' ');
}

addStyles(`
.sketch{--rule:color-mix(in srgb,var(--fg) 55%,var(--bg));--wire:var(--rule);font-size:12px;line-height:16px;color:var(--fg);overflow-wrap:normal}
.sketch b{font-weight:600}
.sketch small{display:block;font-size:12px;line-height:16px;color:var(--mute)}
.sketch .sketch-namespace{margin:6px 0 4px}
.sketch-entrance{position:relative;display:flex;align-items:center;padding-bottom:14px}
.sketch-entrance::after{content:"";position:absolute;left:36px;bottom:0;height:14px;border-left:1px solid var(--rule)}
.sketch-pill,.sketch-stop,.sketch-workload{border:1px solid var(--rule);background:var(--bg);text-align:center}
.sketch-pill{display:block;padding:3px 8px;border-radius:24px}
.sketch-stop{padding:3px 8px;border-radius:7px}
.sketch-arrow{position:relative;display:block;flex:1;min-width:12px;max-width:40px;border-top:1px solid var(--wire)}
.sketch-arrow::after,.calls-next+.sketch-tier .sketch-services::before{content:"";position:absolute;right:-1px;top:-4.5px;width:7px;height:8px;background:var(--wire);clip-path:polygon(0 0,100% 50%,0 100%)}
.sketch-services{position:relative}
.sketch-tier{position:relative;--wire:var(--look)}
.sketch-workload{position:relative;border-radius:9px;border-color:var(--wire);background:color-mix(in srgb,var(--look) 8%,var(--bg))}
.sketch-tiles{display:flex;align-items:center;gap:3px}
.sketch-tile{display:grid;place-items:center;width:20px;height:20px;border-radius:6px;font-weight:700;color:#10161c;background:linear-gradient(#ffffff59,#fff0 80%),var(--look)}
.sketch-details>*{display:block}
.sketch-rule{color:var(--mute)}
${LOOKS.join('')}
.is-across small{display:none}
.is-across .sketch-tiers{display:grid;grid-auto-flow:column;grid-auto-columns:minmax(min-content,130px);gap:18px;overflow-x:clip}
.is-across .sketch-tier>.sketch-arrow{width:12px;margin:5px auto 5.5px;rotate:90deg}
.is-across .sketch-workload{display:flex;flex-wrap:wrap;align-items:center;justify-content:space-between;gap:0 4px;padding:4px 5px}
.is-across .sketch-details{margin-top:3px;text-align:center}
.is-across .calls-next::before,.is-across .calls-next::after{content:"";position:absolute;border:solid var(--wire)}
.is-across .calls-next::before{left:100%;top:26px;width:7px;height:26px;border-width:0 1px 1px 0;border-radius:0 0 5px}
.is-across .calls-next::after{left:calc(100% + 6px);top:11px;width:8px;height:16px;border-width:1px 0 0 1px;border-radius:5px 0 0}
.is-across .calls-next+.sketch-tier .sketch-services::before{right:100%;top:8px}
.is-down{font-size:13px}
.is-down .sketch-entrance{padding-bottom:30px}
.is-down .sketch-entrance::after{left:42px;right:48px;bottom:0;height:16px;border-top:1px solid var(--rule);border-radius:8px 0 0}
.is-down .sketch-entrance::before{content:"";position:absolute;right:40px;bottom:15px;width:9px;height:15px;border:solid var(--rule);border-width:0 1px 1px 0;border-radius:0 0 8px}
.is-down .sketch-entrance>:not(i){padding-block:7px}
.is-down .sketch-entrance>i{max-width:none}
.is-down .sketch-tiers{display:grid;gap:30px}
.is-down .sketch-tier{display:grid;grid-template-columns:92px 18px 100px minmax(0,1fr);align-items:center;height:68px}
.is-down .sketch-services .sketch-pill{padding:5px 0}
.is-down .sketch-services::after{content:"";position:absolute;left:42px;bottom:100%;height:13px;border-left:1px solid var(--rule)}
.is-down .sketch-workload{padding:5px 10px 7px;text-align:left}
.is-down .sketch-details{padding-left:10px;font-size:12px}
.is-down .calls-next::before,.is-down .calls-next::after{content:"";position:absolute;border:solid var(--rule)}
.is-down .calls-next::before{left:90px;top:100%;width:64px;height:15px;border-width:0 1px 1px 0;border-radius:0 0 8px}
.is-down .calls-next::after{left:42px;top:calc(100% + 14px);width:48px;height:17px;border-width:1px 0 0 1px;border-radius:8px 0 0}
.is-down .calls-next+.sketch-tier .sketch-services::before{right:auto;left:39px;top:-7px;rotate:90deg;background:var(--rule)}
`);
