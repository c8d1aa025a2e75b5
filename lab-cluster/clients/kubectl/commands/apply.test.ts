// Tests the commands that write manifests and change single fields, against a whole cluster.
import { beforeEach, expect, test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const web = `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 1
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: web, image: nginx }] }
`;
let cluster: Cluster;
let runner: ScriptRunner;
const output = (script: string): string => runner.run(script).output;

beforeEach(() => {
  cluster = bootedCluster({ workers: 1 });
  runner = new ScriptRunner(cluster, { files: { 'web.yaml': web } });
  expect(output('kubectl apply -f web.yaml')).toBe('deployment.apps/web created\n');
});

test('apply leaves an object unchanged, and then changes it', () => {
  expect(output('kubectl apply -f .; sed s/nginx/httpd/ web.yaml | kubectl apply -f -')).toBe(
    'deployment.apps/web unchanged\ndeployment.apps/web configured\n',
  );
});

test('each apply or delete of a file with several objects is one request for the cluster view', () => {
  const write = (value: number): string =>
    `for name in a b; do echo ---; kubectl create configmap $name --from-literal=n=${value} --dry-run=client -o yaml; done > both.yaml`;
  output(
    `${write(1)}; kubectl apply -f both.yaml; ${write(2)}; kubectl apply -f - < both.yaml; kubectl delete -f both.yaml`,
  );
  expect(cluster.episodes(3).map(({ title }) => title)).toEqual([
    'delete both.yaml',
    'apply 2 configmaps',
    'apply both.yaml',
  ]);
});

test('create names the file of an object that exists', () => {
  expect(runner.run('kubectl create -f web.yaml')).toMatchObject({
    stderr:
      'Error from server (AlreadyExists): error when creating "web.yaml": deployments.apps "web" already exists\n',
    exitCode: 1,
  });
});

test('scale and patch change the stored object, and a dry run does not', () => {
  output(`kubectl scale deploy web --replicas=2; kubectl patch deploy web -p 'spec: {minReadySeconds: 3}'`);
  output(`kubectl scale deploy web --replicas=9 --dry-run=server; kubectl delete deploy web --dry-run=server`);
  expect(output(`kubectl get deploy web -o json | jq -c '.spec | [.replicas, .minReadySeconds]'`)).toBe('[2,3]\n');
});

test('label needs --overwrite for a new value', () => {
  expect(
    output('for pair in a=1 a=1 a=2 "a=2 --overwrite" a-; do kubectl label deploy web $pair; done').split('\n'),
  ).toEqual([
    'deployment.apps/web labeled',
    'deployment.apps/web not labeled',
    "error: 'a' already has a value (1), and --overwrite is false",
    'deployment.apps/web labeled',
    'deployment.apps/web unlabeled',
    '',
  ]);
});

test('apply --force brings the old object back if the new one is invalid', () => {
  expect(runner.run(`sed 's/replicas: 1/replicas: -1/' web.yaml | kubectl apply --force -f -`).exitCode).toBe(1);
  expect(output('kubectl get deploy web -o name')).toBe('deployment.apps/web\n');
});

test('delete waits until the objects are gone', () => {
  expect(output('sleep 20; kubectl delete -f web.yaml --cascade=foreground; kubectl get pods -o name')).toBe(
    'deployment.apps "web" deleted from default namespace\n',
  );
});
