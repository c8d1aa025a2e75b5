// Tests the wrong repairs that only postpone a failure, and what the edit of a file gives. The golden files have what
// the user reads.
import { expect, test } from 'vitest';
import { auditBox } from '../../pictures/inside/kit/testing.ts';
import { paintWhatIf } from '../../pictures/inside/what-if/paint-what-if.ts';
import type { RunComparison } from '../../pictures/inside/what-if/what-if-types.ts';
import { tableMeasure } from '../../pictures/table-measure.ts';
import { SERVICE } from '../../testing/fixtures/pod-boxes.ts';
import { leakingManifest, WEB_BOX, webManifest, WhatIfLab } from '../../testing/fixtures/what-if-lab.ts';
import { whatIfReport } from '../cluster-commands/what-if.ts';

const probed = (settings: string, path = '/missing'): string =>
  webManifest({ spec: 'replicas: 1', container: `livenessProbe: {httpGet: {path: ${path}, port: 80}, ${settings}}` });

function running(manifest: string, script = `${SERVICE}; sleep 60`): WhatIfLab {
  const lab = new WhatIfLab({ workers: 1 }, { 'web.yaml': manifest });
  lab.run(`kubectl apply -f web.yaml; ${script}`);
  return lab;
}

function replayed(lab: WhatIfLab, field: string, value: string): RunComparison {
  const answer = lab.ask(WEB_BOX, field, value);
  if (typeof answer === 'string' || answer.state.stage !== 'done')
    throw new Error(typeof answer === 'string' ? answer : answer.state.stage);
  return answer.state.comparison;
}

async function edited(lab: WhatIfLab, manifest: string): Promise<RunComparison> {
  const answer = await lab.tryEdit(manifest);
  if (typeof answer === 'string') throw new Error(answer);
  return answer;
}

