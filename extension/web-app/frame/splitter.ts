// The line at the edge of a pane, which the user moves with the pointer or the arrow keys. A double click gives the
// pane its size back.
import type * as api from 'vscode';

interface Split {
  /** The CSS variable of the grid that gets the share, and the key under which it is saved. */
  readonly variable: string;
  readonly label: string;
  readonly pane: HTMLElement;
  readonly edge: 'top' | 'right';
}

const MIN_PERCENT = 12;
const MAX_PERCENT = 80;
const STEP_PERCENT = 3;

export function addSplitter(grid: HTMLElement, memory: api.Memento, { variable, label, pane, edge }: Split): void {
  const line = Object.assign(document.createElement('div'), { className: `splitter at-${edge}`, tabIndex: 0 });
  const isTop = edge === 'top';
  const attributes = { role: 'separator', 'aria-label': label, 'aria-orientation': isTop ? 'horizontal' : 'vertical' };
  for (const [name, value] of Object.entries(attributes)) line.setAttribute(name, value);
  const percentOf = (px: number): number => (100 * px) / Math.max(1, isTop ? grid.offsetHeight : grid.offsetWidth);
  const current = (): number => percentOf(isTop ? pane.offsetHeight : pane.offsetWidth);
  const key = `page.${variable}`;
  let percent: number | undefined;
  const resize = (wanted: number | undefined): void => {
    percent = wanted === undefined ? undefined : Math.min(Math.max(wanted, MIN_PERCENT), MAX_PERCENT);
    grid.style.setProperty(`--${variable}`, percent === undefined ? null : `${percent}%`);
  };
  const save = (): void => void memory.update(key, percent);
  line.addEventListener('pointerdown', ({ pointerId }) => {
    line.setPointerCapture(pointerId);
    grid.classList.add('is-resizing');
  });
  line.addEventListener('pointermove', ({ pointerId, clientX, clientY }) => {
    const { bottom, left } = pane.getBoundingClientRect();
    if (line.hasPointerCapture(pointerId)) resize(percentOf(isTop ? bottom - clientY : clientX - left));
  });
  line.addEventListener('lostpointercapture', () => {
    grid.classList.remove('is-resizing');
    save();
  });
  line.addEventListener('dblclick', () => {
    resize(undefined);
    save();
  });
  line.addEventListener('keydown', (event) => {
    const direction =
      (isTop ? ['ArrowDown', 'Enter', 'ArrowUp'] : ['ArrowLeft', 'Enter', 'ArrowRight']).indexOf(event.key) - 1;
    if (direction < -1) return;
    event.preventDefault();
    resize(direction === 0 ? undefined : current() + direction * STEP_PERCENT);
    save();
  });
  new ResizeObserver(() => line.setAttribute('aria-valuenow', current().toFixed(0))).observe(pane);
  resize(memory.get(key));
  pane.prepend(line);
}
