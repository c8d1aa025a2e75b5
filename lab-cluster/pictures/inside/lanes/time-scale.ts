// Turns virtual time into a place on the lanes, and into the text of a clock.
import type { TimeScale } from '../painted-types.ts';

/** A time outside the scale is at its end. */
export function xOfTime({ fromUs, toUs, left, right }: TimeScale, us: number): number {
  return left + Math.max(0, Math.min(1, (us - fromUs) / (toUs - fromUs || 1))) * (right - left);
}

/** `1:35`, `2:01:35`, and `1:35.20` on a scale of a few seconds. A controller's passes need milliseconds. */
export function timeOnScale({ fromUs, toUs }: Pick<TimeScale, 'fromUs' | 'toUs'>, us: number): string {
  const seconds = Math.max(0, us) / 1e6;
  const two = (value: number): string => String(Math.floor(value)).padStart(2, '0');
  const minutes =
    seconds < 3600 ? Math.floor(seconds / 60) : `${Math.floor(seconds / 3600)}:${two((seconds / 60) % 60)}`;
  if (us > toUs + 1e6) return `${minutes}:${two(seconds % 60)}`;
  if (toUs - fromUs < 0.2e6)
    return `${minutes}:${two(seconds % 60)}.${String(Math.floor((Math.max(0, us) % 1e6) / 1e3)).padStart(3, '0')}`;
  return `${minutes}:${two(seconds % 60)}${toUs - fromUs < 10e6 ? `.${two((Math.max(0, us) % 1e6) / 1e4)}` : ''}`;
}
