// Tests that What if runs only the applications that an edit can reach, and that the others still take part.
import { expect, test } from 'vitest';
import { WhatIfLab } from '../../../testing/fixtures/what-if-lab.ts';
import { whatIfs } from '../what-if.ts';
import { applicationsToPark } from './parking.ts';

function application(name: string, { container = '', pod = '', replicas = 1, image = 'nginx:1.27' } = {}): string {
  return `apiVersion: apps/v1
kind: Deployment
metadata: {name: ${name}}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      ${pod}
      containers:
      - name: main
        image: ${image}
        ports: [{containerPort: 80}]
        ${container}
---
apiVersion: v1
kind: Service
metadata: {name: ${name}}
spec: {selector: {app: ${name}}, ports: [{port: 80}]}
`;
}

function labWith(...manifests: readonly string[]): WhatIfLab {
  const lab = new WhatIfLab({ workers: 1, addons: true }, { 'all.yaml': manifests.join('---\n') });
  lab.run('kubectl apply -f all.yaml; sleep 60');
  return lab;
}

/** Without this, a test could pass just because nothing is parked. */
function expectBlogParked({ cluster }: WhatIfLab): void {
  const parked = applicationsToPark(cluster, ['deployments/default/web', 'services/default/web']);
  expect(parked.flatMap(({ keys }) => keys)).toContain('deployments/default/blog');
}

const cpus = (count: number): string => `resources: {requests: {cpu: ${count}}}`;

test('only healthy applications that have no link with the edit are parked', () => {
  const lab = labWith(
    application('web', { container: 'env: [{name: API_URL, value: "http://api"}]' }),
    application('api'),
    application('caller', { container: 'env: [{name: WEB_URL, value: "http://web"}]' }),
    application('blog'),
    application('broken', { image: 'nginx:1.277' }),
    application('agent', { pod: 'hostNetwork: true' }),
    application('cache').replace('containerPort: 80', 'containerPort: 80, hostPort: 8080'),
  );
  const parked = applicationsToPark(lab.cluster, ['deployments/default/web']);
  expect(parked.map(({ keys }) => keys.toSorted())).toEqual([['deployments/default/blog', 'services/default/blog']]);
});

test('a parked pod keeps its share of the node', async () => {
  const lab = labWith(application('web'), application('blog', { container: cpus(3) }));
  expectBlogParked(lab);
  expect(await lab.tryEdit(application('web', { container: cpus(2) }))).toMatchObject({
    problems: [{ cause: 'no-node', text: expect.stringContaining('Insufficient cpu') }],
  });
});

test('an edit that pushes a parked pod off its node shows that', async () => {
  const urgent = 'apiVersion: scheduling.k8s.io/v1\nkind: PriorityClass\nmetadata: {name: urgent}\nvalue: 1000\n';
  const lab = labWith(urgent, application('web'), application('blog', { container: cpus(3) }));
  expectBlogParked(lab);
  const comparison = await lab.tryEdit(application('web', { container: cpus(2), pod: 'priorityClassName: urgent' }));
  expect(comparison).toMatchObject({
    problems: [{ object: 'deployments/default/blog', cause: 'no-node' }, { object: 'services/default/blog' }],
  });
});

test('a parked application answers a call that no setting shows', async () => {
  const lab = labWith(application('web'), application('blog'));
  expectBlogParked(lab);
  const script = 'a=bl; until wget -qO- -T 2 "http://$a""og"; do sleep 2; done';
  const pod = `initContainers: [{name: wait, image: "busybox:1.36", command: [sh, -c, '${script}']}]`;
  expect(await lab.tryEdit(application('web', { pod }))).toMatchObject({ ending: 'healthy' });
});

const CALL_AT_START = 'wget -qO- -T 2 http://$WEB_SERVICE_HOST:80 || exit 1; sleep infinity';
const CALL_LATER = 'a=we; while true; do sleep 600; wget -qO- -T 2 http://$a""b || exit 1; done';
const PYTHON_CALL = 'import time, urllib.request as r; r.urlopen("http://" + "we" + "b", timeout=2); time.sleep(99999)';
const BASH_CALL = 'a=we; echo > /dev/tcp/$a""b/80 || exit 1; sleep infinity';
const COMPUTED_CALL = 'a=/dev/t; b=we; echo > "$a"cp/"$b"b/80 || exit 1; sleep infinity';
const CALL_IN_HOOK = `image: "ubuntu:24.04", command: [sleep, infinity],
  lifecycle: {preStop: {exec: {command: [timeout, "2", bash, -c, 'a=we; echo > /dev/tcp/$a""b/80']}}}`;
