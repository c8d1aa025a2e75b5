// Tests what SARIF and GitHub get from the report of a rehearsal.
import { expect, test } from 'vitest';
import type { Finding } from '../../features/rehearsal/rehearsal-types.ts';
import { ciFindings } from './ci-findings.ts';

const remark = { cause: 'not-tried', scenarios: ['drain', 'scale'], what: 'It fails', because: 'of this', field: [] };
const finding: Finding = {
  ...remark,
  cause: 'bare-pod',
  advice: 'Use a Deployment',
  place: { path: '/b.yaml', start: 0, end: 1, line: 4 },
  instant: { scenario: 'drain', options: {}, inputs: [], timeUs: 0 },
};

test('a finding is an error at its line, and a gap is a warning', () => {
  const message = 'It fails (drain, scale), because of this.';
  expect(ciFindings({ outcome: 'failed', findings: [finding], notJudged: [remark] }, '/a.yaml')).toMatchObject([
    {
      severity: 'error',
      rule: 'bare-pod',
      meaning: 'No controller replaces a Pod.',
      message: `${message} Use a Deployment. Not proven.`,
      file: '/b.yaml',
      line: 4,
    },
    { severity: 'warning', rule: 'not-tried', message, file: '/a.yaml', line: undefined },
  ]);
});

test.each([
  ['passed', [], []],
  ['not-judged', [], [{ severity: 'warning', message: 'No chosen scenario applies to the application.' }]],
  ['not-judged', [remark], [{ message: 'It fails (drain, scale), because of this.' }]],
] as const)('only a pass has no entry (%#)', (outcome, notJudged, expected) => {
  expect(ciFindings({ outcome, findings: [], notJudged }, '/a.yaml')).toMatchObject(expected);
});

test('lists each effect of an upgrade, and marks no line that only the old version has', () => {
  const common = {
    reason: 'broken' as const,
    fields: [],
    others: [],
    text: 'It changes.',
    advice: '',
    isQuestion: false,
    isAccepted: false,
    environment: undefined,
    instant: undefined,
  };
  const effects = [
    { ...common, kind: 'data-deleted', fails: true, place: { file: 'a.yaml', line: 7, side: 'previous' } },
    { ...common, kind: 'created', fails: false, place: { file: 'a.yaml', line: 3, side: 'next' } },
  ] as const;
  const change = {
    tools: ['Flux'],
    effects,
    sharedMistakes: 0,
    shared: [],
    sharedLosses: [],
    sharedWeaknesses: [],
    notRun: [],
  };
  expect(ciFindings({ outcome: 'failed', findings: [], notJudged: [], change }, undefined)).toMatchObject([
    { severity: 'error', rule: 'data-deleted', line: undefined },
    { severity: 'information', rule: 'created', line: 3 },
  ]);
});
