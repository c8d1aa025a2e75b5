// The small picture of a project's application: beside a milestone's requirements, and on the café's first screen.
import { html, nothing, type TemplateResult } from 'lit';
import type { Card, Diagram } from '../../../lab-cluster/pictures/diagram-types.ts';
import { type GoalGroup, goalGroups, type GoalTier } from '../../../lab-cluster/pictures/goal-tiers.ts';
import { WORKLOAD_COLOURS } from '../../../lab-cluster/pictures/paint/inks.ts';
import { addStyles } from '../../theme/styles.ts';
import { counted } from '../protocol.ts';
import styles from './goal-sketch.css' with { type: 'text' };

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

addStyles(LOOKS.join('') + styles);
