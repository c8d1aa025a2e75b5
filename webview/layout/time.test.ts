// Tests the places of instants: on the axis of the trace with its folds and labels, among its bars, and on the scrubber.
import { expect, test } from 'vitest';
import type { Bar, TraceModel } from '../store/trace-model.ts';
import { Story } from '../testing/outline.ts';
import { scalingTrace } from '../testing/pictures.ts';
import { boxText, evenFont as font, px, sweep } from '../testing/sweep.ts';
import { layoutScrubber } from './scrubber.ts';
import { buildAxis, instantAt, positionOf, type Room, ticksOf } from './time-axis.ts';
import { axisEnds, barAt, layoutTrace } from './trace.ts';

const ORIGIN = 5_000_000;
const us = (ms: number) => ORIGIN + ms * 1000;
const axisOf = (instantsMs: readonly number[], room?: Room) => buildAxis(ORIGIN, instantsMs.map(us), room);

test('the axis folds long pauses, and has round labels in the unit of their size', async () => {
  const run = (fromMs: number, stepMs: number, length: number) => Array.from({ length }, (_, index) => fromMs + index * stepMs);
  const axes: Readonly<Record<string, readonly number[]>> = {
    'no instant': [],
    'one microsecond': [0, 0.001],
    'less than a millisecond': [0.9, 0, 0.3],
    'a pause just below 20 ms': [0, 1, 20.999],
    'a pause of 20 ms at the end': [0, 1, 21],
    'a pause at the start, and two in a row': [0, 500, 501, 1000, 60_000],
    'a pause of 30 % of the time': [...run(0, 10, 8), 100],
    'a pause just below 30 %': [...run(0, 10, 8), 99.9],
    'pauses of 400 ms and just below': [...run(0, 399.999, 5), 1999.996],
    'seven long pauses': run(0, 1000, 8),
    seconds: run(0, 300, 12),
    'hundredths of a second': [0, ...run(2000, 15, 5)],
    'after a minute': [0, 1, 60_000, 60_000.5, 60_003],
    'seconds after five minutes': [0, ...run(305_500, 300, 8)],
    'across the first minute': [0, ...run(58_900, 300, 8)],
  };
  const story = new Story();
  for (const [title, instants] of Object.entries(axes)) {
    const axis = axisOf(instants);
    const ends = axis.segments.map(({ toUs, end, folded }) => `${folded ? 'fold to ' : ''}${(toUs - ORIGIN) / 1000} at ${px(end * 100)}`);
    const ticks = ticksOf(axis, 0.12).map(({ label, at }) => `"${label}" at ${px(at * 100)}`);
    story.add(title, [`gaps end: ${ends.join(', ')}`, `labels: ${ticks.join(', ')}`]);
  }
  await story.matches(import.meta.dirname, 'axis');
});

test('texts stretch the axis as long as they leave 8 % of it, and each stretch between folds has its least share', () => {
  const ends = (instants: readonly number[], room: Room) => axisOf(instants, room).segments.map(({ end }) => px(end * 100));
  const need = (fromMs: number, toMs: number, share: number) => [{ fromUs: us(fromMs), toUs: us(toMs), share }];
  expect(ends([0, 1, 2], { least: 0, needs: [need(0, 1, 0.5), need(1, 2, 0.43), need(1, 1, 0.2), need(2, 1, 0.2)] })).toEqual([
    '75',
    '100',
  ]);
  expect(ends([0, 1, 2], { least: 0, needs: [need(0, 1, 0.5), need(1, 2, 0.4)] })).toEqual(['55', '100']);
  expect(ends([0, 100, 101], { least: 0.2, needs: [] })).toEqual(['20', '26', '100']);
  expect(ends([0, 100, 101], { least: 0.9, needs: [] })).toEqual(['32.9', '38.9', '100']);
});

test('instants outside the axis are at its ends', () => {
  const axis = axisOf([10, 11, 12]);
  expect([9, 10, 10.5, 11, 12, 13].map((ms) => positionOf(axis, us(ms)))).toEqual([0, 0, 0.25, 0.5, 1, 1]);
  expect([-1, 0.25, 0.5, 1, 2].map((position) => instantAt(axis, position))).toEqual([10, 10.5, 11, 12, 12].map(us));
});

function bar(lane: string, fromMs: number, toMs: number, part: Partial<Bar> = {}): Bar {
  const numbered = part.step !== undefined;
  return { lane, span: 0, startUs: us(fromMs), endUs: us(toMs), step: 0, numbered, revision: 0, failed: false, ...part };
}

function traceOf(...bars: readonly Bar[]): TraceModel {
  const lanes = [...new Set(bars.map(({ lane }) => lane))].map((key) => ({ key, label: key, band: false }));
  return { ...scalingTrace, startUs: ORIGIN, lanes, bars };
}

