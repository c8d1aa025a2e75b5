// Tests what the page of a milestone shows while its check runs.
import { expect, test } from 'vitest';
import type { RequirementResult } from '../../../lab-cluster/index.ts';
import { texts } from '../../testing/browser.ts';
import { openLesson, progress, running, task } from '../../testing/open-lesson.ts';
import type { MilestoneState } from '../protocol.ts';

const result = (title: string, status: RequirementResult['status'], goal?: number): RequirementResult => ({
  title,
  status,
  goal,
  milestone: goal === undefined ? 1 : 2,
  text: status === 'failed' ? 'Order 40 was lost.' : '',
  ...(status === 'failed' && { moment: { type: 'request', timeUs: 2, startUs: 1 } }),
});

test('a running check shows its results so far in place of the last ones, without links into its history', async () => {
  const soFar = [
    result('Runs', 'met'),
    result('Heals', 'untried'),
    result('Rush', 'failed', 0),
    result('Drain', 'untried', 1),
  ];
  const last = {
    hasPassed: true,
    assumptions: [],
    requirements: soFar.map(({ title, goal }) => result(title, 'met', goal)),
  };
  const milestone: MilestoneState = {
    ...{
      name: 'cafe',
      number: 2,
      begun: 2,
      passed: 1,
      paths: [],
      copies: [],
      place: { in: 'browser' },
      differences: undefined,
    },
    requirements: soFar.map(({ title, goal }) => result(title, 'untried', goal)),
    check: { progress: { requirements: soFar, text: 'Drain' }, result: last, isStale: true, problem: '' },
  };
  await (await openLesson()).show(running([[task(), progress('current')]], { milestone }));
  expect(texts('main > .requirements li')).toEqual(['Not met: Rush Order 40 was lost.', 'Not tried: Drain']);
  expect(texts('summary')).toContain('1 of 2 earlier requirements met so far');
  expect(texts('.requirements button')).toEqual([]);
});
