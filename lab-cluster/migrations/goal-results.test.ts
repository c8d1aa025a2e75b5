// Tests how the results in an exam of an earlier release are reworded.
import { expect, test } from 'vitest';
import { sampleText } from '../testing/sessions/earlier-release.node.ts';
import { migrateGoalResults } from './goal-results.ts';

test.each([
  ['The test command failed.', ''],
  ['The output of the test command has "1" instead of "2".', 'The result has "1" instead of "2".'],
  [
    'Service a has no {"port":80,"name":"b"} in spec.ports.',
    'Service a has no item with port 80, name b in spec.ports.',
  ],
])('rewords %s', (saved, shown) => {
  expect(migrateGoalResults({ tasks: [{ results: [{ found: saved }] }] })).toEqual({
    tasks: [{ results: [{ found: shown }] }],
  });
});

test('leaves the exams that 0.39.0 exported as they are', () => {
  const { attempts } = JSON.parse(sampleText('exported-progress.json.br', '0.39.0')) as {
    readonly attempts: readonly { readonly details: { readonly sitting?: Parameters<typeof migrateGoalResults>[0] } }[];
  };
  const sittings = attempts.flatMap(({ details }) => details.sitting ?? []);
  expect(sittings).toHaveLength(2);
  expect(sittings.map(migrateGoalResults)).toEqual(sittings);
});
