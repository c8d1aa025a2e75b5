// Replays the recordings of a real API server about custom resources, webhooks and aggregated servers.
import { describe, expect, test } from 'vitest';
import { differencesAt, Masks } from '../../testing/extensions/comparable.ts';
import { readRecordings } from '../../testing/extensions/recording.ts';
import { replayRecordings } from '../../testing/extensions/replay.ts';
import { SimulatedTarget } from '../../testing/extensions/simulated-target.ts';
import { oracleFolder } from '../../testing/oracle/recordings.ts';

const recordings = readRecordings(oracleFolder());

describe('the recordings of custom resources, webhooks and aggregated servers', () => {
  test('are equal, except for explained differences', { timeout: 600_000 }, async () => {
    const results = await replayRecordings(recordings, (recording) => Promise.resolve(new SimulatedTarget(recording)));
    const entries = results.flatMap((result) => result.entries);
    const differing = entries.filter(({ differences }) => differences.length > 0);
    expect(
      differing.filter(({ reason }) => reason === undefined).map(({ id, differences }) => `${id}: ${differences[0]}`),
    ).toEqual([]);
    expect(differing.length / entries.length).toBeLessThan(0.03);
  });
});

describe('the comparison with a recording', () => {
  const masks = new Masks(['2026-12-23'], ['web-']);
  const differs = (recorded: unknown, ours: unknown): boolean =>
    differencesAt('', masks.json(recorded), masks.json(ours)).length > 0;

  test('ignores what differs between two runs', () => {
    const metadataOf = (name: string, resourceVersion: string, time: string): object => ({
      name,
      resourceVersion,
      time,
    });
    expect(
      differs(
        metadataOf('web-x2k9p', '7', '2026-12-23T13:00:00Z'),
        metadataOf('web-b4c5d', '912', '2026-12-23T14:10:05Z'),
      ),
    ).toBe(false);
    expect(
      differs(
        'Boat "a" is invalid: [spec.a: wrong, spec.b: missing]',
        'Boat "a" is invalid: [spec.b: missing, spec.a: wrong]',
      ),
    ).toBe(false);
  });

  test('finds all other differences', () => {
    expect(differs({ picked: '2020-01-02T03:04:05Z' }, { picked: '2020-01-02T03:04:06Z' })).toBe(true);
    expect(differs({ resourceVersion: '7' }, { resourceVersion: '' })).toBe(true);
    expect(differs({ verbs: ['get', 'list'] }, { verbs: ['list', 'get'] })).toBe(true);
    expect(differs({ conditions: null }, {})).toBe(true);
    expect(
      differs(
        'Boat "a" is invalid: [spec.a: wrong, spec.b: missing]',
        'Boat "a" is invalid: [spec.b: wrong, spec.a: missing]',
      ),
    ).toBe(true);
  });
});
