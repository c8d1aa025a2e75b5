// Tests that a flow ends as the cluster does, and that a folded step is true for all that it stands for.
import { expect, test } from 'vitest';
import { flowProblems } from '../../testing/fixtures/flow-problems.ts';
import { apply, type FlowScenario, playLean, workload } from '../../testing/fixtures/flow-scenarios.ts';
import { flowText, phraseText } from '../../testing/fixtures/flow-text.ts';
import { flowOf } from '../../cluster/observe/observe-flow.ts';

const core = (kind: string, name: string, spec: string): string =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}, labels: {app: ${name}}}\nspec: {${spec}}`;
const pod = (name: string, image: string, rest = ''): string =>
  core('Pod', name, `containers: [{name: main, image: ${image}}], ${rest}`);
const service = (name: string, rest = ''): string =>
  core('Service', name, `selector: {app: ${name}}, ports: [{port: 80}], ${rest}`);
const init = (script: string): string =>
  `initContainers: [{name: wait, image: busybox, command: [sh, -c, '${script}']}]`;
const claim = (mode: string): string =>
  core('PersistentVolumeClaim', 'data', `accessModes: [${mode}], resources: {requests: {storage: 1Gi}}`);

function tell(scenario: FlowScenario): string {
  const { cluster, root } = playLean({ seconds: 10, ...scenario });
  const flow = flowOf(cluster, root);
  expect(flowProblems(cluster, flow)).toEqual([]);
  return flowText(flow);
}

test('a pod whose init container keeps running is waiting, and is not red', () => {
  const text = tell({ action: apply(pod('web', 'nginx', init('sleep 600'))), seconds: 35 });
  expect(text).toMatch(
    /start init container wait in pod web.*\d\. Pod web does not start.*init container wait is still running/s,
  );
});

test('a pod whose init container waits for a missing Service is red', () => {
  const action = apply(pod('web', 'nginx', init('until nslookup db; do sleep 2; done')));
  expect(tell({ action, needsAddons: true, seconds: 35 })).toContain('✗ Pod web does not start: db');
});

test('a claim that cannot be provisioned is red, even behind a pod that is only slow', () => {
  const volumes = 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]';
  const text = tell({
    action: apply(pod('slow', 'nginx', init('sleep 600')), claim('ReadWriteMany'), pod('web', 'nginx', volumes)),
  });
  expect(text).toMatch(/✗ Pod web is pending.*its claim data is pending/s);
});

test('a Service that selects no pod is red at once in a run that has ended', () => {
  const { cluster, root } = playLean({ action: apply(pod('web', 'nginx'), service('wbe')), seconds: 4 });
  expect(flowText(flowOf(cluster, root))).not.toContain('✗');
  expect(flowText(flowOf(cluster, root, { hasEnded: true }))).toContain('✗ Service wbe has no endpoints');
  expect(flowOf(cluster, root, { hasEnded: true }).steps.at(-1)?.actors).toEqual([{ part: 'you' }]);
});

test('a new Service lists the pod of an earlier action that becomes ready later', () => {
  const text = tell({ setup: apply(pod('web', 'nginx', init('sleep 22'))), action: apply(service('web')) });
  expect(text).toContain('added pod web to Service web');
  expect(text).not.toMatch(/Reject|✗/);
});

test('counts the assumed pods, and quotes why kubectl did not send an object', () => {
  const removed = 'apiVersion: batch/v1beta1\nkind: CronJob\nmetadata: {name: old}';
  const text = tell({
    action: `set +e\n${apply(pod('web', 'nginx'), removed, pod('shop', 'ghcr.io/acme/shop'))}`,
    seconds: 20,
  });
  expect(text).toMatch(/ended with an error: .*CronJob.*only assumes that 1 of the 2 pods works.*start \(assumed\)/s);
});

test('kube-proxy comes after the EndpointSlice controller if a headless Service changes last', () => {
  const set = workload('StatefulSet', 'db', 'image: nginx', 'replicas: 3');
  const text = tell({ action: apply(set, service('db', 'clusterIP: None'), pod('web', 'nginx'), service('web')) });
  expect(text).toMatch(/\[Endpoints.*\[kube-proxy/s);
});

test('a pod stops with its slowest container', () => {
  const containers = 'containers: [{name: a, image: nginx}, {name: b, image: busybox, command: [sleep, "600"]}]';
  const text = tell({
    setup: apply(core('Pod', 'web', containers)),
    action: 'kubectl delete pod web --grace-period=5',
  });
  expect(text).toMatch(/with SIGKILL, because it still ran after its grace period of 5 s.*SIGTERM/s);
});

test('a controller that removes a finalizer is not said to delete the object', () => {
  expect(tell({ setup: apply(claim('ReadWriteOnce')), action: 'kubectl delete pvc data' })).toContain(
    'The PVC protection controller removed the finalizer kubernetes.io/pvc-protection from claim data',
  );
});

test('a container that exceeds its memory limit ran out of memory', () => {
  const hungry = 'polinux/stress, command: [stress, --vm, "1", --vm-bytes, 250M], resources: {limits: {memory: 50Mi}}';
  expect(tell({ action: apply(pod('hungry', hungry)) })).toContain('container main ran out of memory');
});

test('the success of a Job with an unknown image is only assumed', () => {
  const text = tell({ action: 'kubectl create job report --image=ghcr.io/acme/report', seconds: 20 });
  expect(text).toMatch(/succeeded \(assumed\).*\| Phase: Succeeded.*only assumes that its program succeeds/s);
});

test('the controller that fills in a new quota is a step', () => {
  expect(tell({ action: 'kubectl create quota small --hard=pods=2' })).toMatch(
    /4\. The .*quota controller counted 0 of 2 pods/i,
  );
});

test('the signer of an approved certificate request is a step', () => {
  const setup = `openssl genrsa -out ann.key 2048; openssl req -new -key ann.key -subj /CN=ann -out ann.csr
