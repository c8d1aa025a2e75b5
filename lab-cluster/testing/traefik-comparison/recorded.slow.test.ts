// Compares the simulated Traefik with the answers of the real one. `npm run tool -- record-traefik` has recorded them.
// The objects don't change while the real Traefik runs, and each Service has at most one endpoint, so updates and load
// balancing aren't compared. Neither are middlewares, Traefik's own kinds, ties between rules, and nodes with an
// external address. The recording also has the errors from Traefik's log. They explain the answers, and this test
// ignores them.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Recording } from './answer.ts';
import { SimulatedTraefik } from './simulated-traefik.ts';
import { SITUATIONS } from './situations/all.ts';

const recording = parse(readFileSync(new URL('testdata/recorded.yaml', import.meta.url), 'utf8')) as Recording;
let traefik: SimulatedTraefik | undefined;

test('the recording has exactly the situations of the table', () => {
  expect(Object.keys(recording.situations)).toEqual(SITUATIONS.map(({ name }) => name));
});

test.each(SITUATIONS.map((each) => [each.name, each] as const))(
  '%s: answers as the real Traefik did',
  (name, situation) => {
    const { errors: _errors, ...real } = recording.situations[name] ?? expect.unreachable('not recorded');
    traefik ??= new SimulatedTraefik(recording.version);
    expect(traefik.ask(situation)).toEqual(real);
  },
);
