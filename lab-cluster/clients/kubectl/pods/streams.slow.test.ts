// Tests the commands of kubectl that stream, as scripts of the user's computer use them.
import { beforeAll, expect, test } from 'vitest';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

let runner: ScriptRunner;

/** The exit code, then the output. */
function run(script: string): string {
  const { exitCode, output } = runner.run(script, 120_000);
  return `${exitCode} ${output}`;
}

beforeAll(() => {
  const cluster = bootedCluster();
  const create = (plural: string, name: string, spec: object): void => {
    const body = { metadata: { name, labels: { app: name } }, spec };
    cluster.apply({ type: 'api', request: { method: 'POST', path: `/api/v1/namespaces/default/${plural}`, body } });
  };
  const shell = (name: string, script: string): object => ({
    name,
    image: 'busybox',
    command: ['sh', '-c', script],
    stdin: true,
  });
  create('pods', 'web', {
    containers: [{ name: 'web', image: 'nginx', ports: [{ name: 'http', containerPort: 80 }] }],
  });
  create('services', 'web', { selector: { app: 'web' }, ports: [{ port: 8000, targetPort: 'http' }] });
  create('pods', 'two', {
    containers: [shell('a', 'echo one; echo two; sleep 9999'), shell('b', 'while true; do echo tick; sleep 5; done')],
  });
  create('pods', 'reader', { restartPolicy: 'Never', containers: [shell('c', 'read line; echo got $line')] });
  runner = new ScriptRunner(cluster, { files: { 'site/a.txt': 'ä\n', 'site/in/b.txt': 'b\n' } });
  runner.run('sleep 30');
}, 60_000);

test('logs chooses a container, and follows several at once', () => {
  expect(run('kubectl logs two --tail 1')).toBe('0 Defaulted container "a" out of: a, b\ntwo\n');
  const followed = run('timeout 10 kubectl logs -l app=two --all-containers --prefix -f --tail 0');
  expect(followed).toBe('124 [pod/two/b] tick\n[pod/two/b] tick\n');
});

test('exec passes standard input and the exit code', () => {
  expect(run('seq 100000 | kubectl exec -i web -c web -- sh -c "wc -l; exit 3"')).toBe(
    '3 100000\ncommand terminated with exit code 3\n',
  );
  expect(run('kubectl exec svc/web -c web -- yes | head -2')).toBe('0 y\ny\n');
});

test('attach reaches the main process', () => {
  expect(run('echo hello | kubectl attach -qi reader')).toBe('0 got hello\n');
});

test('cp copies folders in both directions', () => {
  expect(
    run('kubectl cp -c web site web:/tmp && kubectl cp -c web web:tmp/site back && cat back/a.txt back/in/b.txt'),
  ).toBe('0 ä\nb\n');
});

test('port-forward listens in the background, until it is killed', () => {
  const script =
    'kubectl port-forward svc/web 8080:8000 & sleep 1; curl -s localhost:8080 | grep -o "<title.*title>"; kill $!; sleep 1; curl -s localhost:8080';
  expect(run(script)).toBe(
    '7 Forwarding from 127.0.0.1:8080 -> 80\nForwarding from [::1]:8080 -> 80\nHandling connection for 8080\n<title>Welcome to nginx!</title>\n',
  );
});

test('port-forward ends when the pod refuses a connection', () => {
  expect(run('kubectl port-forward web 81 >/dev/null & sleep 1; curl -s localhost:81; wait $!')).toMatch(
    /^1 E.*connection refused.*\nerror: lost connection to pod\n$/,
  );
});

test('proxy serves the API', () => {
  const script =
    'kubectl proxy >/dev/null & sleep 1; curl -s localhost:8001/api/v1/namespaces/default/pods/web | jq -r .kind; kill $!';
  expect(run(script)).toBe('0 Pod\n');
});

