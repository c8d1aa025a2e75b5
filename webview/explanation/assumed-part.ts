// What the explanation says about assumptions: what the simulation does not know, and how the user can describe it.
import { html, nothing } from 'lit';
import type { AssumptionRow } from '../../lab-cluster/index.ts';
import { plural } from '../store/format.ts';
import type { UserActions } from '../store/user-actions.ts';
import { addStyles } from '../theme/styles.ts';
import { type Part, prose, section } from './inspector-parts.ts';
import styles from './assumed-part.css' with { type: 'text' };

const title = '≈ Assumed';
const most = 5;

/** For one object or request. */
export function assumedPart(texts: readonly string[] = [], next = ''): Part {
  if (texts.length === 0) return nothing;
  const lines = texts.slice(0, most).map((text) => html`<p class="sentence assumption">${prose(text)}</p>`);
  return section(
    title,
    html`${lines}${rest(texts.length)}${next === '' ? nothing : html`<p class="muted note">${prose(next)}</p>`}`,
  );
}

/** For the whole cluster. Objects with the same first assumption share a paragraph. */
export function assumedList(rows: readonly AssumptionRow[], { selectObject }: UserActions): Part {
  const groups = new Map<string, AssumptionRow[]>();
  for (const row of rows) {
    const [text = ''] = row.texts;
    groups.set(text, [...(groups.get(text) ?? []).slice(0, most - 1), row]);
  }
  if (groups.size === 0) return nothing;
  const link = ({ object, title: name }: AssumptionRow) =>
    html`<button class="link" @click=${() => selectObject(object)}>${name}</button> `;
  const items = [...groups]
    .slice(0, most)
    .map(([text, objects]) => html`<p class="sentence assumption">${objects.map(link)}<br>${prose(text)}</p>`);
  const next = rows.find((row) => row.next !== '')?.next;
  return section(
    title,
    html`${items}${rest(groups.size)}${next === undefined ? nothing : html`<p class="muted note">${prose(next)}</p>`}`,
  );
}

function rest(count: number): Part {
  return count > most ? html`<p class="muted note">and ${plural(count - most, 'more assumption')}</p>` : nothing;
}

addStyles(styles);
