// Tests in a whole cluster how a node runs the pods in its manifest folder.
import { expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';

const PODS = '/api/v1/namespaces/default/pods';

/** A pod that changes the manifest folder of its node. */
function editor(name: string, script: string): object {
  const volumeMounts = [{ name: 'manifests', mountPath: '/manifests' }];
  const volumes = [{ name: 'manifests', hostPath: { path: '/etc/kubernetes/manifests' } }];
  const containers = [{ name: 'c', image: 'busybox', command: ['sh', '-c', script], volumeMounts }];
  return { metadata: { name }, spec: { nodeName: 'node-1', restartPolicy: 'Never', containers, volumes } };
}

test('a manifest in the folder of a node becomes a pod with a mirror pod, until the file is removed', () => {
  const client = new ClusterClient(bootedCluster());
  const manifest =
    'apiVersion: v1\\nkind: Pod\\nmetadata: {name: web}\\nspec: {containers: [{name: c, image: "nginx:1.27"}]}\\n';
  client.post(PODS, editor('add', `printf '${manifest}' > /manifests/web.yaml; echo '{' > /manifests/broken.yaml`));
  client.run(40);
  const first = client.get<Pod>(`${PODS}/web-node-1`);
  expect(first.metadata.ownerReferences?.[0]).toMatchObject({ kind: 'Node', name: 'node-1' });
  expect(first.metadata.annotations).toMatchObject({ 'kubernetes.io/config.source': 'file' });
  expect(first.status).toMatchObject({ phase: 'Running', containerStatuses: [{ ready: true, restartCount: 0 }] });

  client.delete(`${PODS}/web-node-1`);
  client.run(10);
  const second = client.get<Pod>(`${PODS}/web-node-1`);
  expect(second.metadata.uid).not.toBe(first.metadata.uid);
  expect(second.status.containerStatuses?.[0]?.containerID).toBe(first.status.containerStatuses?.[0]?.containerID);

  client.cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
  client.cluster.apply({ type: 'restart', process: 'kubelet/node-1' });
  client.run(20);
  expect(client.get<Pod>(`${PODS}/web-node-1`).status.containerStatuses?.[0]).toMatchObject({
    ready: true,
    restartCount: 0,
  });

  client.post(PODS, editor('remove', 'rm /manifests/web.yaml'));
  client.run(40);
  expect(client.list<Pod>(PODS).map(({ metadata }) => metadata.name)).toEqual(['add', 'remove']);
});

test('a static pod gets its whole grace period when its file is removed', () => {
  const client = new ClusterClient(bootedCluster({ workers: 1 }));
  const container = {
    name: 'c',
    image: 'busybox',
    command: ['sh', '-c', 'trap "sleep 10; touch /manifests/.stopped; exit" TERM; sleep 999 & wait'],
    volumeMounts: [{ name: 'manifests', mountPath: '/manifests' }],
  };
  const spec = {
    containers: [container],
    volumes: [{ name: 'manifests', hostPath: { path: '/etc/kubernetes/manifests' } }],
  };
  const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'slow' }, spec });
  const script = `echo '${manifest}' > /manifests/slow.yaml; sleep 30; rm /manifests/slow.yaml; sleep 40; test -f /manifests/.stopped`;
  client.post(PODS, editor('edit', script));
  client.run(90);
  expect(client.get<Pod>(`${PODS}/edit`).status.phase).toBe('Succeeded');
});

test('a static pod that refers to an API object does not run, and the journal says why', () => {
  const runner = new ScriptRunner(bootedCluster({ workers: 1 }));
  const specs = {
    account: { serviceAccountName: 'robot' },
    claim: { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }] },
    empty: { serviceAccountName: '', imagePullSecrets: [], resourceClaims: null },
    projection: { volumes: [{ name: 'v', projected: { sources: [{ configMap: { name: 'settings' } }] } }] },
    variable: { initContainers: [{ name: 'i', image: 'busybox', envFrom: [{ secretRef: { name: 'login' } }] }] },
  };
  for (const [name, more] of Object.entries(specs)) {
    const spec = { containers: [{ name: 'c', image: 'nginx:1.27' }], ...more };
    runner.writeFile(`${name}.json`, JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec }));
    runner.run(`ssh node-1 sudo tee /etc/kubernetes/manifests/${name}.json < ${name}.json`);
  }
  expect(runner.run('sleep 25; kubectl get pods -o name').output).toBe('pod/empty-node-1\n');
  const named = runner
    .run('ssh node-1 sudo journalctl -u kubelet')
    .output.match(/(?<=static pods may not reference )\w+/g);
  expect(new Set(named)).toEqual(new Set(['serviceaccounts', 'persistentvolumeclaims', 'configmaps', 'secrets']));
});

test('of two files with the same pod, only the last one runs, and why names the other', () => {
  const runner = new ScriptRunner(bootedCluster({ workers: 1 }));
  const onNode = (command: string): string =>
    runner.run(`ssh node-1 'cd /etc/kubernetes/manifests; ${command}'; sleep 60`).output;
  const running = (): string =>
    runner.run(`ssh node-1 sudo crictl ps | grep -c web-node-1; kubectl get pod web-node-1 -o jsonpath={..spec..image}`)
      .output;
  runner.run(
    'kubectl run web --image=nginx:1.26 --dry-run=client -o yaml | ssh node-1 sudo tee /etc/kubernetes/manifests/web.yaml',
  );
  onNode('sudo sed -i.old s/1.26/1.27/ web.yaml');
  expect(running()).toBe('1\nnginx:1.26');
  expect(runner.run('kubelab why pod/web-node-1').output).toMatch(
    /ignores \S+\/web\.yaml\b[^]*\/web\.yaml\.old defines a pod with the same name/,
  );

  onNode('sudo mv web.yaml.old /tmp');
  expect(running()).toBe('1\nnginx:1.27');
  expect(runner.run('kubelab why pod/web-node-1').output).not.toContain('ignores');
});

test('why names the backup that keeps a repaired API server down', () => {
  const runner = new ScriptRunner(bootedCluster({ preset: 'cka', addons: true }));
  const edit = (options: string): string =>
    `ssh controlplane sudo sed ${options} /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 90`;
  runner.run(`${edit('-i s/--secure-port/--secur-port/')}; ${edit('-i.bak s/--secur-port/--secure-port/')}`);
  expect(runner.run('kubelab why').output.replaceAll(/\s+/g, ' ')).toContain(
    'runs /etc/kubernetes/manifests/kube-apiserver.yaml.bak instead of',
  );
});
