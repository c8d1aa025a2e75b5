// Reads the amounts in the options of programs that put load on a machine: `250M`, `1G`, `10s`.
import { type DurationDialect, parseDurationIn } from '../../../../base/text/duration.ts';
import type { Bytes } from '../../../program.ts';

const SIZES: Readonly<Record<string, number>> = { '': 1, B: 1, K: 1024, M: 1024 ** 2, G: 1024 ** 3, T: 1024 ** 4 };
const DURATION: DurationDialect = {
  units: ['', 's', 'm', 'h', 'd', 'y'],
  resultUnit: 's',
  number: /^\d{1,15}(?:\.\d+)?$/,
};

export function parseBytes(text: Bytes): number | undefined {
  const [, digits, suffix = ''] = /^(\d{1,15}(?:\.\d+)?)([a-z]?)$/i.exec(text) ?? [];
  const unit = SIZES[suffix.toUpperCase()];
  return digits === undefined || unit === undefined ? undefined : Number(digits) * unit;
}

export function parseTimeMs(text: Bytes): number | undefined {
  const seconds = parseDurationIn(text.toLowerCase(), DURATION);
  return seconds === undefined ? undefined : seconds * 1000;
}
