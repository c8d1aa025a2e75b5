// Tests kubectl in containers: it has the pod's account, namespace and network.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const runner = new ScriptRunner(bootedCluster({ addons: true }));

/** Runs a pod to its end in a namespace of its own. Returns its phase and its log. */
function runPod(namespace: string, container: object, { before = 'true', spec = {} } = {}): string {
  const pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'task' },
    spec: { restartPolicy: 'Never', containers: [{ name: 'c', ...container }], ...spec },
  };
  return runner.run(`k() { kubectl -n ${namespace} "$@"; }
    { kubectl create namespace ${namespace}; sleep 1; ${before}; k apply -f - <<'END'
${JSON.stringify(pod)}
END
    } > /dev/null
    until k get pod task -o jsonpath='{.status.phase}' | grep -E 'Succeeded|Failed'; do sleep 5; done; k logs task`)
    .output;
}

const allowAll = (namespace: string): string =>
  `k create rolebinding all --clusterrole=admin --serviceaccount=${namespace}:default`;

test('the default account may list nothing', () => {
  expect(
    runPod('denied', { image: 'registry.k8s.io/kubectl:v1.34.0', command: ['kubectl', 'get', 'deployments'] }),
  ).toBe(
    'Failed\nError from server (Forbidden): deployments.apps is forbidden: User "system:serviceaccount:denied:default" cannot list ' +
      'resource "deployments" in API group "apps" in the namespace "denied"\n',
  );
});

test('args are the arguments of kubectl', () => {
  const container = { image: 'rancher/kubectl:v1.34.0', args: ['get', 'pods', '-o', 'name'] };
  expect(runPod('allowed', container, { before: allowAll('allowed') })).toBe('Succeeded\npod/task\n');
});

test('a script writes, watches and runs commands in other pods', () => {
  const script =
    'kubectl run web --image=nginx; kubectl wait --for=condition=Ready pod/web --timeout=60s; kubectl exec web -- hostname';
  expect(
    runPod('script', { image: 'bitnami/kubectl', command: ['bash', '-ec', script] }, { before: allowAll('script') }),
  ).toBe('Succeeded\npod/web created\npod/web condition met\nweb\n');
});

test('without a token kubectl has no server', () => {
  expect(
    runPod(
      'tokenless',
      { image: 'alpine/kubectl', args: ['get', 'pods'] },
      { spec: { automountServiceAccountToken: false } },
    ),
  ).toBe('Failed\nThe connection to the server localhost:8080 was refused - did you specify the right host or port?\n');
});

test('a policy without egress keeps kubectl from the API server', () => {
  const policy =
    '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: none}, spec: {policyTypes: [Egress]}}';
  const container = { image: 'alpine/k8s:1.34.0', args: ['sh', '-c', 'sleep 2; kubectl get --raw /version'] };
  expect(runPod('isolated', container, { before: `echo '${policy}' | k apply -f -` })).toBe(
    'Failed\nUnable to connect to the server: dial tcp 10.96.0.1:443: i/o timeout\n',
  );
});
