// Tests control planes whose components differ in release, and kinds whose informers sleep until their first object.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Cluster } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const files = { 'driver.yaml': readFileSync('walkthroughs/samples/devices/gpu-driver.yaml', 'utf8') };

/** The shell returns the output of its last script. The others must print no error. */
function shellOf(cluster: Cluster): (...scripts: readonly string[]) => string {
  const runner = new ScriptRunner(cluster, { files });
  return (...scripts) => {
    for (const script of scripts.slice(0, -1)) expect(runner.run(script, 900_000).stderr, script).toBe('');
    return runner.run(scripts.at(-1) ?? '').output.trim();
  };
}

const create = (kind: string, spec: string, apiVersion = 'resource.k8s.io/v1'): string =>
  `printf 'apiVersion: ${apiVersion}\\nkind: ${kind}\\nmetadata: {name: a}\\nspec: {${spec}}' | kubectl create -f -`;
const edit = (component: string, change: string): string =>
  `ssh control-plane "sed -i '${change}' /etc/kubernetes/manifests/${component}.yaml"; sleep 100`;
const moveTo = (component: string, version: string): string => edit(component, `s/:v1.*/:v${version}/`);

const DRIVER = 'kubectl apply -f driver.yaml; sleep 20';
const RULE = create('DeviceTaintRule', 'deviceSelector: {}, taint: {key: broken, effect: NoExecute}');
const TEMPLATE = create(
  'ResourceClaimTemplate',
  'spec: {devices: {requests: [{name: a, exactly: {deviceClassName: gpu.example.com}}]}}',
);
const POD = create(
  'Pod',
  'containers: [{name: a, image: nginx}], resourceClaims: [{name: a, resourceClaimTemplateName: a}]',
  'v1',
);
const PHASE = "sleep 20; kubectl get pods -o jsonpath='{.items[*].status.phase}'";

test('a controller manager acts on a new kind only after its own upgrade, and keeps dependents when the API server goes back', () => {
  const sh = shellOf(bootedCluster({ preset: 'kubeadm', kubernetes: '1.36', workers: 1 }));
  expect(sh(DRIVER, moveTo('kube-apiserver', '1.37.1'), RULE, TEMPLATE, POD, PHASE)).toBe('Running');
  expect(sh(moveTo('kube-controller-manager', '1.37.1'), PHASE)).toBe('');

  const uid = sh("kubectl get devicetaintrule a -o jsonpath='{.metadata.uid}'");
  const metadata = { ownerReferences: [{ apiVersion: 'resource.k8s.io/v1', kind: 'DeviceTaintRule', name: 'a', uid }] };
  const dependent = `kubectl create configmap a; kubectl patch configmap a -p '${JSON.stringify({ metadata })}'`;
  const back = ['kube-apiserver', 'kube-controller-manager'].map((component) => moveTo(component, '1.36.3'));
  expect(sh(dependent, ...back, POD, PHASE)).toBe('Running');
  expect(sh('kubectl get configmap a -o name')).toBe('configmap/a');
});

test('a resumed scheduler ignores DeviceTaintRules without their gate', () => {
  const cluster = bootedCluster({ kubernetes: '1.37', featureGates: { DRADeviceTaintRules: false }, workers: 1 });
  expect(shellOf(cluster)(DRIVER, TEMPLATE, RULE)).toContain('created');
  expect(
    shellOf(bootedCluster({ resume: cluster.save() ?? expect.fail('nothing was saved'), workers: 1 }))(
      'sleep 30',
      POD,
      PHASE,
    ),
  ).toBe('Running');
});

test('informers wake when a restored snapshot has the first object of their kind', () => {
  const options = { preset: 'kubeadm', workers: 1 };
  const cluster = bootedCluster(options);
  const restore = "ssh control-plane 'cat > a.db; etcdutl snapshot restore a.db --data-dir /var/lib/restored' < a.db";
  shellOf(cluster)(DRIVER, TEMPLATE, `etcdctl snapshot save a.db; ${restore}; kubectl delete resourceclaimtemplate a`);
  const sh = shellOf(bootedCluster({ ...options, resume: cluster.save() ?? expect.fail('nothing was saved') }));
  expect(sh('kubectl get resourceclaimtemplates -o name')).toBe('');
  expect(sh(edit('etcd', 's,path: /var/lib/etcd,path: /var/lib/restored,'), POD, PHASE)).toBe('Running');
});

test('informers wake with several API servers', () => {
  const sh = shellOf(bootedCluster({ preset: 'stacked', workers: 1 }));
  expect(sh(DRIVER, TEMPLATE, POD, PHASE)).toBe('Running');
  expect(sh('kubectl get apiservice v1.resource.k8s.io')).toMatch(/Local +True/);
});

test('1.37 counts a pod with empty resources by its containers, and warns of ignored options', () => {
  const sh = shellOf(bootedCluster({ kubernetes: '1.37', workers: 1 }));
  const pod = create(
    'Pod',
    'resources: {}, containers: [{name: a, image: nginx, resources: {requests: {cpu: 1m}}}]',
    'v1',
  );
  expect(sh('kubectl create quota q --hard=pods=0 --scopes=BestEffort; sleep 5', pod)).toBe('pod/a created');
  const core = '/api/v1/namespaces/default';
  const token = `echo '{"spec":{"attestations":{"a":["b"]}}}' | kubectl create --raw ${core}/serviceaccounts/default/token -f -`;
  expect(sh(token)).toContain('Warning: kubelab: spec.attestations is not simulated');
  expect(sh('kubectl run -f a').match(/^Flag.* deprecated/gm)).toHaveLength(2);
  expect(sh('kubectl run --filename a').match(/^Flag.* deprecated/gm)).toEqual(['Flag --filename has been deprecated']);
});