const BUILD_CLIENT = `mkdir client; cd client
echo '${CALL_AT_START}' > start.sh
printf 'FROM busybox:1.36\\nCOPY start.sh /\\nENTRYPOINT ["sh", "/start.sh"]\\n' > Dockerfile
docker build -t localhost:5000/client:1 .
docker push localhost:5000/client:1`;

const NEW_PORT = application('web').replace('{port: 80}', '{port: 8080, targetPort: 80}');
const shellScript = (text: string): string => `image: "busybox:1.36", command: [sh, -c, '${text}']`;
const barePod = (container: string): string =>
  `{apiVersion: v1, kind: Pod, metadata: {name: client}, spec: {containers: [{name: main, ${container}}]}}\n`;
const client = (container: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: client}
spec:
  selector: {matchLabels: {app: client}}
  template:
    metadata: {labels: {app: client}}
    spec: {containers: [{name: main, ${container}}]}
`;
const applying = (manifest: string): string => `kubectl apply -f - <<'END'\n${manifest}END\nsleep 90`;

test.each([
  ['a script after a long sleep', shellScript(CALL_LATER), ''],
  ['a script when it starts', shellScript(CALL_AT_START), ''],
  ['a redirection of bash', `image: "ubuntu:24.04", command: [bash, -c, '${BASH_CALL}']`, ''],
  ['a redirection to a computed path', `image: "ubuntu:24.04", command: [bash, -c, '${COMPUTED_CALL}']`, ''],
  ['a line of Python', `image: "python:3.12", command: [python, -c, '${PYTHON_CALL}']`, ''],
  ['a line of Python in args', `image: "python:3.12", args: [python, -c, '${PYTHON_CALL}']`, ''],
  ['the entry point of a built image', 'image: "localhost:5000/client:1"', BUILD_CLIENT],
])('a new port fails if the old one is called by %s', async (_, container, preparation) => {
  const lab = labWith(application('web'));
  lab.run(`${preparation}\n${applying(client(container))}`);
  expect(lab.run('kubectl get pods -l app=client')).toMatch(/1\/1 +Running +0 /);
  expect(await lab.tryEdit(NEW_PORT)).toMatchObject({
    result: 'failed',
    problems: [{ object: 'deployments/default/client' }],
  });
});

test('a new port fails if its caller has restarted lately', async () => {
  const lab = labWith(application('web', { replicas: 0 }));
  lab.run(`kubectl apply -f - <<'END'\n${client(shellScript(CALL_AT_START))}END
