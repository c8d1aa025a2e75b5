// Draws a name with "…" for a part of it. That part stays in the page without a size, so copying and screen readers get
// the whole name.
import { html } from 'lit';
import { nameOf } from '../store/format.ts';
import { type ShortName, shortName } from '../../lab-cluster/pictures/legend/short-names.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './short-name.css' with { type: 'text' };

function nameParts({ start, leftOut, end }: ShortName): unknown {
  return leftOut === '' ? start + end : html`${start}<span class="left-out">${leftOut}</span>${end}`;
}

/** A text in which the names of pods are short. A click selects a whole name, and its hover shows it. */
export function shortNamesIn(text: string): unknown {
  if (shortName(text).leftOut === '') return text;
  return text.split(/([a-z0-9][a-z0-9.-]*[a-z0-9])/).map((word) => {
    const name = shortName(word);
    return name.leftOut === '' ? word : html`<span class="short-name" title=${word}>${nameParts(name)}</span>`;
  });
}

/** Without selected text, Copy takes the whole name of the object that has the focus. */
export function copyFocusedName(event: ClipboardEvent): void {
  const data = document.activeElement?.closest<HTMLElement>('[data-object]')?.dataset;
  const object = data?.['inner'] ?? data?.['object'];
  if (object === undefined || document.getSelection()?.isCollapsed === false) return;
  event.clipboardData?.setData('text/plain', nameOf(object));
  event.preventDefault();
}

addStyles(styles);
