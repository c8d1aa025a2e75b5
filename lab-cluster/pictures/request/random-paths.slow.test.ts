// Paints generated paths with long names and a wide font, in rooms from the smallest on.
import { expect, test } from 'vitest';
import { randomPath } from '../../testing/explanations/made-up-paths.ts';
import { auditPath } from './testing.ts';

test.each(Array.from({ length: 60 }, (_, seed) => seed))(
  'path %i has whole texts, its receivers and its cross',
  (seed) => {
    const path = randomPath(seed);
    const { calls, failure } = path;
    const station = (['crossing', 'lookup', 'ingress', 'route'] as const)[seed % 4];
    const { faults, receivers, cross } = auditPath(path, [{ call: seed % calls.length, station }]);
    const hasArrived = ['port', 'server', 'route', undefined].includes(failure?.station);
    const received = (hasArrived ? calls : calls.slice(0, -1)).map(({ pods }) => pods[0]?.object);
    expect(faults.slice(0, 3)).toEqual([]);
    expect(new Set(receivers)).toEqual(new Set(received));
    expect(cross).toEqual(failure && { call: failure.call, station: failure.station });
  },
);
