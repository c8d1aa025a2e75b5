// Reads the amounts in the options of programs that put load on a machine: `250M`, `1G`, `10s`.
import type { Bytes } from '../../../program.ts';

const SIZES: Readonly<Record<string, number>> = { '': 1, B: 1, K: 1024, M: 1024 ** 2, G: 1024 ** 3, T: 1024 ** 4 };
const TIMES: Readonly<Record<string, number>> = { '': 1, S: 1, M: 60, H: 3600, D: 86_400, Y: 31_536_000 };

export function parseBytes(text: Bytes): number | undefined {
  return amount(text, SIZES);
}

export function parseTimeMs(text: Bytes): number | undefined {
  const seconds = amount(text, TIMES);
  return seconds === undefined ? undefined : seconds * 1000;
}

function amount(text: Bytes, units: Readonly<Record<string, number>>): number | undefined {
  const [, digits, suffix = ''] = /^(\d{1,15}(?:\.\d+)?)([a-z]?)$/i.exec(text) ?? [];
  const unit = units[suffix.toUpperCase()];
  return digits === undefined || unit === undefined ? undefined : Number(digits) * unit;
}