test('the phase kubeconfig skips a worker, and points a control-plane kubelet at its own node', () => {
  const sh = shellOf(bootedCluster({ kubernetes: '1.35', preset: 'stacked', workers: 1, addons: true }));
  expect(sh('sleep 10; ssh node-1 kubeadm upgrade node phase kubeconfig')).toContain('Skipping phase');
  const [phase, server] = [
    'ssh control-plane kubeadm upgrade node phase kubeconfig',
    'ssh control-plane grep server: /etc/kubernetes/kubelet.conf',
  ];
  expect(sh(`${phase} --dry-run 2>&1`, server)).toBe('server: https://10.0.0.9:6443');
  expect(sh(phase, server)).toBe('server: https://10.0.0.10:6443');
  expect(sh('sleep 90; kubectl get node control-plane')).toMatch(/ Ready /);
});

test('a newer API server shows its defaults in stored objects, and rejects a loopback address to advertise', () => {
  const sh = shellOf(bootedCluster({ kubernetes: '1.36', preset: 'kubeadm', workers: 1 }));
  const template = 'template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: nginx}]}}';
  const set = create('StatefulSet', `replicas: 0, selector: {matchLabels: {a: b}}, ${template}`, 'apps/v1');
  const read = "kubectl get sts a -o jsonpath='{.metadata.generation}/{..maxUnavailable}'";
  expect(sh(set, read)).toBe('1/');
  expect(sh(edit('kube-apiserver', 's/:v1.36.*/:v1.37.1/'), read)).toBe('1/1');
  expect(sh('kubectl label sts a b=c', read)).toBe('1/1');
  const log = "ssh control-plane 'cat /var/log/containers/kube-apiserver*'";
  expect(sh(edit('kube-apiserver', 's/advertise-address=.*/advertise-address=127.0.0.1/'), log)).toContain(
    'may not be in the loopback range',
  );
});

test('an unsafe deletion removes a Secret that the server cannot decrypt, for a user with that right', () => {
  const sh = shellOf(bootedCluster({ kubernetes: '1.37', preset: 'kubeadm', workers: 1 }));
  const file = '/etc/kubernetes/pki/e.yaml';
  const rule = `{resources: [secrets], providers: [{aescbc: {keys: [{name: k, secret: ${btoa('k'.repeat(32))}}]}}]}`;
  sh(
    'kubectl create secret generic a; kubectl create rolebinding a --clusterrole=admin --user=a',
    `printf 'apiVersion: apiserver.config.k8s.io/v1\\nkind: EncryptionConfiguration\\nresources: [${rule}]' | ssh control-plane tee ${file}`,
    edit('kube-apiserver', `s,--allow-privileged=true,--encryption-provider-config=${file},`),
  );
  const unsafe =
    "kubectl delete --raw '/api/v1/namespaces/default/secrets/a?ignoreStoreReadErrorWithClusterBreakingPotential=true'";
  expect(sh('kubectl delete secret a')).toContain('no matching prefix');
  expect(sh(`${unsafe} --as=a`)).toContain('not permitted to do "unsafe-delete-ignore-read-errors"');
  expect(sh(`${unsafe}'&gracePeriodSeconds=0'`)).toContain('cannot be set together with .gracePeriodSeconds');
  expect(sh(`${unsafe}'&dryRun=All'`, 'kubectl get secrets')).toContain('no matching prefix');
  expect(sh(unsafe, 'kubectl get secrets')).toContain('No resources found');
});

test.each([
  ['1.36', true, /not a file$/m],
  ['1.37', false, /not a file, it's a Directory$/m],
])("%s has its own events for a namesake's Job and for a wrong hostPath", (kubernetes, isUnexpected, mountError) => {
  const sh = shellOf(bootedCluster({ kubernetes, workers: 1 }));
  const owner = `{apiVersion: v1, kind: ConfigMap, name: a, uid: $(kubectl get cm a -o jsonpath='{..uid}'), controller: true}`;
  const mounted =
    'volumes: [{name: v, hostPath: {path: /etc, type: File}}], containers: [{name: a, image: nginx, volumeMounts: [{name: v, mountPath: /v}]}]';
  const events = sh(
    `kubectl create cm a; kubectl create job j --image=nginx; kubectl patch job j -p "metadata: {ownerReferences: [${owner}]}"`,
    create('Pod', mounted, 'v1'),
    'kubectl create cronjob a --image=nginx --schedule=@yearly; sleep 10; kubectl events',
  );
  expect(events.includes('UnexpectedJob')).toBe(isUnexpected);
  expect(events).toMatch(mountError);
});

test('a long migration reports its progress', () => {
  const sh = shellOf(bootedCluster({ kubernetes: '1.37', workers: 1 }));
  const migration = create('StorageVersionMigration', 'resource: {resource: secrets}', 'storagemigration.k8s.io/v1');
  const watch = "timeout 20 kubectl get storageversionmigrations -w -o jsonpath='{..message}'";
  const messages = sh(
    'for n in $(seq 120); do kubectl create secret generic s$n; done',
    `${watch} & sleep 1; ${migration}; wait`,
  );
  expect(messages).toMatch(/100 of 12\d objects processed.*Migration completed/s);
});
