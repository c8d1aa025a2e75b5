// Drags the handle of a stretch of time. The track and the lanes above it share one scale, so both use it.
import { xOfTime } from '../../lab-cluster/pictures/inside/lanes/time-scale.ts';
import type { TimeTrack } from './screen.ts';

/** The handle snaps to a named moment this near. */
export const nearPx = 5;

export class TimeDrag {
  readonly #track: () => TimeTrack;
  #isDragging = false;

  constructor(track: () => TimeTrack) {
    this.#track = track;
  }

  readonly down = (event: PointerEvent): void => {
    if (event.button !== 0) return;
    this.#isDragging = true;
    (event.currentTarget as Element).setPointerCapture(event.pointerId);
    this.#track().hold?.(true);
    this.move(event);
  };

  /** The scale counts from the edge of the panel, which fills its window. */
  readonly move = ({ clientX }: PointerEvent): void => {
    if (!this.#isDragging) return;
    const { scale, moments, moveTo } = this.#track();
    const named = moments.findLast(
      ({ atUs }) => atUs >= scale.fromUs && Math.abs(xOfTime(scale, atUs) - clientX) <= nearPx,
    );
    const share = Math.max(0, (clientX - scale.left) / (scale.right - scale.left));
    const timeUs = named?.atUs ?? scale.fromUs + share * (scale.toUs - scale.fromUs);
    moveTo(share > 1 ? undefined : Math.max(0, Math.ceil(timeUs)));
  };

  readonly up = (): void => {
    this.#isDragging = false;
    this.#track().hold?.(false);
  };
}
