// The header: the two tabs or Back with the trail, then the clock and the ⋯ menu.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { withShortNames } from '../../lab-cluster/pictures/legend/short-names.ts';
import type { Conductor } from '../store/conductor.ts';
import { troubledTabs } from '../store/current-problem.ts';
import { minutes } from '../store/format.ts';
import { shownFile, shownTab, tabBeforePicture } from '../store/tabs.ts';
import type { ViewState } from '../store/view-state.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { clockChip } from './clock.ts';
import './more-menu.ts';
import { type Crumb, goUpTo, type Screen } from './screen.ts';
import { tabList, tabTitles } from './tab-list.ts';
import styles from './header.css' with { type: 'text' };

export function header(screen: Screen, view: ViewState, conductor: Conductor): TemplateResult {
  const place = screen.trail.length === 0 ? tabs(view, conductor) : trailOf(screen.trail, tabTitles[view.tabs.tab]);
  // Without a cluster there is no present to show.
  const hasClock = screen.clock.kind !== 'now' || view.lab?.phase === 'running';
  return html`<div class="header">${place}${hasClock ? clockChip(screen.clock, view.lab) : nothing}${spokenClock(view)}
    <kl-more .conductor=${conductor} .view=${view} .screen=${screen}></kl-more></div>`;
}

/** The chip has the cluster's own time only in its tooltip. */
function spokenClock({ lab }: ViewState) {
  return lab?.phase === 'running'
    ? html`<span class="screen-reader clock">Cluster time ${minutes(lab.timeUs)}</span>`
    : nothing;
}

function tabs(view: ViewState, conductor: Conductor): TemplateResult {
  const hasCluster = view.lab?.phase === 'running' && view.hasPicture;
  const picture = hasCluster ? shownTab(view) : tabBeforePicture(view);
  const shown = shownFile(view) === undefined ? picture : 'file';
  return tabList(shown, troubledTabs(view), conductor.chooseTab, { hasFile: view.lesson?.file !== undefined });
}

/** `top` is the tab to which Back finally leads. */
function trailOf(trail: readonly Crumb[], top: string): TemplateResult {
  const above = [top, ...trail.slice(0, -1).map(({ label }) => label)];
  const link = (label: string, depth: number) =>
    html`<button class="crumb ellipsis" title=${label} @click=${() => goUpTo(trail, depth)}>${withShortNames(label)}</button>${icon('next', 'size-12')}`;
  const here = trail.at(-1);
  return html`<button class="bar-button filled back" title="Back to ${above.at(-1)} (Esc)" @click=${here?.leave}>${icon('left', 'size-14')}<span>Back</span></button>
    <nav class="trail" aria-label="Breadcrumb">${above.map(link)}${here && currentCrumb(here)}</nav>`;
}

function currentCrumb({ label, choices = [] }: Crumb): TemplateResult {
  // The end tells the pods of a workload apart, so the start gives way.
  const [start, end] = withShortNames(label).split(/(?=-\w{1,5}$)/);
  const pick = ({ target }: Event) => choices[Number((target as HTMLSelectElement).value)]?.show();
  const options = choices.map(
    (choice, index) => html`<option value=${index} .selected=${live(choice.isShown)}>${choice.label}</option>`,
  );
  const menu = html`${icon('down', 'size-12')}<select aria-label="Show another in place of ${label}" @change=${pick}>${options}</select>`;
  return html`<span class="crumb-here ${choices.length > 1 ? 'drop-down' : ''}" aria-current="location" title=${label}>
    <b><span class="ellipsis">${start}</span>${end}</b>${choices.length > 1 ? menu : nothing}</span>`;
}

addStyles(styles);
