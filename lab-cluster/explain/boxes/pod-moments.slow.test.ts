// Tests that the picture of a pod shows what is short or small: a hook, a kill, a narrow container's Secret, and its
// replacement.
import { expect, test } from 'vitest';
import { boxOf } from '../../cluster/observe/observe-box.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { boxFile } from '../../pictures/inside/box-file.ts';
import type { PodBox } from '../../pictures/inside/pod-types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const SECRET = 'env: [{name: P, valueFrom: {secretKeyRef: {name: db, key: p}}}]';
const HOOK = 'lifecycle: {postStart: {exec: {command: [sleep, "2"]}}}';

function open(script: string) {
  const cluster = bootedCluster();
  const shell = new ScriptRunner(cluster);
  shell.run(script);
  return { cluster, shell, box: (name: string) => boxOf(cluster, { kind: 'pod', name: `default/${name}` }) as PodBox };
}

test('names a short postStart hook and the Secret of each container, and gives a late kill room', () => {
  const containers = `[{name: app, image: nginx, ${SECRET}, ${HOOK}}, {name: side, image: redis, ${SECRET}}]`;
  const { cluster, shell, box } = open(`kubectl create secret generic db --from-literal=p=hunter2
    echo '{apiVersion: v1, kind: Pod, metadata: {name: two}, spec: {containers: ${containers}}}' | kubectl apply -f -; sleep 200`);
  expect(boxFile(box('two'))).toMatch(/>postStart hook \(2 s\), then running</);
  expect(boxFile(box('two'))).toContain('>reads Secret db<');
  const killUs = cluster.nowUs;
  shell.run('kubelab fault apply kill-program default/two/side; sleep 4');
  const { fromUs, untilUs } = box('two').history;
  expect((untilUs - killUs) / (untilUs - fromUs)).toBeGreaterThan(0.2);
});

test('names no replacement after a scale-down, and offers to delete a pod after a rollout', () => {
  const { cluster, shell, box } = open('kubectl create deployment web --image=nginx:1.27; sleep 20');
  const name = shell.run('kubectl get pods -o jsonpath={.items[0].metadata.name}').output;
  shell.run('kubectl scale deploy web --replicas=0; sleep 20; kubectl scale deploy web --replicas=1; sleep 20');
  expect(box(name).point).toMatchObject({
    sentence: ['This pod ', { strong: 'has been deleted' }, '.'],
    cardActions: [],
  });
  shell.run('kubectl set image deploy/web nginx=nginx:1.28; sleep 60');
  expect(boxOf(cluster, { kind: 'controller', name: 'replicaset' })?.point.cardActions[0]?.label).toBe('Delete a pod');
});
