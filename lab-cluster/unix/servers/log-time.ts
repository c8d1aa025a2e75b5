// Dates as web servers write them to their logs.
import type { Bytes, System } from '../program.ts';

/** `23/Dec/2026:22:03:06 +0000` */
export function commonLogTime({ clock }: System): Bytes {
  const [, day, month, year, time] = new Date(clock.calendar.dateUs(clock.nowUs) / 1000).toUTCString().split(' ');
  return `${day}/${month}/${year}:${time} +0000`;
}

/** `2026/12/23 22:03:06` */
export function plainLogTime({ clock }: System): Bytes {
  return new Date(clock.calendar.dateUs(clock.nowUs) / 1000)
    .toISOString()
    .slice(0, 19)
    .replaceAll('-', '/')
    .replace('T', ' ');
}