test('debug adds a container, copies a pod, and reaches a node', () => {
  const debug = 'kubectl debug -q --profile=general --image=busybox';
  expect(run(`echo 'ps | grep -c "[n]ginx: master"; exit' | ${debug} -i web --target=web`)).toBe('0 1\n');
  expect(run(`${debug} node/node-2 --attach -- cat /host/etc/hostname`)).toBe('0 node-2\n');
  expect(
    run(`${debug} web --copy-to=copy -c tools; kubectl get pod copy -o jsonpath='{.spec.containers[*].name}'`),
  ).toBe('0 web tools');
});

test('port-forward uses the ports that are free, and ends without an error after Ctrl-C', () => {
  const script =
    'nc -l -p 82 & other=$!; sleep 1; timeout --preserve-status -s INT 1 kubectl port-forward web 82:80 http --address=0.0.0.0';
  const busy =
    'Unable to listen on port 82: Listeners failed to create with the following errors: [unable to create listener: Error listen';
  expect(run(`${script}; echo $?; kubectl port-forward web 82:80 --address=::1; kill $other`)).toBe(
    `0 ${busy} tcp4 0.0.0.0:82: bind: address already in use]\nForwarding from 0.0.0.0:80 -> 80\n0\n` +
      `${busy} tcp6 [::1]:82: bind: address already in use]\nerror: unable to listen on any of the requested ports: [{82 80}]\n`,
  );
  expect(run('timeout 1 kubectl port-forward web :80 | head -1')).toMatch(
    /^0 Forwarding from 127\.0\.0\.1:[3-6]\d{4} -> 80\n$/,
  );
});

test('proxy passes queries and bodies on, and refuses exec, streams and a port that is in use', () => {
  const curl = (path: string, flags = ''): string =>
    `curl -s -o /dev/null -w '%{http_code} ' ${flags} 'localhost:83/api/v1/${path}'`;
  const post = `-H 'Content-Type: application/json' -d '{"metadata":{"name":"a"}}'`;
  const calls = [
    curl('namespaces?dryRun=All', post),
    curl('namespaces/a'),
    curl('namespaces/default/pods/web/exec'),
    curl('pods?watch=1'),
  ];
  expect(
    run(`kubectl proxy -p 83 & sleep 1; ${calls.join('; ')}; kubectl proxy -p 83; kubectl proxy -p 65536; kill $!`),
  ).toBe(
    '0 Starting to serve on 127.0.0.1:83\n201 404 403 501 error: listen tcp 127.0.0.1:83: bind: address already in use\n' +
      'error: listen tcp: address 65536: invalid port\n',
  );
});

test('logs waits for the first pod of a workload, and a raw request follows a log', () => {
  const scale = 'kubectl create deploy late --image=busybox -r 0; (sleep 3; kubectl scale deploy late --replicas=1) &';
  expect(run(`{ ${scale} } >/dev/null; kubectl logs deploy/late --pod-running-timeout=5s; wait`)).toBe('0 ');
  expect(run("timeout 1 kubectl get --raw '/api/v1/namespaces/default/pods/two/log?container=a&follow=true'")).toBe(
    '124 one\ntwo\n',
  );
});

test('wait sees an object appear and disappear', () => {
  const later = (words: string): string => `(sleep 2; kubectl ${words} cm passing >/dev/null) &`;
  expect(
    run(
      `${later('create')} kubectl wait --for=create cm/passing; ${later('delete')} kubectl wait --for=delete cm/passing`,
    ),
  ).toBe('0 configmap/passing condition met\nconfigmap/passing condition met\n');
});

test('run prints the output of a container that ends at once', () => {
  const script = 'kubectl run short --image=busybox --restart=Never --attach -q -- echo short';
  expect(run(script)).toBe('0 short\n');
});

test('debug passes on why its container cannot start', () => {
  expect(
    run(
      'timeout 20 kubectl debug reader --copy-to=typo --image=ngnix:nope -c tools --profile=general --attach 2>&1 | head -1',
    ),
  ).toMatch(/^0 Warning: container tools: .*ngnix/);
});

test('logs gives a last line without a line break its prefix, too', () => {
  run("kubectl run open --image=busybox --restart=Never -- printf 'a\\nb'; sleep 20");
  expect(run('kubectl logs open --prefix')).toBe('0 [pod/open/open] a\n[pod/open/open] b');
});
