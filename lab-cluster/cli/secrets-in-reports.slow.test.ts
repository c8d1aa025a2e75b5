// Tests that no command's report prints the value of a Secret, on whichever way the value reaches an error, an event or
// a log.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { flowManifest, flowService, flowWorkload } from '../manifests/project/needs/testing.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { enter, kubelab } from '../testing/fixtures/command-in-git.ts';

/** Reports wrap their lines at spaces and hyphens, so the tests look for a part that has neither. */
const PRIVATE = 'orchard93';
const KEY = 'env: [{ name: KEY, valueFrom: { secretKeyRef: { name: tenant, key: key } } }]';
const SECRET = flowManifest('Secret', 'tenant', `stringData: { key: /plum-${PRIVATE} }`);

const application = (container = '', image = 'nginx:1.27'): string =>
  [
    SECRET,
    flowWorkload('web', { image, container: `${KEY}, ${container}`, pod: 'volumes: [{ name: d, emptyDir: {} }]' }),
    flowService('web'),
  ].join('\n---\n');

const MOUNT_ERROR = application('volumeMounts: [{ name: d, mountPath: /x, subPathExpr: "$(KEY)" }]');
const FAILURES = Object.entries({
  'a mount error': MOUNT_ERROR,
  'a start error': application('command: ["$(KEY)"]'),
  'a log line': application('command: [sh, -c, "cat $KEY; exit 1"]'),
  'a probe': application('readinessProbe: { exec: { command: [sh, -c, "ls $KEY"] } }'),
  'a hook': application('lifecycle: { postStart: { exec: { command: [sh, -c, "ls $KEY"] } } }'),
  'the option of a server': application('args: [--maxmemory, "$(KEY)", "--$(KEY)"]', 'redis:7'),
});

test.each(FAILURES)('why and what-if hide a value in %s', async (_, broken) => {
  const shell = new ScriptRunner(bootedCluster({ workers: 1 }), { canWait: true });
  shell.writeFile('good.yaml', application());
  shell.writeFile('broken.yaml', broken);
  const tried = await shell.runWaiting(
    'kubectl apply -f good.yaml; sleep 10; kubelab what-if broken.yaml; kubelab what-if broken.yaml --format json',
  );
  const questions = ['', 'deploy/web', 'service/web', '$(kubectl get pods -o name)'].flatMap((subject) =>
    ['text', 'json'].map((format) => `kubelab why ${subject} --format ${format}`),
  );
  const asked = shell.run(
    `kubectl delete deploy web; sleep 5; kubectl apply -f broken.yaml; sleep 200; ${questions.join('; ')}`,
  );
  expect(tried.stdout).toContain('"result"');
  expect(asked.output).toContain('web');
  expect(tried.output + asked.output).not.toContain(PRIVATE);
});

test.each(FAILURES)('try hides a value in %s', async (_, broken) => {
  enter({ 'app.yaml': broken });
  const report = await kubelab('try . --format json');
  expect(report).toContain('"causes"');
  expect(report).not.toContain(PRIVATE);
});

test.each([
  'try .',
  'try . --format sarif',
  'try . --format github',
  'try . --from HEAD~1',
  'try . --from HEAD~1 --format json',
  'try . --from HEAD~1 --format markdown',
  'test . --only start',
  'test . --only start --format json',
  'test . --only start --format sarif',
])('%s explains a mount error without the value', async (line) => {
  enter({ 'app.yaml': application() }).commit({ 'app.yaml': MOUNT_ERROR });
  const report = (await kubelab(line)).replaceAll(/\s+/g, ' ');
  expect(report).toContain('absolute path');
  expect(report).not.toContain(PRIVATE);
});

test.each([
  `data: { key: "plum-${PRIVATE}!" }`,
  `stringData: { key: [plum-${PRIVATE}] }`,
  `stringData: { key: ${'9'.repeat(9)} }`,
  `type: kubernetes.io/dockerconfigjson\nstringData: { .dockerconfigjson: ${PRIVATE} }`,
  `stringData: { key: "plum-${PRIVATE}" }\n---\n${flowWorkload('web', { container: `env: [{ name: PASSWORD, value: plum-${PRIVATE} }]` })}`,
])('check and try say what is wrong with a Secret without its value: %s', async (fields) => {
  enter({ 'app.yaml': flowManifest('Secret', 'tenant', fields) });
  for (const line of [
    'check .',
    'check . --format json',
    'check . --format sarif',
    'try .',
    'try . --format json',
    'test . --only start',
  ])
    expect(await kubelab(line), line).not.toMatch(new RegExp(`${PRIVATE}|9{9}`));
});

test('kubectl shows the value in the event, as it does on a real cluster', () => {
  const shell = new ScriptRunner(bootedCluster({ workers: 1 }));
  shell.writeFile('broken.yaml', MOUNT_ERROR);
  expect(shell.run('kubectl apply -f broken.yaml; sleep 20; kubectl get events').output).toContain(PRIVATE);
});