sleep 15; kubectl scale deployment web --replicas=1; sleep 60`);
  expect(lab.run('kubectl get pods -l app=client')).toMatch(/1\/1 +Running +[1-9]/);
  expect(await lab.tryEdit(NEW_PORT)).toMatchObject({ result: 'failed' });
});

test.each([
  ['may call the old one is a question', shellScript(CALL_AT_START), 'not-judged'],
  ['may call it in a hook is a question', CALL_IN_HOOK, 'not-judged'],
  ['only sleeps passes', 'image: "busybox:1.36", command: [sleep, "3600"]', 'passed'],
  ['only prints passes', shellScript('while true; do echo hello; sleep 5; done'), 'passed'],
  ['only writes a file passes', shellScript('date > /tmp/$HOSTNAME 2>&1; sleep 3600'), 'passed'],
])('a new port beside a bare pod that %s', async (_, container, result) => {
  const lab = labWith(application('web'));
  lab.run(applying(barePod(container)));
  expect(await lab.tryEdit(NEW_PORT)).toMatchObject({ result });
});

test.each([
  ['names the Service', 'args: [-f, web]'],
  ['gets its address from a variable', 'args: [-f, "$(WEB_SERVICE_HOST)"]'],
])('a new port fails beside a nightly curl that %s', async (_, args) => {
  const lab = labWith(application('web'));
  const pod = `{restartPolicy: Never, containers: [{name: main, image: curlimages/curl, ${args}}]}`;
  const spec = `{schedule: "0 3 * * *", jobTemplate: {spec: {template: {spec: ${pod}}}}}`;
  lab.run(applying(`{apiVersion: batch/v1, kind: CronJob, metadata: {name: nightly}, spec: ${spec}}\n`));
  expect(await lab.tryEdit(NEW_PORT)).toMatchObject({ result: 'failed' });
});

test.each([
  ['env: [{name: WEB_HOST, value: web}]', 'not-judged'],
  ['args: [--upstream, web]', 'not-judged'],
  ['args: ["--url=web.default.svc/health"]', 'not-judged'],
  ['args: [--upstream, "web:80"]', 'not-judged'],
  ['env: [{name: UPSTREAM, value: "web:80"}]', 'not-judged'],
  ['env: [{name: WEB_HOST, value: "http://web"}]', 'not-judged'],
  ['env: [{name: WEB_URL, value: "http://web:80"}]', 'not-judged'],
  ['args: [--upstream, blog]', 'passed'],
  ['command: [web, web/worker.py]', 'passed'],
])('a new port beside an unknown image with %s: %s', async (setting, result) => {
  const lab = labWith(application('web'));
  lab.run(applying(client(`image: "acme/client:1", ${setting}`)));
  expect(await lab.tryEdit(NEW_PORT)).toMatchObject({ result });
});

test('a new port passes beside a Job that has finished', async () => {
  const lab = labWith(application('web'));
  lab.run('kubectl create job once --image=busybox:1.36 -- sh -c ls; sleep 30');
  expect(await lab.tryEdit(NEW_PORT)).toMatchObject({ result: 'passed' });
});

test('removing an unused port passes, although the server and its caller both run their own code', async () => {
  const server = application('web', { image: 'python:3.12', container: 'command: [python, -m, http.server, "80"]' });
  const withPorts = (ports: string): string => server.replace('{port: 80}', ports);
  const lab = labWith(withPorts('{name: http, port: 80}, {name: spare, port: 9090, targetPort: 80}'));
  lab.run(applying(client(shellScript(CALL_AT_START))));
  expect(await lab.tryEdit(withPorts('{name: http, port: 80}'))).toMatchObject({ result: 'passed' });
});

test('an edit that adds too many pods is refused', async () => {
  const lab = labWith(application('web'));
  expect(await lab.tryEdit(application('web', { replicas: 5_000 }))).toContain('What if runs at most 300');
  const template = '{spec: {restartPolicy: Never, containers: [{name: main, image: busybox}]}}';
  const job = `{apiVersion: batch/v1, kind: Job, metadata: {name: wide}, spec: {parallelism: 5000, template: ${template}}}`;
  expect(await lab.tryEdit(job)).toContain('What if runs at most 300');
});

test('an edit beside 400 unrelated pods runs, and one of those pods is refused', async () => {
  const manifests = [application('web'), application('crowd', { replicas: 400 })].join('---\n');
  const lab = new WhatIfLab({ workers: 4, addons: true }, { 'all.yaml': manifests });
  lab.run('kubectl apply -f all.yaml; kubectl rollout status deployment/crowd; sleep 20');
  const begin = (text: string): unknown =>
    whatIfs.begin(lab.cluster, lab.options, { files: [{ name: 'edit.yaml', text }], namespace: 'default' });
  expect(begin(application('crowd', { replicas: 401 }))).toMatchObject({
    isUndecided: true,
    reason: expect.stringContaining('What if runs at most 300'),
  });
  expect(await lab.tryEdit(application('web', { replicas: 2 }))).toMatchObject({ result: 'passed' });
});

test('the first seed gives a verdict, which is not green before the others have run', async () => {
  const lab = labWith(application('web'));
  const files = [{ name: 'edit.yaml', text: application('web', { replicas: 2 }) }];
  const experiment = whatIfs.begin(lab.cluster, lab.options, { files, namespace: 'default' });
  if ('reason' in experiment) return expect.fail(experiment.reason);
  while (experiment.state.stage === 'running' || experiment.state.stage === 'checking')
    await experiment.steps.next().value;
  expect(experiment.pairs).toHaveLength(1);
  expect(experiment.state).toMatchObject({
    stage: 'confirming',
    comparison: { result: 'not-judged', tone: 'plain', headline: [{ text: 'Still healthy' }, { text: '(first run)' }] },
  });
});
