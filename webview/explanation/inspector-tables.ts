// The tables of the explanation: how the scheduler rated each node, and the rules that spread the traffic of a Service.
import { html, nothing, type TemplateResult } from 'lit';
import type { ChainTable, SchedulerTable } from '../../lab-cluster/index.ts';
import { compareNames } from '../../lab-cluster/explain/view-model/row-order.ts';
import { nameOf, plural } from '../store/format.ts';
import { addStyles } from '../theme/styles.ts';
import { foldedPart, type Part } from './inspector-parts.ts';
import styles from './inspector-tables.css' with { type: 'text' };

/** How many nodes have room beside the names of plugins. */
const maxNodes = { wide: 4, narrow: 3 };

type NodeVerdicts = SchedulerTable['nodes'][number];

/** The chosen node is blue. If there are too many nodes, the table has those with the highest totals. */
export function schedulerPart(table: SchedulerTable | undefined, room: keyof typeof maxNodes): Part {
  if (table === undefined || table.nodes.length === 0) {
    return nothing;
  }
  const { chosen, message } = table;
  const nodes = shownNodes(table, maxNodes[room]);
  const rest = table.nodes.length - nodes.length;
  const heads = nodes.map(({ node }) => html`<th class=${node === chosen ? 'chosen' : ''}>${node}</th>`);
  return foldedPart(
    chosen === '' ? 'The first plugin that rejected each node' : `The filters and scores behind ${chosen}`,
    html`${message === '' ? nothing : html`<p class="muted note">${message}</p>`}
      <table class="verdicts"><tr><th>Filter</th>${heads}</tr>${filterRows(table, nodes)}${postFilterRows(table, nodes)}${scoreRows(table, nodes)}</table>
      ${rest > 0 ? html`<p class="muted note">${plural(rest, 'other node')}${chosen === '' ? '' : ', with no higher total'}.</p>` : nothing}`,
  );
}

type Phase = SchedulerTable['nodes'][number]['verdicts'][number]['phase'];

function pluginsOf(table: SchedulerTable, phase: Phase): readonly string[] {
  const verdicts = table.nodes.flatMap((node) => node.verdicts.filter((verdict) => verdict.phase === phase));
  return [...new Set(verdicts.map(({ plugin }) => plugin))];
}

/** A row for each plugin that rejects a node, and one for all others. */
function filterRows(table: SchedulerTable, nodes: readonly NodeVerdicts[]): TemplateResult {
  const plugins = pluginsOf(table, 'Filter');
  const rejecting = plugins.filter((plugin) =>
    table.nodes.some((node) => find(node, plugin, 'Filter')?.passed === false),
  );
  const rest = plugins.length - rejecting.length;
  const label =
    rejecting.length > 0
      ? `${rest} ${rest === 1 ? 'other' : 'others'}`
      : rest === 1
        ? 'The only plugin'
        : `All ${rest} plugins`;
  const others = html`<tr><td class="muted">${label}</td>${nodes.map(() => html`<td>pass</td>`)}</tr>`;
  return html`${rejecting.map((plugin) =>
    pluginRow(
      plugin,
      nodes.map((node) => filterCell(node, plugin, 'Filter')),
    ),
  )}${rest > 0 ? others : nothing}`;
}

/** Whether the pod would fit if pods of lower priority left the node. */
function postFilterRows(table: SchedulerTable, nodes: readonly NodeVerdicts[]): readonly TemplateResult[] {
  return pluginsOf(table, 'PostFilter').map((plugin) =>
    pluginRow(
      plugin,
      nodes.map((node) => filterCell(node, plugin, 'PostFilter')),
    ),
  );
}

function scoreRows(table: SchedulerTable, nodes: readonly NodeVerdicts[]): TemplateResult | typeof nothing {
  const plugins = pluginsOf(table, 'Score');
  if (plugins.length === 0) {
    return nothing;
  }
  const most = Math.max(1, ...table.nodes.flatMap((node) => node.verdicts.map((verdict) => verdict.score ?? 0)));
  const totals = nodes.map(({ node, feasible, total }) => {
    const tone = node === table.chosen ? 'chosen' : feasible ? '' : 'muted';
    return html`<td class=${tone}>${feasible ? total : '–'}</td>`;
  });
  return html`<tr><th class="lead">Score</th>${nodes.map(() => html`<td class="none"></td>`)}</tr>
    ${plugins.map((plugin) =>
      pluginRow(
        plugin,
        nodes.map((node) => scoreCell(node, plugin, table, most)),
      ),
    )}
    <tr><td><b>Total</b></td>${totals}</tr>`;
}

