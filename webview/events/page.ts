// Draws the table of events with its filters.
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import { icon } from '../theme/icons.ts';
import type { EventRow, FromEventsPage } from './protocol.ts';
import { COLUMNS, type EventColumn, shownEvents, type TableState } from './table-state.ts';

interface TableActions {
  change(part: Partial<TableState>): void;
  post(message: FromEventsPage): void;
}

const MAX_ROWS = 300;

export function eventsPage(state: TableState, actions: TableActions): TemplateResult {
  const shown = shownEvents(state);
  const rows = repeat(
    shown.slice(0, MAX_ROWS),
    ({ id }) => id,
    (row) => tableRow(row, state.nowMs, actions),
  );
  return html`<main class="events"><h1 class="screen-reader">Events</h1>${filters(state, actions)}
    <div class="scroller" tabindex="0" role="region" aria-label="Events">
      <table><thead><tr>${COLUMNS.map((column) => columnHead(column, state, actions))}</tr></thead><tbody>${rows}</tbody></table>
      <p class="muted" role="status">${footnote(state, shown.length)}</p>
    </div></main>`;
}

function filters(
  { namespace, namespaces, search, onlyWarnings, rows }: TableState,
  { change, post }: TableActions,
): TemplateResult {
  const valueOf = ({ target }: Event): string => (target as HTMLInputElement).value;
  const names = [...new Set(['', namespace, ...namespaces])].sort();
  const options = repeat(
    names,
    String,
    (name) => html`<option value=${name} .selected=${name === namespace}>${name || 'All namespaces'}</option>`,
  );
  return html`<div class="filters">
    <input type="search" aria-label="Filter" placeholder="Filter" .value=${search} @input=${(event: Event) => change({ search: valueOf(event) })}>
    <select aria-label="Namespace" @change=${(event: Event) => post({ type: 'scope', scope: { namespace: valueOf(event), search } })}>${options}</select>
    <button class="bar-button filled ${onlyWarnings ? 'primary' : ''}" aria-pressed=${onlyWarnings} title="Show only warnings"
      @click=${() => change({ onlyWarnings: !onlyWarnings })}>Warnings <b class="number">${rows.filter(({ isWarning }) => isWarning).length}</b></button>
  </div>`;
}

function columnHead(
  column: EventColumn,
  { sortedBy, isReversed }: TableState,
  { change }: TableActions,
): TemplateResult {
  const isSorted = column === sortedBy;
  const direction = isReversed ? 'descending' : 'ascending';
  return html`<th scope="col" aria-sort=${isSorted ? direction : nothing}>
    <button @click=${() => change({ sortedBy: column, isReversed: isSorted && !isReversed })}>${column}${icon('down', 'size-12')}</button></th>`;
}

function tableRow(
  { atMs, isWarning, reason, times, kind, name, object, message }: EventRow,
  nowMs: number,
  { post }: TableActions,
): TemplateResult {
  const title = html`<span class="muted">${kind}</span> ${name}`;
  const sign = html`<span role="img" aria-label="Warning">${icon('warning', 'size-14')}</span>`;
  return html`<tr class=${isWarning ? 'warning' : nothing}>
    <td class="muted number">${eventAge(nowMs - atMs)}</td>
    <td>${isWarning ? sign : nothing}<b>${reason}</b>${times > 1 ? html` <span class="muted" title="${times} times">×${times}</span>` : nothing}</td>
    <td>${object === undefined ? title : html`<button class="link" @click=${() => post({ type: 'showObject', object })}>${title}</button>`}</td>
    <td>${message}</td></tr>`;
}

function eventAge(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  if (seconds < 120) return `${seconds}s`;
  return seconds < 7200 ? `${Math.floor(seconds / 60)}m` : `${Math.floor(seconds / 3600)}h`;
}

function footnote({ phase, rows }: TableState, matching: number): string {
  if (phase === 'stopped') return 'No cluster is running.';
  if (phase === 'loading') return 'Reading the events…';
  if (rows.length === 0) return 'There are no events here. By default, Kubernetes keeps them for an hour.';
  if (matching === 0) return 'No event matches the filter.';
  return matching > MAX_ROWS ? `These are the first ${MAX_ROWS} events. The filter searches all of them.` : '';
}
