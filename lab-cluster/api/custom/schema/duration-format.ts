// Reads a string of the format `duration`: Go's form, such as `1h30m`, or one with words, such as `3 days`.
// Models kube-openapi/pkg/validation/strfmt/duration.go.
import { parseDuration } from '../../../base/text/duration.ts';

const MAX_GO_DURATION = 100;
const SECOND = 1_000_000_000n;
const UNITS: readonly (readonly [RegExp, bigint])[] = [
  [/^(?:ns$|nano)/, 1n],
  [/^(?:[u\u00b5]s$|micro)/, 1000n],
  [/^(?:ms$|milli)/, 1_000_000n],
  [/^(?:s$|sec)/, SECOND],
  [/^(?:m$|min)/, 60n * SECOND],
  [/^(?:hr?$|hour)/, 3600n * SECOND],
  [/^(?:d$|day)/, 86_400n * SECOND],
  [/^(?:wk?$|week)/, 604_800n * SECOND],
];

export function durationNanos(text: string): bigint | undefined {
  const plain = text.length > MAX_GO_DURATION ? undefined : parseDuration(text);
  if (typeof plain === 'bigint') return plain;
  let nanos: bigint | undefined;
  for (const [, count = '', word = ''] of text.matchAll(/(?<!\d)(\d+)[\t\n\f\r ]*([A-Za-z\u00b5]+)/g)) {
    if (Number(count) >= 2 ** 63) return undefined;
    const unit = UNITS.find(([names]) => names.test(word.toLowerCase()));
    if (unit !== undefined) nanos = BigInt.asIntN(64, (nanos ?? 0n) + BigInt(count) * unit[1]);
  }
  return nanos;
}
