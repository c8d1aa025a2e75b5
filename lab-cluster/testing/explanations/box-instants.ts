// Checks that a box shows each event from its very instant, because a click on the timeline goes exactly there.
import { expect } from 'vitest';
import type { Cluster } from '../../index.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import { boxOutline } from './box-outline.ts';
import { fieldsText } from './field-text.ts';

/** Events happen at whole microseconds, so none lies within this time after another. */
const NO_TIME_US = 0.001;

export function expectEventsAtTheirInstants(cluster: Cluster, address: BoxAddress): void {
  // A call that has lasted no time at all has no summary yet.
  const linesAt = (atUs: number): readonly string[] =>
    boxOutline(cluster, address, atUs).map(([name, fields]) =>
      `${name}: ${fieldsText(fields)}`.replace(' summary=("0 ms")', ''),
    );
  const times = JSON.stringify(boxOutline(cluster, address)).match(/(?<=Us":)\d+/g) ?? [];
  const instants = [...new Set(times)].map(Number).filter((atUs) => atUs < cluster.nowUs);
  expect(instants).not.toEqual([]);
  for (const atUs of instants) expect(linesAt(atUs), `at ${atUs} µs`).toEqual(linesAt(atUs + NO_TIME_US));
}
