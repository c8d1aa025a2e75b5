// Tests the generators and the commands for workloads and nodes against a whole cluster. The expected texts are those
// of a stock kubectl.
import { beforeAll, expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const runner = new ScriptRunner(bootedCluster(), {
  files: {
    'base/kustomization.yaml': 'resources: [pod.yaml]\nconfigMapGenerator: [{ name: settings, literals: [A=1] }]\n',
    'base/pod.yaml':
      '{ apiVersion: v1, kind: Pod, metadata: { name: p }, spec: { containers: [{ name: c, image: nginx, envFrom: [{ configMapRef: { name: settings } }] }] } }',
    'test/kustomization.yaml': "resources: [../base]\nnamePrefix: test-\nimages: [{ name: nginx, newTag: '1.28' }]\n",
    'odd/kustomization.yaml': 'helmCharts: [{ name: web }]\n',
  },
});
const output = (script: string): string => runner.run(script).output;

beforeAll(
  () => void output('kubectl create deploy web --image=nginx:1.27 --port=80; kubectl rollout status deploy/web'),
);

test('a client dry run prints the empty structs of the Go types', () => {
  expect(output('kubectl run web --image=nginx --dry-run=client -o yaml')).toBe(`apiVersion: v1
kind: Pod
metadata:
  labels:
    run: web
  name: web
spec:
  containers:
  - image: nginx
    name: web
    resources: {}
  dnsPolicy: ClusterFirst
  restartPolicy: Always
status: {}
`);
});

test.each(['create', 'apply'])(
  'kubectl %s makes a copy from the output of get, which has a resourceVersion',
  (verb) => {
    const copy = `kubectl get serviceaccount default -o yaml | sed 's/name: default/name: by-${verb}/' | kubectl ${verb} -f -`;
    expect(output(copy)).toBe(`serviceaccount/by-${verb} created\n`);
  },
);

test.each([
  [
    'create cm c --from-literal=a=1 --from-literal=on=true --append-hash --dry-run=client',
    'configmap/c-cgkm4cc72c created (dry run)',
  ],
  ['create cj tick', 'error: required flag(s) "image", "schedule" not set'],
  ['create role r --verb=bind --resource=pods', "error: can not perform 'bind' on 'pods' in group ''"],
  ['taint node node-1 gpu-', 'error: taint "gpu" not found'],
])('kubectl %s', (words, line) => {
  expect(output(`kubectl ${words}`)).toBe(`${line}\n`);
});

test('rollout undo returns to the image before set image', () => {
  output('kubectl create deploy back --image=nginx:1.27; sleep 1; kubectl set image deploy/back nginx=nginx:1.28');
  expect(
    output(
      'kubectl rollout status deploy/back | tail -1; kubectl rollout undo deploy/back; sleep 1; kubectl rollout history deploy/back',
    ),
  ).toBe(
    'deployment "back" successfully rolled out\ndeployment.apps/back rolled back\ndeployment.apps/back \nREVISION  CHANGE-CAUSE\n2         <none>\n3         <none>\n\n',
  );
  expect(output('kubectl get deploy back -o jsonpath={..image}')).toBe('nginx:1.27');
});

test('expose takes the selector and the port from the Deployment', () => {
  expect(output("kubectl expose deploy web -o jsonpath='{.spec.selector} {..targetPort}'")).toBe('{"app":"web"} 80');
});

test('drain retries an eviction that a budget refuses, and succeeds without the budget', () => {
  output(
    'kubectl rollout status deploy/web; sleep 40; kubectl create pdb web --selector=app=web --min-available=1; sleep 1',
  );
  const drain = 'kubectl drain $(kubectl get pods -l app=web -o jsonpath={..spec.nodeName}) --pod-selector=app=web';
  const refused = runner.run(`${drain} --timeout=7s`);
  expect(refused.exitCode).toBe(1);
  expect(refused.stderr.match(/will retry after 5s/g)).toHaveLength(2);
  expect(output(`kubectl delete pdb web; ${drain}`)).toMatch(/ evicted\nnode\/node-\d drained\n$/);
});

test('run --rm ends with the exit code of the container, and deletes the pod', () => {
  expect(
    runner.run("kubectl run once --image=busybox --restart=Never --rm --attach -- sh -c 'sleep 5; echo hi; exit 3'"),
  ).toMatchObject({
    stdout: 'hi\npod "once" deleted from default namespace\n',
    exitCode: 3,
  });
});

test('edit opens the file again with the reason, and keeps it if the user gives up', () => {
  const result = runner.run("KUBE_EDITOR='sed -i s/Always/Never/' kubectl edit deploy web");
  expect(result.stderr).toMatch(
    /^error: deployments.apps "web" is invalid\nA copy .*\nerror: Edit cancelled, no valid changes were saved.\n$/,
  );
  expect(output('cat /tmp/kubectl-edit-*')).toContain(
    '# * spec.template.spec.restartPolicy: Unsupported value: "Never"',
  );
  expect(output("EDITOR='sed -i s/nginx:1.27/nginx:1.29/' kubectl edit deploy web -o json --output-patch")).toContain(
    '"image":"nginx:1.29"',
  );
});

test('diff exits with 1 until the kustomization is applied, and the pod finds its renamed ConfigMap', () => {
  expect(
    output('kubectl diff -k test >/dev/null; echo $?; kubectl apply -k test >/dev/null; kubectl diff -k test; echo $?'),
  ).toBe('1\n0\n');
  expect(output("kubectl get pod test-p -o jsonpath='{.spec..image} {..configMapRef.name}'")).toMatch(
    /^nginx:1.28 test-settings-\w{10}$/,
  );
});

test('kustomize renders no chart without its flag', () => {
  expect(output('kubectl kustomize odd')).toContain('must specify --enable-helm');
});
