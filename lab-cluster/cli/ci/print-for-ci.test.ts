// Tests the formats for CI.
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { RELEASE } from '../../base/release.ts';
import type { CiFinding } from './ci-finding.ts';
import { printForCi } from './print-for-ci.ts';

const top = mkdtempSync(path.join(tmpdir(), 'kubelab-ci-'));
mkdirSync(path.join(top, '.git'));
afterAll(() => rmSync(top, { recursive: true }));

const FINDINGS: readonly CiFinding[] = [
  {
    severity: 'error',
    rule: 'a',
    meaning: 'A.',
    message: '5%\n::b',
    file: 'a, b.yaml',
    line: 2,
    column: 3,
    endLine: 2,
    endColumn: 5,
  },
  {
    severity: 'warning',
    rule: 'b',
    message: '[c](d)',
    file: '../c.yaml',
    line: 1,
    column: 3,
    endLine: 4,
    related: [{ file: 'd', message: 'e' }],
  },
  { severity: 'information', rule: 'c', message: 'f', file: '-', line: 1 },
];

function printed(format: 'sarif' | 'github', findings: readonly CiFinding[]): string[] {
  const lines: string[] = [];
  printForCi(format, findings, { out: (line) => lines.push(line), err: () => undefined }, path.join(top, 'k8s'));
  return lines;
}

test('escapes annotations, and names files from the top of the repository', () => {
  expect(printed('github', FINDINGS)).toEqual([
    '::error file=k8s/a%2C b.yaml,line=2,endLine=2,col=3,endColumn=5,title=kubelab%3A a::5%25%0A::b',
    '::warning file=c.yaml,line=1,endLine=4,title=kubelab%3A b::[c](d)%0Ak8s/d:1: e',
    '::notice title=kubelab%3A c::f',
  ]);
});

test('writes a SARIF log with rules, results and notifications', () => {
  const at = (uri: string, region: object): object => ({ physicalLocation: { artifactLocation: { uri }, region } });
  const first = at('k8s/a%2C%20b.yaml', { startLine: 2, startColumn: 3, endLine: 2, endColumn: 5 });
  const locations = [at('c.yaml', { startLine: 1, startColumn: 3, endLine: 4 })];
  const relatedLocations = [{ id: 0, ...at('k8s/d', { startLine: 1 }), message: { text: 'e' } }];
  const rule = (id: string, text: unknown): object => ({
    id,
    shortDescription: { text },
    fullDescription: { text },
    help: { text: expect.stringMatching(/\w/) },
  });
  const run = {
    tool: {
      driver: {
        name: 'kubelab',
        version: RELEASE,
        rules: [rule('a', 'A.'), rule('b', expect.stringContaining('kind b'))],
      },
    },
    invocations: [
      { executionSuccessful: true, toolExecutionNotifications: [{ level: 'note', message: { text: 'f' } }] },
    ],
    columnKind: 'utf16CodeUnits',
    results: [
      { ruleId: 'a', ruleIndex: 0, level: 'error', message: { text: '5%\n::b' }, locations: [first] },
      { ruleId: 'b', ruleIndex: 1, level: 'warning', message: { text: '[c] (d)' }, locations, relatedLocations },
    ],
  };
  expect(JSON.parse(printed('sarif', FINDINGS).join())).toEqual({
    $schema: expect.stringContaining('sarif-schema-2.1.0'),
    version: '2.1.0',
    runs: [run],
  });
});

test('an error without a file fails the run, and a file outside the repository gets a URL', () => {
  const error = { severity: 'error', rule: 'a', message: 'b' } as const;
  expect(printed('sarif', [error, { ...error, file: '../../a.yaml' }])[0]).toMatch(
    /"executionSuccessful": false.*"uri": "file:/s,
  );
});
