// Times as systemd prints and reads them. Models src/basic/time-util.c.
import type { Micros, Now } from '../../../../base/sim/sim.ts';
import { parseDateMs } from '../../../../base/sim/parse-date.ts';

/** `Thu 2026-01-01 00:00:00 UTC` */
export function timestampOf({ calendar }: Now, atUs: Micros): string {
  const date = new Date(calendar.dateUs(atUs) / 1000);
  return `${date.toUTCString().slice(0, 3)} ${date.toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}

/** `1min 3s ago` */
export function agoText(us: Micros): string {
  const seconds = Math.floor(us / 1e6);
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (hours >= 48) return `${Math.floor(hours / 24)} days ago`;
  if (hours >= 25) return `1 day ${hours - 24}h ago`;
  if (hours >= 6) return `${hours}h ago`;
  if (hours >= 1) return `${hours}h ${minutes % 60}min ago`;
  if (minutes >= 5) return `${minutes}min ago`;
  if (minutes >= 1) return `${minutes}min ${seconds % 60}s ago`;
  return seconds >= 1 ? `${seconds}s ago` : `${Math.floor(us / 1000)}ms ago`;
}

const DAY_MS = 86_400_000;
const UNITS: readonly (readonly [RegExp, number])[] = [
  [/^(?:s|sec|seconds?)?$/, 1000],
  [/^(?:m|min|minutes?)$/, 60_000],
  [/^(?:h|hr|hours?)$/, 3_600_000],
  [/^(?:d|days?)$/, DAY_MS],
  [/^(?:w|weeks?)$/, 7 * DAY_MS],
];

/** `5 min ago`, `-1h`, `today`, `10:30`, `2026-01-01 10:30:00`. All times are milliseconds since 1970. */
export function parseTime(text: string, nowMs: number): number | undefined {
  const todayMs = nowMs - (nowMs % DAY_MS);
  const named = new Map(
    Object.entries({ now: nowMs, today: todayMs, yesterday: todayMs - DAY_MS, tomorrow: todayMs + DAY_MS }),
  ).get(text);
  if (named !== undefined) return named;
  const span = text.startsWith('-') ? text.slice(1) : text.endsWith(' ago') ? text.slice(0, -4) : undefined;
  if (span !== undefined) {
    const parts = [...span.matchAll(/(\d+) *([a-z]*) */gy)];
    const ms = parts.reduce(
      (sum, [, count, unit = '']) => sum + Number(count) * (UNITS.find(([name]) => name.test(unit))?.[1] ?? Number.NaN),
      0,
    );
    return span === '' || Number.isNaN(ms) || parts.map(([part]) => part).join('') !== span ? undefined : nowMs - ms;
  }
  const [, day, time] = /^(\d{4}-\d\d-\d\d)?[ T]?(\d\d:\d\d(?::\d\d)?)?(?: UTC|Z)?$/.exec(text) ?? [];
  if (day === undefined && time === undefined) return undefined;
  const ms = parseDateMs(`${day ?? new Date(todayMs).toISOString().slice(0, 10)}T${time ?? '00:00'}Z`);
  return Number.isNaN(ms) ? undefined : ms;
}
