// A lane as text, for screen readers and tooltips.
import { inFull } from '../kit/canvas.ts';
import type { Lane, LaneMark, Lanes } from '../lane-types.ts';
import { timeOnScale } from './time-scale.ts';
import { chartText } from './paint-chart.ts';

const MAX_ENTRIES = 8;

const RESULTS: Readonly<Record<LaneMark['kind'], string>> = {
  pass: 'passed',
  fail: 'failed',
  miss: 'failed',
  assumed: 'assumed to pass',
  kill: 'ended',
  request: 'served',
  event: 'happened',
};

export function laneText(lanes: Lanes, lane: Lane): string {
  const { name, summary, bars = [], marks = [], notes = [], curve, gauge, chart, isSampled } = lane;
  const time = (us: number): string => timeOnScale(lanes, us);
  const series: { words: string; count: number; atUs: number }[] = [];
  for (const { kind, label, atUs } of marks) {
    const words = atUs > lanes.nowUs ? 'due' : (label ?? RESULTS[kind]);
    const before = series.at(-1)?.words === words ? series.pop() : undefined;
    series.push({ words, count: (before?.count ?? 0) + 1, atUs });
  }
  const entries = [
    ...bars
      .slice(-MAX_ENTRIES)
      .map(({ words, fromUs, toUs }) =>
        `${inFull(words)} ${toUs === undefined ? `since ${time(fromUs)}` : `from ${time(fromUs)} to ${time(toUs)}`}`.trim(),
      ),
    ...series
      .slice(-MAX_ENTRIES)
      .map(
        ({ words, count, atUs }) =>
          `${words}${count > 1 && !isSampled ? ` ${count} times, last` : ''} at ${time(atUs)}`,
      ),
    ...notes.map(({ words }) => inFull(words)),
    ...(gauge?.readings ?? []).slice(-MAX_ENTRIES).map(({ atUs, text }) => `${text} from ${time(atUs)}`),
    ...(chart ? chartText(lanes, chart) : []),
    ...(curve ? [curve.limit ? `limit ${curve.limit.text}` : 'no limit'] : []),
  ];
  return `${inFull(name)}${inFull(summary?.words) && ` (${inFull(summary?.words)})`}: ${entries.join('; ') || 'nothing yet'}`;
}
