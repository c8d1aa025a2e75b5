// Formats the cluster's speed, and parses virtual times that the user types.
import { type DurationDialect, parseDurationIn } from '../../lab-cluster/base/text/duration.ts';

const TYPED_TIME: DurationDialect = { units: ['', 's', 'm', 'h'], resultUnit: 's', number: /^\d+(?:\.\d+)?$/ };

export function speedText(speed: number | 'max'): string {
  return speed === 'max' ? 'max' : `${speed}×`;
}

/** Parses `90`, `1:30`, `00:01:30.5`, `90s` or `2m` to microseconds. Returns undefined for any other text. */
export function parseClock(text: string): number | undefined {
  const seconds = parseDurationIn(text.trim().replace(/(?<=\d)\s+(?=\D$)/, ''), TYPED_TIME);
  if (seconds !== undefined) return Math.round(seconds * 1_000_000);
  const clock = /^(?:(\d+):)?(\d{1,2}):(\d{1,2}(?:\.\d+)?)$/.exec(text.trim());
  if (clock === null) return undefined;
  return Math.round((Number(clock[1] ?? 0) * 3600 + Number(clock[2]) * 60 + Number(clock[3])) * 1_000_000);
}