kubectl apply -f - <<END
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: ann}
spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [client auth], request: $(base64 -w0 ann.csr)}
END`;
  expect(tell({ setup, action: 'kubectl certificate approve ann' })).toMatch(/4\. The .*sign/i);
});

test('the summary of a step counts all its pods', () => {
  const setup =
    'kubectl apply -f first-app.yaml; sleep 9; kubelab component kube-controller-manager stop; kubectl delete pods --all';
  const { cluster, root } = playLean({ setup, action: 'kubelab component kube-controller-manager start' });
  expect(flowOf(cluster, root).steps.map(({ summary = [] }) => phraseText(summary))).toContain(
    'The kubelets started containers in 3 pods.',
  );
});

test('a write that etcd commits but cannot apply is red', () => {
  expect(tell({ action: 'etcdctl put color red --lease=1234 || true' })).toMatch(/✗ .*lease not found/s);
});

test('a command that leaves the manifests alone does not start a static pod', () => {
  const action = 'ssh node-1 sudo tee /etc/kubernetes/manifests/app.yaml < pod.yaml; ssh node-1 date';
  expect(tell({ options: { preset: 'kubeadm' }, needsAddons: true, action, seconds: 25 })).not.toContain('kubelet');
});

test('a command that fails in a pod is red', () => {
  expect(tell({ setup: apply(pod('web', 'nginx')), action: 'kubectl exec web -- false || true' })).toMatch(
    /✗ The runtime.*exit code 1/,
  );
});

test.each(['kubectl exec web -- sh -c', 'ssh node-1'])(
  'a session of %s that the user has interrupted is not red',
  (start) => {
    const text = tell({ setup: apply(pod('web', 'nginx')), action: `${start} 'exit 130' || true` });
    expect(text).toContain('130');
    expect(text).not.toContain('✗');
  },
);

test('a pod that a Service publishes before it is ready does not count as ready', () => {
  const text = tell({
    action: apply(pod('web', 'nginx', init('sleep 600')), service('web', 'publishNotReadyAddresses: true')),
  });
  expect(text).toContain('listed 1 pod');
  expect(text).not.toMatch(/✓ web|pod is ready/);
});

test('kube-proxy removes the rules of Services that are deleted together', () => {
  const setup = apply(...['a', 'b', 'c', 'd', 'e'].map((name) => service(name)));
  const text = tell({ setup, action: setup.replace('apply', 'delete') });
  expect(text).toContain('removed the rules of several Services');
  expect(text).not.toContain('reject connections');
});

const SIX_PODS = 'kubectl create deployment web --image=nginx --replicas=6; kubectl expose deployment web --port=80';

test('kube-proxy has one step when a Service loses many pods at once', () => {
  const text = tell({ setup: SIX_PODS, action: 'kubectl delete deployment web' });
  expect(text.match(/\d\. kube-proxy.*\n.*/g)).toEqual([expect.stringContaining('Reject connections')]);
});

test('the counts add up when a drain evicts pods one after another', () => {
  const text = tell({ setup: SIX_PODS, needsAddons: true, action: 'kubectl drain node-2 --ignore-daemonsets' });
  expect(text).toContain('Wanted: 6 pods | Have: 5 pods | Then loses: 1 pod | So it creates: 2 pods');
});

test('a taint that pods do not tolerate evicts them without a wait', () => {
  const text = tell({ setup: SIX_PODS, action: 'kubectl taint node node-2 repair:NoExecute' });
  expect(text).toContain('Taint: repair:NoExecute | Tolerated: not at all');
});

test('the processes of a node that is switched off do not act', () => {
  const { cluster, root } = playLean({
    action: 'kubelab fault apply switch-off node-2',
    needsAddons: true,
    seconds: 1,
  });
  expect(flowOf(cluster, root).steps[0]?.actors).toEqual([{ part: 'you' }]);
});

test('a pod that hangs is named beside another pod that failed', () => {
  const text = tell({
    action: apply(
      pod('typo', 'ngnix'),
      pod('web', 'nginx', 'volumes: [{name: key, secret: {secretName: key}}]').replace(
        'nginx',
        'nginx, volumeMounts: [{name: key, mountPath: /key}]',
      ),
    ),
  });
  expect(text).toMatch(/✗ .*could not pull.*✗ .*of pod web, because Secret key.*✗ Pod typo.*✗ Pod web/s);
});

test('a deleted volume that its claim holds is still Terminating', () => {
  const spec =
    'storageClassName: standard, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}';
  const setup = apply(
    core('PersistentVolume', 'disk', `${spec}, claimRef: {namespace: default, name: data}`),
    claim('ReadWriteOnce'),
  );
  expect(tell({ setup, action: 'kubectl delete pv disk --wait=false', seconds: 35 })).toContain(
    'PersistentVolume disk is being deleted: its claim still uses it.',
  );
});

test('a claim that waits for its first pod says so', () => {
  expect(tell({ action: apply(claim('ReadWriteOnce')) })).toContain(
    'PersistentVolumeClaim data is pending: no pod uses it yet.',
  );
});

test('a change that breaks a working Service is red', () => {
  const text = tell({
    setup: apply(pod('web', 'nginx'), service('web')),
    action: 'kubectl set selector service web app=wbe',
  });
  expect(text).toContain('✗ Service web');
});

test('the last step repeats that the app is assumed', () => {
  const text = tell({
    action: apply(
      pod('shop', 'ghcr.io/acme/shop'),
      service('shop'),
      pod('web', 'nginx', init('sleep 4')),
      service('web'),
    ),
    seconds: 15,
  });
  expect(text).toMatch(/kube-proxy wrote the rules of several.*! The simulation only assumes that the app works/s);
});