test('labels make room for themselves, and one that still has none is left out, unless it is that of the current step', async () => {
  const dense = [bar('a', 0.2, 0.3, { step: 2, failed: true }), bar('a', 0, 0.1, { step: 1 }), bar('a', 0.4, 0.5, { step: 3 })];
  const commits = [0, 0.1, 0.2, 0.3].map((ms, index) => bar('etcd', ms + 10, ms + 10.05, { revision: 1000 + index }));
  const together = [bar('a', 0, 5, { step: 1 }), bar('a', 1, 5, { step: 2 }), bar('b', 0, 10)];
  const scenes = {
    'dense steps and commits': [traceOf(...commits, ...dense, bar('b', 0, 15)), 600, 0],
    'the same in a narrow panel': [traceOf(...commits, ...dense, bar('b', 0, 15)), 300, 0],
    'two bars that end together': [traceOf(...together), 600, 0],
    'the second one is current': [traceOf(...together), 600, 2],
    'a bar inside a longer one': [traceOf(bar('a', 0, 15, { step: 1 }), bar('a', 1, 2, { step: 2 }), bar('a', 0.5, 0.6)), 600, 0],
    'a long label at the right end': [traceOf(bar('a', 0, 10, { revision: 12_345 }), bar('b', 0, 10, { revision: 1234 })), 600, 0],
    'an open bar': [traceOf(bar('a', 0, 0, { endUs: -1 }), bar('b', 20, 0, { endUs: -1 })), 600, 0],
  } as const;
  const story = new Story();
  for (const [title, [trace, width, step]] of Object.entries(scenes)) {
    const { bars, labels } = layoutTrace(trace, width, 200, us(10), step, font);
    story.add(title, [
      `bars: ${bars.map(boxText).join(', ')}`,
      `labels: ${labels.map(({ text, x, y, w }) => `${text} at ${px(x)},${y}+${w}`).join(', ')}`,
    ]);
  }
  story.add(
    'heights with three lanes',
    sweep(60, 120, (height) => {
      const { laneHeight, viewHeight, lanesHeight, bars } = layoutTrace(
        traceOf(...dense, ...commits, bar('b', 0, 1)),
        600,
        height,
        0,
        0,
        font,
      );
      return [
        `lanes of ${laneHeight}, bars of ${bars[0]?.h}, ${Math.min(viewHeight, lanesHeight) / laneHeight} in sight`,
        `view ${viewHeight}`,
      ];
    }),
  );
  story.add(
    'the start of the axis',
    sweep(500, 1000, (width) => String(axisEnds(width).x0)),
  );
  await story.matches(import.meta.dirname, 'trace-labels');
});

test('a point finds the bar under it, preferably that of a step, or the nearest one within 8 px', () => {
  const geometry = layoutTrace(traceOf(bar('a', 0, 1)), 600, 200, 0, 0, font);
  const placed = (x: number, span: number, step = 0) => ({ bar: bar('a', 0, 1, { span, step }), x, y: 20, w: 20, h: 10 });
  const bars = [placed(100, 1), placed(110, 2, 7), placed(115, 3), placed(145, 4, 8)];
  const found = (x: number, y = 25) => String(barAt({ ...geometry, bars }, x, y)?.span ?? 'none');
  expect(sweep(80, 180, (x) => found(x))).toEqual(['80: none', '93: 1', '110: 2', '131: 3', '141: 4', '173: none']);
  expect(sweep(0, 40, (y) => found(100, y))).toEqual(['0: none', '16: 1', '35: none']);
});

function timeline(first: number, length: number) {
  return { fromUs: 0, toUs: 0, revisions: Array.from({ length }, (_, index) => ({ revision: first + index, timeUs: (index + 1) * 1000 })) };
}

test('the scrubber has ticks at least 3 px apart, and numbers at round revisions', async () => {
  const story = new Story();
  for (const [first, length, width] of [
    [1, 0, 100],
    [10, 1, 100],
    [7, 31, 200],
    [10, 21, 194],
    [10, 21, 94],
    [1, 100, 320],
    [990, 400, 240],
    [1, 5000, 640],
  ] as const) {
    const { ticks, labels } = layoutScrubber(timeline(first, length), 50, 50 + width);
    const long = ticks.filter((tick) => tick.long).map(({ revision }) => revision);
    const numbers = labels.map(({ text, x }) => `${text} at ${px(x)}`);
    story.add(`${length} revisions from ${first} in ${width} px`, [
      `${ticks.length} ticks, long: ${long.join(' ')}`,
      `numbers: ${numbers.join(', ')}`,
    ]);
  }
  await story.matches(import.meta.dirname, 'scrubber');
});

test('on the scrubber an instant is at the last revision before it, and a point at the nearest revision', () => {
  const scrubber = layoutScrubber(timeline(1, 5), 100, 500);
  expect([0, 1999, 2000, 3000, 4999, 5000, 9000].map((timeUs) => scrubber.xOf(timeUs))).toEqual([100, 100, 200, 300, 400, 500, 500]);
  expect([0, 149, 150, 460, 900].map((x) => scrubber.indexAt(x))).toEqual([0, 0, 1, 4, 4]);
});