async function expectReport(name: string, comparison: RunComparison): Promise<void> {
  const { lines, exitCode } = whatIfReport({ stage: 'done', share: 1, comparison }, 'text');
  const rows = comparison.evidence?.map(({ title, text, marked = '' }) => `${title}: ${text}${marked}`) ?? [];
  const lanes = comparison.runs.map((run) => run.lanes.lanes.map(({ id }) => id.replace(/.*\//, '')).join(', '));
  const faults = [254, 494].flatMap((height) =>
    auditBox(paintWhatIf(comparison, { width: 510, height, measure: tableMeasure })),
  );
  const text = [
    `[exit ${exitCode}, ${comparison.tone}]`,
    ...lines,
    '',
    ...rows,
    `Lanes: ${lanes.join(' | ')}`,
    ...faults,
    '',
  ].join('\n');
  await expect(text).toMatchFileSnapshot(`${import.meta.dirname}/testdata/honest/${name}.txt`);
}

test.each([
  ['later-probe', 'after 300 s'],
  ['patient-probe', '30 failures'],
])('a liveness probe for a missing page still fails with %s', async (name, value) => {
  const comparison = replayed(running(probed('periodSeconds: 10')), 'livenessProbe', value);
  expect(comparison).toMatchObject({ ending: 'failing', tone: 'bad' });
  expect(comparison.testedSeconds).toBeGreaterThan(300);
  await expectReport(name, comparison);
});

test('more memory for a leak only delays the kill, in a replay and as an edit', async () => {
  const lab = running(leakingManifest({ limit: '16Mi' }), 'sleep 200');
  await expectReport('leak-replay', replayed(lab, 'limits.memory', '64Mi'));
  await expectReport('leak-edit', await edited(lab, leakingManifest({ limit: '64Mi' })));
});

test('a leak that is too slow to end within the watch is not green', async () => {
  const lab = running(webManifest({ spec: 'replicas: 1' }), 'sleep 10');
  const comparison = await edited(lab, leakingManifest({ limit: '1Gi', bytes: 5_000 }));
  expect([comparison.result, comparison.problems[0]?.cause]).toEqual(['failed', 'memory-grows']);
});

test('the watch lasts past a delay of the edit, and says so if it cannot', async () => {
  const lab = running(probed('periodSeconds: 10', '/'), 'sleep 10');
  const late = await edited(lab, probed('initialDelaySeconds: 2400, periodSeconds: 60'));
  expect([late.result, late.problems[0]?.cause]).toEqual(['failed', 'probe-fails']);
  await expectReport('endless-delay', await edited(lab, probed('initialDelaySeconds: 99999')));
});

test('a right repair is green, and the cluster stays as it is', async () => {
  const lab = running(probed('periodSeconds: 10'));
  const { cluster } = lab;
  const untouched = [cluster.traceHash, cluster.eventCount, cluster.inputs.length];
  await expectReport('repair', await edited(lab, probed('periodSeconds: 10', '/')));
  expect([cluster.traceHash, cluster.eventCount, cluster.inputs.length]).toEqual(untouched);
});

test('an edit of a healthy workload can be harmless, lose requests, break it, be assumed, or be rejected', async () => {
  const container = 'readinessProbe: {httpGet: {port: 80}}\n        lifecycle: {preStop: {sleep: {seconds: 2}}}';
  const manifest = (more: Parameters<typeof webManifest>[0] = {}): string =>
    webManifest({ spec: 'replicas: 2', container, ...more });
  const lab = running(manifest());
  await expectReport('harmless', await edited(lab, manifest({ image: 'nginx:1.28' })));
  await expectReport(
    'recreate',
    await edited(lab, manifest({ image: 'nginx:1.28', spec: 'strategy: {type: Recreate}' })),
  );
  await expectReport('wrong-tag', await edited(lab, manifest({ image: 'nginx:1.277' })));
  await expectReport('assumed', await edited(lab, manifest({ image: 'shop/web:2' })));
  expect(await lab.tryEdit(manifest({ spec: 'replicas: -1' }))).toMatch(
    /^The cluster would reject this edit: \S+:\d+: .*spec\.replicas/,
  );
  expect(await lab.tryEdit(manifest({ spec: 'replica: 2' }))).toMatch(
    /:\d+: A Deployment's `spec` has no `replica`\. Write `replicas`/,
  );
  expect(await lab.tryEdit(manifest())).toBe('Your cluster has all of this already, so there is nothing to try.');
});

test('an edited Service is judged by its requests, and an edited ConfigMap by restarting its pods', async () => {
  const settings = (mode: string): string =>
    `{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {mode: ${mode}}}`;
  const web = webManifest({ spec: 'replicas: 1', container: 'envFrom: [{configMapRef: {name: settings}}]' });
  const lab = running(`${settings('fast')}\n---\n${web}`, 'kubectl expose deploy web; sleep 20');
  const service = '{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80, targetPort: 81}]}}';
  await expectReport('service', await edited(lab, service));
  await expectReport('config-map', await edited(lab, settings('slow')));
});

test.each([
  'apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, spec: {podSelector: {}, policyTypes: [Ingress]}',
  'apiVersion: v1, kind: ResourceQuota, spec: {hard: {pods: "1"}}',
])('a rule that the copy never meets is not judged: %s', async (rule) => {
  const lab = running(webManifest({ spec: 'replicas: 1' }), 'kubectl expose deploy web; sleep 20');
  const comparison = await edited(lab, `{metadata: {name: strict}, ${rule}}`);
  expect(comparison).toMatchObject({ result: 'not-judged', ending: 'unknown', problems: [{ cause: 'not-exercised' }] });
});

test('a memory limit that a real container runtime may exceed is only assumed to be enough', async () => {
  const container = 'command: [sleep, infinity]\n        resources: {limits: {memory: 4Mi}}';
  const comparison = await edited(
    running(webManifest({ spec: 'replicas: 1' }), 'sleep 10'),
    webManifest({ spec: 'replicas: 1', container }),
  );
  expect(comparison).toMatchObject({ result: 'not-judged', ending: 'assumed' });
  expect(comparison.fields.map(({ after }) => after)).toEqual(['4Mi', '[sleep, infinity]']);
});

test('a start page that the edit takes away is a failure, but one that was never there is not', async () => {
  const serving = (script: string): string =>
    webManifest({ spec: 'replicas: 1', container: `command: [sh, -c, '${script}; exec nginx -g "daemon off;"']` });
  const withoutPage = 'rm /usr/share/nginx/html/index.html';
  expect(await edited(running(serving('true')), serving(withoutPage))).toMatchObject({
    ending: 'failing',
    outcome: 'worse',
  });
  expect(await edited(running(serving(withoutPage)), serving(`true; ${withoutPage}`))).toMatchObject({
    ending: 'healthy',
  });
});

test('a replay after long traffic begins shortly before its incident, and finds the pods that commands have named', () => {
  const lab = running(
    webManifest({ spec: 'replicas: 2' }),
    `${SERVICE}; sleep 20; kubelab traffic start service/web --rate 2; sleep 300`,
  );
  lab.run('kubectl scale deploy web --replicas=3; sleep 5');
  lab.run(`kubectl delete pod ${lab.pods().at(-1)}; sleep 8`);
  const answer = lab.ask(WEB_BOX, 'preStop', '5 s', 'checking');
  if (typeof answer === 'string' || answer.state.stage !== 'checking')
    throw new Error(typeof answer === 'string' ? answer : answer.state.stage);
  expect(answer.state.comparison.notes.join()).toMatch(/Both runs begin at [45]:\d\d/);
  expect(answer.pairs[0]?.map(({ figures: { stop = 0 } }) => stop > 5e6)).toEqual([false, true]);
});

test('an edit of two fields names both, in the title of each run and in the caption', async () => {
  const lab = running(webManifest({ spec: 'replicas: 1' }));
  const comparison = await edited(lab, webManifest({ spec: 'replicas: 2', image: 'nginx:1.28' }));
  const painted = paintWhatIf(comparison, { width: 510, height: 494, measure: tableMeasure });
  expect(comparison.caption).toContain('changed: replicas, image');
  expect(painted.lines).toContainEqual(expect.stringContaining('What if, with replicas, image: 2, nginx:1.28'));
  expect(auditBox(painted)).toEqual([]);
});
