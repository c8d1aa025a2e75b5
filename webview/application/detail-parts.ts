// What the explanation shows about the application: the lines of a file, the affected calls, all problems, and
// assumptions.
import { html, nothing, type TemplateResult } from 'lit';
import type { Card, Diagram, Problem } from '../../lab-cluster/pictures/diagram-types.ts';
import { isCall } from '../../lab-cluster/pictures/line-key.ts';
import { type Part, section, withNames } from '../explanation/inspector-parts.ts';
import { callText, type FailingCall, failureText, withServices } from '../store/calls.ts';
import { plural } from '../store/format.ts';
import type { Application } from '../store/view-data.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { button } from '../theme/toolkit.ts';
import styles from './detail-parts.css' with { type: 'text' };

const most = 6;

/** The faulty line among its neighbours, and the button that opens it. */
export function filePart({ place }: Problem, open: () => void): Part {
  if (place?.excerpt === undefined) return nothing;
  const { firstLine, lines, start, end } = place.excerpt;
  const indent = Math.min(...lines.filter((text) => text.trim() !== '').map((text) => text.search(/\S/)));
  const row = (text: string, index: number): TemplateResult => {
    const number = firstLine + index;
    if (number !== place.line) return html`<div><i>${number}</i>${text.slice(indent)}</div>`;
    const from = Math.max(indent, start);
    return html`<div class="faulty"><i>${number}</i>${text.slice(indent, from)}<b>${text.slice(from, end)}</b>${text.slice(Math.max(from, end))}</div>`;
  };
  const opener = button({ label: `Open ${place.file}, line ${place.line}`, act: open });
  return section(place.file, html`<div class="code excerpt">${lines.map(row)}</div>${opener}`);
}

export function callsPart(title: string, calls: readonly FailingCall[], select: (object: string) => void): Part {
  if (calls.length === 0) return nothing;
  const items = calls
    .slice(0, most)
    .map((call) =>
      item(symbolOf(call.from), `${call.from.name} → ${call.to.name}`, failureText(call), () => select(call.to.key)),
    );
  return section(title, html`${items}${rest(calls.length, 'more link')}`);
}

/** The calls to a card, also through its Services, and the calls from it. */
export function linksPart(
  application: Application | undefined,
  object: string,
  select: (object: string) => void,
): Part {
  if (application === undefined) return nothing;
  const { diagram, traffic } = application;
  const ends = withServices(diagram, object);
  const cards = new Map(diagram.cards.map((card) => [card.key, card]));
  const calls = diagram.lines.filter((line) => isCall(line) && (line.from === object || ends.includes(line.to)));
  const items = calls.slice(0, 2 * most).map((line) => {
    const [from, to] = [cards.get(line.from), cards.get(line.to)];
    if (from === undefined || to === undefined) return nothing;
    const other = from.key === object || from.role === 'outside' ? to : from;
    return item(symbolOf(from), `${from.name} → ${to.name}`, callText(line, traffic[line.key]), () =>
      select(other.key),
    );
  });
  return calls.length === 0
    ? nothing
    : section('Calls, last 60 s', html`${items}${rest(calls.length - most, 'more link')}`);
}

interface ListedProblem {
  /** Names are between two asterisks. */
  readonly text: string;
  readonly detail: string;
}

/** The problems around the current one. A single problem needs no list. */
export function problemsPart(problems: readonly ListedProblem[], current: number, show: (index: number) => void): Part {
  if (problems.length < 2) return nothing;
  const first = Math.max(0, Math.min(current - most / 2, problems.length - most));
  const items = problems
    .slice(first, first + most)
    .map(({ text, detail }, at) =>
      item(icon('broken'), text.replaceAll('**', ''), detail, () => show(first + at), first + at === current),
    );
  return section('Problems', html`${items}${rest(problems.length, 'more problem')}`);
}

/** Only the names. A selected card says what is assumed about it. */
export function assumptionsPart({ cards, namespaces }: Diagram, select: (object: string) => void): Part {
  const system = new Set(namespaces.filter(({ isSystem }) => isSystem).map(({ name }) => name));
  const all = cards.filter(({ namespace, assumed }) => assumed.length > 0 && !system.has(namespace));
  // A Service only repeats what is assumed about its pods.
  const named = all.some(({ role }) => role !== 'service') ? all.filter(({ role }) => role !== 'service') : all;
  if (named.length === 0) return nothing;
  const links = named
    .slice(0, 2 * most)
    .map(({ key, name }) => html`<button class="link" @click=${() => select(key)}>${name}</button>`);
  const calls = named.some(({ role }) => role === 'workload')
    ? 'It sees only calls that are named in a setting, or that actually happen.'
    : '';
  const text = `The simulation assumes how ${named.length === 1 ? 'this object behaves' : `${plural(named.length, 'object')} behave`}.`;
  const body = html`<p class="note">${text} <span class="muted">${calls}</span></p><div class="links note">${links}</div>`;
  return section('≈ Assumed', html`${body}${rest(named.length - most, 'more object')}`);
}

function item(sign: unknown, title: string, detail: string, act: () => void, isCurrent = false): TemplateResult {
  return html`<button class="item" aria-current=${isCurrent} @click=${act}>${sign}
    <span><span class="item-title">${withNames(title)}</span><span class="muted">${detail}</span></span></button>`;
}

function symbolOf({ look, role }: Card): TemplateResult {
  if (look === undefined) return icon(role === 'outside' ? 'globe' : 'balancer');
  return html`<span class="symbol" aria-hidden="true" .style=${`background:var(--kl-fill${look.colour})`}>${look.symbol}</span>`;
}

function rest(amount: number, noun: string): Part {
  return amount > most ? html`<p class="muted note">and ${plural(amount - most, noun)}</p>` : nothing;
}

addStyles(styles);
