// Tests the stripes of a workload's pods.
import { expect, test } from 'vitest';
import { tableMeasure } from '../../table-measure.ts';
import type { ChartRestart, PodChart } from './chart-types.ts';
import { paintLanes } from './paint-lanes.ts';

const TWO_READY = { old: 0, new: 2, early: 0, warming: 0, 'old-unready': 0, starting: 0, waiting: 0, failing: 0 };

function piecesOfStripes(restarts: readonly ChartRestart[]): number {
  const chart: PodChart = {
    colour: 1,
    steps: [{ atUs: 0, counts: TWO_READY }],
    limits: [],
    top: 2,
    readyWord: 'ready',
    restarts,
  };
  const lanes = {
    fromUs: 0,
    toUs: 90e6,
    atUs: 90e6,
    nowUs: 90e6,
    moments: [],
    lanes: [{ id: 'pods', name: 'Pods', chart }],
  };
  return (
    paintLanes(lanes, { width: 500, height: 90, measure: tableMeasure, hasAxis: true }).markup.split('kf-fill1')
      .length - 1
  );
}

test('each restart breaks the stripe of its own pod, although the pod stays ready', () => {
  const restarts = [30e6, 60e6].map((atUs) => ({ atUs, level: 1 }));
  expect([piecesOfStripes([]), piecesOfStripes(restarts)]).toEqual([2, 4]);
});