function pluginRow(plugin: string, cells: readonly TemplateResult[]): TemplateResult {
  return html`<tr><td title=${plugin}>${shortPlugin(plugin)}</td>${cells}</tr>`;
}

/** Long names leave no room for the nodes. */
function shortPlugin(plugin: string): string {
  return plugin.length > 20 ? plugin.replace(/^NodeResources/, '') : plugin;
}

function shownNodes(table: SchedulerTable, most: number): readonly NodeVerdicts[] {
  if (table.nodes.length <= most) {
    return [...table.nodes].sort((a, b) => compareNames(a.node, b.node));
  }
  const ranked = [...table.nodes].sort(
    (a, b) =>
      Number(b.node === table.chosen) - Number(a.node === table.chosen) ||
      Number(b.feasible) - Number(a.feasible) ||
      b.total - a.total,
  );
  return ranked.slice(0, most);
}

function find(node: NodeVerdicts, plugin: string, phase: Phase) {
  return node.verdicts.find((verdict) => verdict.plugin === plugin && verdict.phase === phase);
}

function filterCell(node: NodeVerdicts, plugin: string, phase: Phase): TemplateResult {
  const verdict = find(node, plugin, phase);
  if (verdict === undefined) {
    return html`<td class="muted">–</td>`;
  }
  return verdict.passed === false
    ? html`<td title=${verdict.reason ?? ''}><span class="refused">${shortReason(verdict.reason ?? 'no')}</span></td>`
    : html`<td>pass</td>`;
}

/** "Insufficient cpu" → "cpu": the column already says that there is a problem. */
function shortReason(reason: string): string {
  const match = /^(?:Insufficient|Too many) ([\w-]+)/i.exec(reason);
  return match?.[1] ?? (reason.length > 14 ? 'refused' : reason);
}

function scoreCell(node: NodeVerdicts, plugin: string, table: SchedulerTable, most: number): TemplateResult {
  const verdict = find(node, plugin, 'Score');
  if (verdict?.score === undefined) {
    return html`<td class="muted">–</td>`;
  }
  const bar = html`<div class="bar"><u .style=${`width:${(100 * verdict.score) / most}%`}></u></div>`;
  return html`<td class=${node.node === table.chosen ? 'chosen' : ''}>${verdict.score}${bar}</td>`;
}

type ChainRow = ChainTable['rows'][number];

export function chainPart(chain: ChainTable | undefined, command: Part = nothing): Part {
  if (chain === undefined || chain.rows.length === 0) {
    return nothing;
  }
  const { rows } = chain;
  const isDrawn = rows.some((row) => row.drawn !== undefined);
  const hasBefore = !isDrawn && rows.some((row) => row.shareBefore !== undefined);
  const extraHead = isDrawn ? html`<th>drawn</th>` : hasBefore ? html`<th>share before</th>` : nothing;
  const extraCell = (row: ChainRow) => {
    const text = isDrawn
      ? (row.drawn?.toFixed(2) ?? '')
      : row.shareBefore === undefined
        ? '–'
        : percentText(row.shareBefore);
    return isDrawn || hasBefore ? html`<td class="muted">${text}</td>` : nothing;
  };
  return foldedPart(
    `The iptables rules of Service ${nameOf(chain.service)}`,
    html`<table>
      <tr><th>Try in order</th><th>chance</th>${extraHead}<th>${hasBefore ? 'now' : 'share'}</th></tr>
      ${rows.map((row, index) => {
        const chance = index === rows.length - 1 ? 'rest' : Number(row.probability.toFixed(3));
        const endpoint = html`<td class="monospace ${row.chosen ? 'chosen' : ''}">${row.endpoint}</td>`;
        return html`<tr>${endpoint}<td>${chance}</td>${extraCell(row)}<td>${percentText(row.share)}</td></tr>`;
      })}
    </table>${command}`,
  );
}

function percentText(share: number): string {
  return `${Math.round(share * 100)}%`;
}

addStyles(styles);
