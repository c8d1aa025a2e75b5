// Holds the upgrade of `kubelab test --from` against `kubelab try --from`.
import { expect, test } from 'vitest';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import { createCluster } from '../../../cluster/create-cluster.ts';
import { replay } from '../../../cluster/time/replay.ts';
import { inputIn } from '../../../cluster/time/session-format.ts';
import type { ChangeEffect } from '../../change/change-types.ts';
import { argo, CHART, claim, database, type Files, flux, manifest, triedChange, web } from '../../change/testing.ts';
import { readApplication } from '../callers/read-application.ts';
import type { Report } from '../rehearsal-types.ts';
import { rehearse } from '../rehearse.ts';
import { junitOfReport } from '../report-junit.ts';
import { reportJson, reportLines } from '../report-lines.ts';

const plain = (text: string): Files => ({ 'app/all.yaml': text });
const helm = (text: string): Files => ({ ...CHART, 'templates/all.yaml': text });
const shown = (path: string): string => path.replace('/shop/', '');
const textOf = (report: Report): string =>
  reportLines(report, shown)
    .map(({ text }) => text)
    .join('\n');
const newer = web({ image: 'nginx:1.28' });

async function rehearsed(
  old: Files,
  edits: Files,
  ignored: readonly string[] = [],
  only = ['upgrade'],
): Promise<Report> {
  const filesOf = (texts: Files) =>
    filesInMemory(
      Object.fromEntries(Object.entries({ '.git/HEAD': '', ...texts }).map(([path, text]) => [`/shop/${path}`, text])),
    );
  const request = { paths: ['/shop'], from: [] };
  const application = readApplication(request, filesOf({ ...old, ...edits }), { request, files: filesOf(old) });
  const result = await rehearse({ ...application, ignored, only });
  if (result.type !== 'report') throw new Error(JSON.stringify(result));
  return result.report;
}

const CASES: readonly (readonly [string, Files, Files])[] = [
  ['Flux renames a Deployment', { ...flux(), ...plain(web()) }, plain(web({ name: 'site' }))],
  [
    'Flux prunes a Namespace',
    { ...flux('targetNamespace: shop'), ...plain(manifest('v1 Namespace', 'shop') + database()) },
    plain(database()),
  ],
  ['Helm removes a Service with its pods', helm(web() + claim('kept')), helm(claim('kept'))],
  ['a claim template grows', plain(database()), plain(database({ size: '5Gi' }))],
  ['the change repairs an image', plain(web({ image: 'ngnix:1.27' })), plain(web())],
  ['the old chart does not render', helm(`${web()}{{ end }}`), helm(web())],
];

test.each(CASES)('agrees with try when %s', async (_, old, edits) => {
  const [{ outcome, change, findings, notJudged }, tried] = [
    await rehearsed(old, edits),
    await triedChange(old, edits),
  ];
  const factsOf = ({ kind, text, fails, place }: Omit<ChangeEffect, 'advice'>): unknown => [
    kind,
    text,
    fails,
    place?.side,
    place?.line,
  ];
  expect([outcome, change?.effects.map(factsOf), notJudged]).toEqual([tried.outcome, tried.effects.map(factsOf), []]);
  expect(findings.map(({ cause }) => cause).sort()).toEqual(
    tried.effects.flatMap(({ kind, fails }) => (fails ? kind : [])).sort(),
  );
});

test('passes under Argo CD, and only names the preStop hook that both versions lack', async () => {
  const report = await rehearsed({ ...argo(), ...plain(web()) }, plain(newer));
  expect(report).toMatchObject({ outcome: 'passed', change: { tools: ['Argo CD'], sharedLosses: ['no-prestop:web'] } });
  expect(textOf(report)).toMatch(
    /applied with Argo CD[^]*Pods replaced[^]*In both versions[^]*Deployment web can lose/,
  );
});

test('fails for a strategy that only the new version has', async () => {
  const { findings } = await rehearsed(
    plain(web()),
    plain(newer.replace('replicas: 2', '$&\n  strategy: {rollingUpdate: {maxUnavailable: 2}}')),
  );
  expect(findings).toMatchObject([{ cause: 'all-pods-replaced' }]);
});

test('shows no value of a Secret that the first installation rejects too', async () => {
  const secret = (value: string): Files => helm(manifest('v1 Secret', 'login', `stringData: {pin: ${value}}`));
  const report = await rehearsed(secret('none'), secret('42424242'), [], ['start', 'upgrade']);
  expect(report.findings.map(({ cause }) => cause)).toEqual(['rejected', 'rejected']);
  expect(reportJson(report)).not.toContain('42424242');
});

test('accepts one deletion by name, reports the other in each format, and replays it', async () => {
  const report = await rehearsed(helm(claim('a') + claim('b') + claim('c')), helm(claim('c')), ['data-deleted:a']);
  expect(JSON.parse(reportJson(report, shown))).toMatchObject({
    findings: [{ cause: 'data-deleted', object: { name: 'b' } }],
    ignored: [{ object: { name: 'a' } }],
    change: { effects: [{ place: { file: 'templates/all.yaml', side: 'previous' } }, { isAccepted: true }] },
  });
  expect(reportJson(report)).not.toContain('inputs');
  expect(textOf(report)).toMatch(/--ignore data-deleted:b[^]*This is accepted/);
  expect(junitOfReport('shop', report, shown)).toContain('<failure message="Data deleted: PersistentVolumeClaim b');
  const { options = {}, inputs = [], object = '', timeUs = 0, endUs = 0 } = report.change?.effects[0]?.instant ?? {};
  const cluster = replay(createCluster, options, inputs.map(inputIn), { timeUs: endUs });
  const then = cluster.parts.store.versionsOf(object).findLast((each) => each.timeUs <= timeUs);
  expect([then?.value?.metadata.name, cluster.objectAt(object)]).toEqual(['b', undefined]);
});

test('offers no replay for an effect that only the files show, and leaves its question open', async () => {
  const blocked = flux('targetNamespace: default, dependsOn: [{name: gone}]');
  const report = await rehearsed(
    { ...flux(), ...plain(claim('a')) },
    { ...blocked, ...plain(claim('a') + claim('b')) },
  );
  expect(reportLines(report, shown).at(-1)).toEqual({
    text: expect.stringMatching(/^Open questions.*1 question to answer/),
    tone: 'risky',
  });
  expect(report.change?.effects.map(({ kind, instant }) => [kind, instant !== undefined])).toEqual([
    ['may-fail', false],
    ['changed', true],
    ['created', true],
  ]);
});

test('reports a new version without objects', async () => {
  const { findings } = await rehearsed(helm(claim('archive')), helm(''), [], []);
  expect(findings).toMatchObject([{ cause: 'data-deleted', object: { name: 'archive' } }]);
});

test('fails only for the weaknesses that the previous version lacks', async () => {
  const only = ['drain', 'upgrade'];
  const same = await rehearsed(plain(web()), plain(newer), [], only);
  expect([same.outcome, same.change?.sharedWeaknesses.some(({ scenarios }) => scenarios.includes('drain'))]).toEqual([
    'passed',
    true,
  ]);
  const worse = await rehearsed(plain(web()), plain(web({ spec: 'replicas: 1' })), [], only);
  expect(worse.findings.map(({ cause }) => cause)).toEqual(['single-replica']);
});
