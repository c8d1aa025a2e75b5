// Scrolls the row of open files by whole names. The end of a name alone, such as ".yaml ×", would tell the user
// nothing.

/** The user must see which file Apply sends. `scrollIntoView` would also scroll an article that embeds the page. */
export function revealName(pane: HTMLElement): void {
  const row = pane.querySelector<HTMLElement>('.editor-names');
  const active = row?.querySelector('[aria-current=true]')?.parentElement?.getBoundingClientRect();
  if (!row || !active) return;
  const view = row.getBoundingClientRect();
  const names = [...row.children].map((name) => name.getBoundingClientRect());
  const startFor = (name: DOMRect): DOMRect => names.find(({ left }) => name.right - left <= view.width) ?? name;
  const last = names.at(-1) ?? active;
  const { scrollLeft } = row;
  // Without free room after the last name, the row could not scroll as far as the start of a name.
  const roomPx = startFor(last) === names[0] ? 0 : view.width - (last.right - startFor(last).left);
  row.style.setProperty('--room-after', `${roomPx}px`);
  row.scrollLeft = scrollLeft + Math.min(active.left, Math.max(view.left, startFor(active).left)) - view.left;
}
