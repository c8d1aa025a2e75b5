// Tests rehearsals of whole applications. `npm run tool -- rehearsals` tries all weak applications in all scenarios.
import { expect, test } from 'vitest';
import { editedFields } from '../../manifests/validation/warnings/field-edits.ts';
import { changed } from '../../manifests/sources/places.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { replay } from '../../cluster/time/replay.ts';
import { inputIn } from '../../cluster/time/session-format.ts';
import { reportOf, weakApplication, weaknessNames } from '../../testing/rehearsals/weak-applications.ts';
import { sliceOf } from '../../testing/slice.ts';
import type { Finding, Progress } from './rehearsal-types.ts';
import { rehearse } from './rehearse.ts';

const plain = weakApplication('no-prestop');

test.each(sliceOf('weaknesses', weaknessNames()))(
  'finds the cause and the line of %s, and passes its twin',
  async (name) => {
    const { weak, twin, from, scenario, cause, line } = weakApplication(name);
    const request = { from, only: [scenario] };
    expect((await reportOf(weak, request)).findings).toMatchObject([{ cause, place: { line } }]);
    expect((await reportOf(twin, request)).outcome).toBe('passed');
  },
);

test('a finding replays to its failed request, and its repair makes the file pass', async () => {
  const { findings } = await reportOf(plain.weak, { only: ['rollout'] });
  expect(findings).toMatchObject([{ cause: 'no-prestop', place: { line: plain.line } }]);
  const [{ instant, repair }] = JSON.parse(JSON.stringify(findings)) as [Finding];
  const cluster = replay(createCluster, instant.options, instant.inputs.map(inputIn), { timeUs: instant.timeUs });
  const failed = [...cluster.parts.packets.requests.after(0)].filter(({ result }) => result?.failure);
  expect(failed).toMatchObject([{ service: 'default/web', result: { endUs: instant.timeUs } }]);
  const [change] = repair?.changes ?? [];
  const edit = editedFields(plain.weak.slice(0, change?.place?.document?.end), change?.edits ?? []);
  expect(edit && (await reportOf(changed(plain.weak, edit), { only: ['rollout'] })).outcome).toBe('passed');
});

test('requests to a dead machine have a duration, and are no failure', async () => {
  const { outcome, unavoidable } = await reportOf(weakApplication('no-budget').twin, { only: ['zone-loss'] });
  expect([outcome, unavoidable]).toMatchObject(['passed', [{ cause: 'dead-machine' }]]);
  expect(unavoidable[0]?.seconds).toBeGreaterThan(30);
  expect(unavoidable[0]?.seconds).toBeLessThan(60);
});

test('offers no repair that the second run refutes', async () => {
  const quota = '---\n{ apiVersion: v1, kind: ResourceQuota, metadata: { name: one }, spec: { hard: { pods: 1 } } }';
  const { findings } = await reportOf(weakApplication('single-replica').weak + quota, { only: ['restart'] });
  expect(findings).toMatchObject([{ cause: 'single-replica', repair: undefined }]);
});

test('a server that takes seconds to stop refuses requests meanwhile', async () => {
  const text = plain.weak.replace('nginx:1.27', 'cassandra:4').replaceAll('80', '9042');
  const report = await reportOf(text, { only: ['restart'], ignored: ['no-prestop:web', 'data-not-kept'] });
  expect(report.ignored.map(({ cause }) => cause)).toContain('no-prestop');
  expect(report.findings).toEqual([]);
});

test('blames the container behind a proxy in the same pod', async () => {
  const more = `
          volumeMounts: [{ name: proxy, mountPath: /etc/nginx/conf.d }]
        - { name: app, image: acme/app, ports: [{ containerPort: 3000 }] }
      volumes: [{ name: proxy, configMap: { name: proxy } }]
---
{ apiVersion: v1, kind: ConfigMap, metadata: { name: proxy }, data: { a.conf: 'server { location / { proxy_pass http://127.0.0.1:3000; } }' } }`;
  const report = await reportOf(plain.twin.replace(/lifecycle.*/, `$&${more}`), {
    only: ['rollout'],
    ignored: ['no-prestop', 'ready-too-early'],
  });
  expect(report.outcome).toBe('passed');
  expect(report.ignored.map(({ cause, field }) => `${cause} ${field.at(-1)}`)).toEqual([
    'no-prestop 1',
    'ready-too-early 1',
  ]);
});

test('advises to replace a readiness probe that passes too early, and not to add one', async () => {
  const { weak } = weakApplication('probe-that-always-passes');
  const report = JSON.stringify(await reportOf(weak, { only: ['rollout'] }));
  expect(report).toContain('Replace the readinessProbe with one that connects to port');
  expect(report).not.toContain('Set a readinessProbe');
});

test('reports its progress, and can be cancelled between runs', async () => {
  const seen: Progress[] = [];
  const result = await rehearse({ sources: [{ path: 'app.yaml', text: plain.weak }] }, (progress) =>
    seen.push(progress) > 1 ? 'cancel' : 'continue',
  );
  expect([result, seen.at(-1)]).toMatchObject([{ type: 'cancelled' }, { done: 1, total: 21, text: 'start, seed 2' }]);
  expect(seen.at(-1)?.scenarios.slice(0, 2)).toMatchObject([{ outcome: 'running' }, { outcome: 'waiting' }]);
});

test('a request that was refused during the start does not make a Service broken', async () => {
  const script = 'sleep 4; wget -T1 web; sleep 9999';
  const text = plain.twin
    .replace('replicas: 2', 'replicas: 1')
    .replace('nginx:1.27', 'acme/web')
    .replace(/readinessProbe.*/, '')
    .replace(/lifecycle.*/, `$&\n        - { name: early, image: busybox, command: [sh, -c, '${script}'] }`);
  expect((await reportOf(text, { only: ['start'] })).findings).toEqual([]);
});

test('blames the liveness probe, and not the preStop hook, for a pod that is killed while it is replaced', async () => {
  const { weak } = weakApplication('liveness-at-missing-path');
  expect((await reportOf(weak, { only: ['start'] })).findings).toMatchObject([{ cause: 'keeps-restarting' }]);
  // The third failure comes after 30 s, when the scenarios have already replaced the pod.
  const sooner = weak.replace('livenessProbe: {', 'livenessProbe: { failureThreshold: 2,');
  const { findings } = await reportOf(sooner, { only: ['rollout', 'drain'] });
  expect(findings.map(({ cause }) => cause)).toEqual(['keeps-restarting']);
});
