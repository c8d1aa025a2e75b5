// Pans the picture: by dragging it, and to a box that must be in view. The wheel pans it natively.
import type { Box, Point } from '../../lab-cluster/pictures/layout-types.ts';

/** A shorter way is a click. */
const leastDrag = 4;
const margin = 12;
const sightStep = 128;

/** Call this on `pointerdown`. A finger pans natively. */
export function startDrag(down: PointerEvent): void {
  const port = down.currentTarget as HTMLElement;
  const isOnScrollbar = down.target === port && (down.offsetX >= port.clientWidth || down.offsetY >= port.clientHeight);
  if (down.button !== 0 || down.pointerType === 'touch' || isOnScrollbar) return;
  const from = { x: port.scrollLeft + down.clientX, y: port.scrollTop + down.clientY };
  const dragging = new AbortController();
  const move = ({ clientX, clientY, pointerId, buttons }: PointerEvent): void => {
    if (buttons === 0) return dragging.abort();
    if (Math.hypot(clientX - down.clientX, clientY - down.clientY) < leastDrag && !port.hasPointerCapture(pointerId))
      return;
    // The port then gets the click that ends the drag, so no card is selected.
    port.setPointerCapture(pointerId);
    port.scrollTo(from.x - clientX, from.y - clientY);
  };
  port.addEventListener('pointermove', move, { signal: dragging.signal });
  port.addEventListener('pointerup', () => dragging.abort(), { signal: dragging.signal });
}

/** Scrolls as little as needed. Of a box that is too large, it shows the top left corner. */
export function scrollToBox(port: HTMLElement, box: Box): void {
  const along = (at: number, room: number, start: number, size: number) =>
    Math.min(start - margin, Math.max(at, start + size + margin - room));
  port.scrollLeft = along(port.scrollLeft, port.clientWidth, box.x, box.width);
  port.scrollTop = along(port.scrollTop, port.clientHeight, box.y, box.height);
}

/** The visible area and its surroundings, in steps, so that most frames of panning have the same one. */
export function sightOf(scroll: Point, size: Pick<Box, 'width' | 'height'>, scale: number): Box {
  const start = (at: number) => ((Math.floor(at / sightStep) - 1) * sightStep) / scale;
  const length = (room: number) => (room + 3 * sightStep) / scale;
  return { x: start(scroll.x), y: start(scroll.y), width: length(size.width), height: length(size.height) };
}
