// Paints all three subjects in clusters of other shapes, and through `kubelab flow --picture`.
import { expect, test } from 'vitest';
import { apply, workload } from '../../../testing/fixtures/flow-scenarios.ts';
import { stepsAbout, subjectLab } from '../../../testing/fixtures/subject-lab.ts';

const BIG = apply(workload('Deployment', 'big', 'image: nginx, resources: {requests: {cpu: "64"}}'));
const DENIED = 'kubectl get pods --as=jane';
const DATABASE = apply(
  workload(
    'StatefulSet',
    'db',
    'image: redis, volumeMounts: [{name: data, mountPath: /data}]',
    'replicas: 2, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]',
  ),
);

test.each([
  { preset: 'stacked', workers: 2 },
  { preset: 'external', workers: 5 },
  { preset: 'kubeadm', workers: 1 },
  { preset: 'managed', workers: 20 },
])('no text is clipped or overlaps with the preset $preset and $workers workers', (options) => {
  const lab = subjectLab(options);
  expect(stepsAbout(lab.act(BIG), 'scheduling')).toHaveLength(2);
  expect(stepsAbout(lab.act(DENIED, 2), 'access')).toHaveLength(2);
  expect(stepsAbout(lab.act(DATABASE, 30), 'storage')).not.toEqual([]);
});

test('kubelab flow --picture draws the subject that explains a failure', () => {
  const lab = subjectLab();
  const pictureAfter = (command: string): string =>
    lab.run(`${command}\nsleep 20\nkubelab flow --picture flow.svg\ncat flow.svg`);
  expect(pictureAfter(BIG)).toContain('>lacks CPU<');
  expect(pictureAfter(DENIED)).toContain('>May user jane list pods in namespace default?<');
  expect(pictureAfter(DATABASE)).toContain('>StorageClass<');
});
