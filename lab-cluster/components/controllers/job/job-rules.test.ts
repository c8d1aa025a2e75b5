// Tests the rules of the Job controller that need no cluster: sets of indexes, back-off, failure and success policies.
import { describe, expect, test } from 'vitest';
import type { Job, JobSpec } from '../../../api/batch/job/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { Calendar } from '../../../base/sim/calendar.ts';
import { nextBackoff, noBackoff, remainingMs } from './job-backoff.ts';
import { judgeFailure } from './job-failure-policy.ts';
import {
  countCommon,
  countIndexes,
  firstMissing,
  hasIndex,
  indexesText,
  readIndexes,
  withIndexes,
} from './job-indexes.ts';
import { metSuccessRule } from './job-success-policy.ts';

const jobWith = (spec: Partial<JobSpec>): Job => ({ metadata: { name: 'j' }, spec, status: {} }) as Job;

describe('a set of indexes', () => {
  test.each([
    ['', []],
    ['0', [0]],
    ['0,1', [1, 0]],
    ['0-2', [0, 1, 2]],
    ['1,3-5,7,8', [8, 7, 5, 4, 3, 1]],
  ])('is printed as "%s"', (text, indexes) => {
    expect(indexesText(withIndexes([], indexes))).toBe(text);
    expect(readIndexes(text, 100)).toEqual(withIndexes([], indexes));
    expect(countIndexes(withIndexes([], indexes))).toBe(indexes.length);
  });

  test('loses the indexes that the Job does not have any more', () => {
    expect(indexesText(readIndexes('0-2,4-9,12', 6))).toBe('0-2,4,5');
  });

  test('finds members, missing indexes and those in common with another set', () => {
    const indexes = readIndexes('1,3-5', 10);
    expect([0, 1, 2, 3, 5, 6].map((index) => hasIndex(indexes, index))).toEqual([
      false,
      true,
      false,
      true,
      true,
      false,
    ]);
    expect(firstMissing(indexes, 4, 8)).toEqual([0, 2, 6, 7]);
    expect(firstMissing(indexes, 2, 8)).toEqual([0, 2]);
    expect(countCommon(indexes, readIndexes('0-3,5-9', 10))).toBe(3);
  });
});

describe('the back-off', () => {
  const calendar = new Calendar();
  const endedAt = (second: number): Pod => {
    const finishedAt = calendar.timestamp(second * 1_000_000);
    return {
      metadata: {},
      status: { containerStatuses: [{ state: { terminated: { exitCode: 1, finishedAt } } }] },
    } as unknown as Pod;
  };
  const failuresAt = (...seconds: readonly number[]) => nextBackoff(noBackoff, [], seconds.map(endedAt), calendar);

  test.each([
    [1, 10],
    [2, 20],
    [3, 40],
    [6, 320],
    [7, 600],
    [40, 600],
  ])('after %i failures is %i s', (failures, seconds) => {
    expect(remainingMs({ failures, lastFailureUs: 0 }, { nowUs: 0, calendar })).toBe(seconds * 1000);
  });

  test('counts from the last failure', () => {
    const backoff = failuresAt(3, 8, 5);
    expect(backoff).toEqual({ failures: 3, lastFailureUs: 8_000_000 });
    expect(remainingMs(backoff, { nowUs: 18_000_000, calendar })).toBe(30_000);
    expect(remainingMs(backoff, { nowUs: 60_000_000, calendar })).toBe(0);
  });

  test('begins again after a success, with the failures that came later', () => {
    expect(nextBackoff(failuresAt(1, 2), [endedAt(4)], [endedAt(3), endedAt(6)], calendar)).toEqual({
      failures: 1,
      lastFailureUs: 6_000_000,
    });
    expect(nextBackoff(failuresAt(1, 2), [endedAt(4)], [], calendar)).toEqual(noBackoff);
  });
});

describe('a failure policy', () => {
  const evicted = { type: 'DisruptionTarget', status: 'True' };
  const rules = [
    { action: 'Ignore', onPodConditions: [evicted] },
    { action: 'FailIndex', onExitCodes: { operator: 'In', values: [7] } },
    { action: 'Count', onExitCodes: { containerName: 'side', operator: 'NotIn', values: [1] } },
    { action: 'FailJob', onExitCodes: { operator: 'NotIn', values: [1, 2] } },
  ];
  const judge = (name: string, exitCode: number, conditions: readonly object[] = []) => {
    const containerStatuses = [{ name, state: { terminated: { exitCode } } }];
    const pod = {
      metadata: { namespace: 'default', name: 'p' },
      status: { conditions, containerStatuses },
    } as unknown as Pod;
    return judgeFailure(jobWith({ podFailurePolicy: { rules } }), pod);
  };

  test('applies the first rule that matches', () => {
    expect(judge('c', 9, [evicted])).toEqual({ counts: false });
    expect(judge('c', 7)).toEqual({ counts: true, failsIndex: true });
    expect(judge('side', 9)).toEqual({ counts: true });
    expect(judge('c', 1)).toEqual({ counts: true });
    expect(judge('c', 9).jobFailure).toBe(
      'Container c for pod default/p failed with exit code 9 matching FailJob rule at index 3',
    );
  });
});

test.each([
  [{ succeededIndexes: '0,2' }, '0-1', false],
  [{ succeededIndexes: '0,2' }, '0-2', true],
  [{ succeededIndexes: '0-4', succeededCount: 2 }, '3,4', true],
  [{ succeededIndexes: '0-4', succeededCount: 2 }, '4,5', false],
  [{ succeededCount: 3 }, '0,5,7', true],
  [{ succeededCount: 3 }, '0,5', false],
])('the success policy %j with the indexes %s is met: %s', (rule, succeeded, isMet) => {
  const job = jobWith({ completions: 10, successPolicy: { rules: [rule] } });
  expect(metSuccessRule(job, readIndexes(succeeded, 10))).toBe(isMet ? 'Matched rules at index 0' : undefined);
});
