// Tests the records of a pod's life, and their bounds.
import { expect, test } from 'vitest';
import { type PodRecord, podRecords, recordDeletion, recordInPod } from '../../components/node/pod-records.ts';
import { pod } from '../../testing/fixtures/flow-actions.ts';
import { apply, playScenario, sampleFiles } from '../../testing/fixtures/flow-scenarios.ts';

const SLEEPER = 'image: busybox, command: [sleep, "99999"]';
const PROBE = 'Probe: {exec: {command: ["false"]}, periodSeconds: 1}';

function play(setup: string, action: string) {
  const { cluster } = playScenario({ setup, action }, sampleFiles());
  const { kernel } = cluster.parts;
  const pass = [...kernel.trace.newestFirst()].findLast(
    ({ kind, object }) => kind === 'sync' && object === 'pods/default/app',
  );
  return { cluster, records: () => podRecords(kernel, pass?.end.uid ?? '') };
}

test('the records of a deleted pod have its whole life, in order', () => {
  const container = `${SLEEPER}, readiness${PROBE}, lifecycle: {preStop: {sleep: {seconds: 5}}}, envFrom: [{configMapRef: {name: conf}}], volumeMounts: [{name: c, mountPath: /c}]`;
  const rest =
    'initContainers: [{name: first, image: busybox, command: ["true"]}], volumes: [{name: c, configMap: {name: conf}}]';
  const { cluster, records } = play(
    `kubectl create cm conf --from-literal=a=b\n${apply(pod('app', container, rest))}`,
    'kubectl delete pod app',
  );
  const { uid, resourceVersion } =
    cluster.parts.store.objectAt('configmaps/default/conf', cluster.nowUs)?.metadata ?? {};
  const sources = [{ kind: 'configmap', name: 'conf', uid, revision: Number(resourceVersion) }];
  expect(records().filter(({ kind }) => kind !== 'run' && kind !== 'pull')).toMatchObject([
    { kind: 'mount', name: 'c', sources },
    { kind: 'start', name: 'first', role: 'init' },
    { kind: 'exit', name: 'first', exitCode: 0 },
    { kind: 'start', name: 'main', sources },
    { kind: 'probe', probe: 'readiness', result: 'failed', threshold: 3 },
    { kind: 'hook', hook: 'preStop', result: 'passed', tookUs: 5_000_000 },
    { kind: 'signal', signal: 'SIGTERM', graceMs: 25_000 },
    { kind: 'signal', signal: 'SIGKILL' },
    { kind: 'exit', name: 'main', exitCode: 137 },
  ]);
});

test('only the newest deleted pods keep their records', () => {
  const place = { surroundings: new Map() };
  const record: PodRecord = { kind: 'signal', name: 'main', atUs: 0, signal: 'SIGTERM', graceMs: 0 };
  const uids = Array.from({ length: 80 }, (_, index) => String(index));
  for (const uid of uids) recordInPod(place, uid, record);
  for (const uid of uids.slice(1)) recordDeletion(place, uid);
  expect(uids.filter((uid) => podRecords(place, uid).length > 0)).toEqual(['0', ...uids.slice(-50)]);
});
