// The parameters of faults. Users give them as texts, in flags, menus and lessons.
import { type DurationDialect, parseDurationIn } from '../../base/text/duration.ts';
import type { Parameter } from './fault.ts';

const DURATION: DurationDialect = {
  units: ['ms', 's', 'm', 'h', 'd'],
  resultUnit: 'ms',
  number: /^\d{1,9}(?:\.\d{1,3})?$/,
  maxParts: 5,
  isSigned: true,
};

/** Reads `200ms`, `-10m` or `1h30m`. NaN for other texts. */
export function millisOf(text = ''): number {
  const ms = parseDurationIn(text, DURATION) ?? Number.NaN;
  return Math.sign(ms) * Math.round(Math.abs(ms));
}

/** Reads `30` or `30%` as 0.3. */
export function shareOf(text = ''): number {
  return /^\d{1,3}%?$/.test(text) ? Number.parseInt(text, 10) / 100 : Number.NaN;
}

/** The first example is the default. */
export function duration(
  name: string,
  summary: string,
  [least, most]: readonly [string, string],
  examples: readonly string[],
): Parameter {
  const holds = (text: string): boolean => millisOf(text) >= millisOf(least) && millisOf(text) <= millisOf(most);
  const rule = { words: `a duration from ${least} to ${most}, such as ${examples[0]}`, holds };
  return { name, summary, default: examples[0] ?? '', choices: () => examples, rule };
}

export function percentage(name: string, summary: string, most: number, examples: readonly string[]): Parameter {
  const holds = (text: string): boolean => shareOf(text) > 0 && shareOf(text) <= most / 100;
  return {
    name,
    summary,
    default: examples[0] ?? '',
    choices: () => examples,
    rule: { words: `a percentage from 1% to ${most}%`, holds },
  };
}

export function choice(name: string, summary: string, choices: readonly string[]): Parameter {
  return { name, summary, default: choices[0] ?? '', choices: () => choices };
}

/** Every fault takes it. Without it, the fault lasts until its repair. */
export const FOR: Parameter = {
  ...duration('for', 'repairs the fault after this time', ['1s', '24h'], ['30s']),
  default: '',
};
