// Tests when the terminal explains the nodes and StorageClasses of other labs, and when it stays silent.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import type { ClusterOwner } from './computer-link.ts';
import { createDirectLink } from './direct-link.ts';
import { ScriptRunner } from './script-runner.ts';

const cluster = bootedCluster({ workers: 1, addons: true });
const own = new ScriptRunner(cluster, { clusterOptions: {} });
const errorsOf = (script: string): string => own.run(script).stderr;
const apply = (kind: string, name: string, spec: object): string =>
  `echo '${JSON.stringify({ apiVersion: 'v1', kind, metadata: { name }, spec })}' | kubectl apply -f -`;
const pod = (name: string, spec: object): string =>
  apply('Pod', name, { containers: [{ name: 'c', image: 'nginx' }], ...spec });
const [accessModes, size] = [['ReadWriteOnce'], { storage: '1Gi' }];
const claim = (name: string): string =>
  apply('PersistentVolumeClaim', name, { storageClassName: name, accessModes, resources: { requests: size } });

function affinity(...values: string[]): object {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values }] }];
  return { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } };
}

test('names the node of another lab when a pod is written, and when it is shown as pending', () => {
  expect(errorsOf(pod('a', { nodeName: 'node01' }))).toMatch(/node node01 .* has node-1\. .* preset cka\.\n$/);
  expect(errorsOf(pod('b', { nodeSelector: { 'kubernetes.io/hostname': 'minikube' } }))).toContain('"minikube start"');
  expect(errorsOf(pod('c', affinity('worker-1')))).toContain('Change the name.');
  for (const verb of ['get', 'describe'])
    expect(errorsOf(`kubectl ${verb} pod b`)).toMatch(/^kubelab: .* node minikube .*\n$/);
});

test('names the StorageClass of another lab for a claim and for its pending pod', () => {
  expect(errorsOf(claim('gp2'))).toMatch(/StorageClass gp2 .* "storageClassName: standard"\.\n$/);
  own.run(pod('d', { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'gp2' } }] }));
  for (const object of ['pod/d', 'pvc/gp2']) expect(errorsOf(`kubectl get ${object}`)).toContain('StorageClass gp2');
});

test('sends no extra request for a note', () => {
  own.run(pod('g', { nodeName: 'node01' }));
  const before = cluster.inputs.length;
  expect(errorsOf('kubectl get pod g')).toContain('node node01');
  expect(cluster.inputs.slice(before)).toHaveLength(1);
});

test('explains the workloads that helm installs', () => {
  expect(errorsOf(`helm create w; helm install w ./w --set 'nodeSelector.kubernetes\\.io/hostname=node01'`)).toContain(
    'node node01',
  );
});

test('gives no note for a typo, a dry run, a choice with an existing node, or a class that has a volume', () => {
  const volume = apply('PersistentVolume', 'v', {
    storageClassName: 'hostpath',
    accessModes,
    capacity: size,
    hostPath: { path: '/v' },
  });
  const lines = [
    claim('standrd'),
    `${claim('gp3')} --dry-run=server`,
    pod('e', affinity('node01', 'node-1')),
    volume,
    claim('hostpath'),
  ];
  expect(errorsOf(lines.join('\n'))).toBe('');
});

test.each(['lesson', 'exam', 'link', undefined] as const)(
  'gives no note if the cluster is not the user’s own: %s',
  (neededBy) => {
    const owner: ClusterOwner | undefined = neededBy && { options: {}, neededBy, replace: async () => undefined };
    const runner = new ScriptRunner(cluster, { link: Object.assign(createDirectLink(cluster), { owner }) });
    const { stdout, stderr } = runner.run(
      `${claim('longhorn')}; ${pod('f', { nodeName: 'node01' })}; kubectl get pods,pvc`,
    );
    expect([stdout, stderr]).toEqual([expect.stringContaining('Pending'), '']);
    expect(runner.run('ssh node01').stderr).not.toContain('preset cka');
  },
);
