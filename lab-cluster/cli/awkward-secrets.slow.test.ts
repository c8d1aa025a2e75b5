// Tests values of Secrets that look like anything else. A report must read the same whatever the value is: then it
// neither shows the value, nor has a gap where one of its own words happens to equal it.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { ScriptRunner } from '../features/computer/script-runner.ts';
import { flowManifest, flowService, flowWorkload } from '../manifests/project/needs/testing.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { enter, kubelab } from '../testing/fixtures/command-in-git.ts';
import { sliceOf } from '../testing/slice.ts';

/** No report has this word by chance. */
const RARE = 'quokka';
const WORDS = Object.entries({
  'one digit': '1',
  'three digits': '123',
  'a word of our own sentences': 'container',
  'the word secret': 'secret',
  'the name of a Service and a workload': 'web',
  'the name of an image': 'nginx',
  'a port': '80',
});
/** Each of these takes another way through a report. */
const FORMS = Object.entries({
  'several lines': 'first line\nsecond line',
  'characters that XML, JSON and URLs escape': '<a&b>"c\\%20/ü',
  base64: 'aHVudGVy',
});
const KEY = 'env: [{ name: KEY, valueFrom: { secretKeyRef: { name: login, key: key } } }]';
const PRINTS = 'command: [sh, -c, "echo rejected \\"$KEY\\" | head -n 1; exit 1"]';

function application(value: string, container = '', others = ''): string {
  return [
    flowManifest('Secret', 'login', `stringData: { key: ${JSON.stringify(value)} }`),
    flowWorkload('web', { container: `${KEY}, ${container}`, pod: 'volumes: [{ name: d, emptyDir: {} }]' }),
    flowService('web'),
    others,
  ].join('\n---\n');
}

/** Real durations and the ids of commits differ between runs. */
function withoutRunDetails(report: string): string {
  return report.replace(/"seconds": [\d.]+|time="[\d.]+"|\b[\d.]+ m?s\b|\b[\da-f]{7,}\b/g, '');
}

const COMMANDS = [
  ...['text', 'json', 'sarif', 'github'].flatMap((format) => [
    `try . --format ${format}`,
    `test . --only start --format ${format}`,
  ]),
  ...['text', 'json', 'sarif', 'github', 'markdown'].map((format) => `try . --from HEAD~1 --format ${format}`),
];

async function reportsOf(
  value: string,
  container: string,
  commands: readonly string[],
  others?: string,
): Promise<readonly string[]> {
  enter({ 'app.yaml': application(`old-${RARE}`, '', others) }).commit({
    'app.yaml': application(value, container, others),
  });
  const reports: string[] = [];
  for (const line of commands) reports.push(await kubelab(line));
  await kubelab('test . --only start --junit junit.xml');
  return [...reports, readFileSync('junit.xml', 'utf8')].map(withoutRunDetails);
}

async function answersOf(value: string, container: string, others?: string): Promise<string> {
  const shell = new ScriptRunner(bootedCluster({ workers: 1, addons: container.includes('curl') }), { canWait: true });
  shell.writeFile('good.yaml', application(`old-${RARE}`, '', others));
  shell.writeFile('broken.yaml', application(value, container, others));
  const inBothFormats = (command: string): string => `kubelab ${command}; kubelab ${command} --format json`;
  const tried = await shell.runWaiting(`kubectl apply -f good.yaml; sleep 10; ${inBothFormats('what-if broken.yaml')}`);
  const questions = ['', 'deploy/web', 'service/web', '$(kubectl get pods -l app=web -o name)'].map((each) =>
    inBothFormats(`why ${each}`),
  );
  const asked = shell.run(
    `kubectl delete deploy web; sleep 5; kubectl apply -f broken.yaml; sleep 100; ${questions.join('; ')}`,
  );
  expect(tried.stderr).toBe('');
  return tried.output + asked.output;
}

describe('a log line with a value', () => {
  let expected: Promise<readonly string[]> | undefined;
  let expectedAnswers: Promise<string> | undefined;

  test.each([...sliceOf('values in reports', WORDS, 7), ...FORMS])(
    'reads the same in each format of try, try --from and test: %s',
    async (_, value) => {
      const usual = await (expected ??= reportsOf(RARE, PRINTS, COMMANDS));
      for (const report of usual) expect(report.replaceAll(/\s+/g, ' ')).toMatch(/exit code 1.*rejected `?\*{3}/);
      expect(await reportsOf(value, PRINTS, COMMANDS)).toEqual(usual);
    },
  );

  test.each([...sliceOf('values in answers', WORDS, 7), ...FORMS])(
    'reads the same in why and what-if: %s',
    async (_, value) => {
      const usual = await (expectedAnswers ??= answersOf(RARE, PRINTS));
      expect(usual).toContain('ended with exit code 1. The last thing it printed was “rejected ***”');
      expect(await answersOf(value, PRINTS)).toBe(usual);
    },
  );
});

const SERVER = [flowWorkload('pages'), flowService('pages')].join('\n---\n');
const calling = (url: string): string => `command: [sh, -c, "while true; do curl -sS -m 2 ${url}; sleep 5; done"]`;

/** Each has the container's fields, what the answer must still say, and the value. */
const WAYS: readonly (readonly [name: string, container: string, kept: string, value: string])[] = [
  ['a termination message', 'command: [sh, -c, "echo no $KEY >/dev/termination-log; exit 3"]', 'no ***', RARE],
  ['a log line in base64', 'command: [sh, -c, "echo $KEY | base64; exit 3"]', 'exit code 3', RARE],
  ['the name of a program', 'command: ["$(KEY)"]', 'has no program ***', RARE],
  [
    'a file that is missing',
    'command: [sh, -c, "cat /d/$KEY"], volumeMounts: [{ name: d, mountPath: /d }]',
    'has no ***',
    RARE,
  ],
  [
    'a read-only folder',
    'command: [sh, -c, "mkdir -p /$KEY/x"], securityContext: { readOnlyRootFilesystem: true }',
    'readOnlyRoot',
    RARE,
  ],
  ['subPathExpr', 'volumeMounts: [{ name: d, mountPath: /x, subPathExpr: "$(KEY)" }]', 'absolute path', '/qz'],
  ['a readiness probe', 'readinessProbe: { exec: { command: [sh, -c, "ls $KEY"] } }', 'No such file', RARE],
  ['a liveness probe', 'livenessProbe: { exec: { command: [sh, -c, "ls $KEY"] } }', 'No such file', RARE],
  ['a hook', 'lifecycle: { postStart: { exec: { command: [sh, -c, "ls $KEY"] } } }', 'postStart', RARE],
  ['a limit of the simulation', 'command: [sh, -c, "ls --$KEY"]', '***', RARE],
  ['an unknown host', calling('http://$(KEY)/'), 'no Service has the name ***', RARE],
  ['the namespace in a host', calling('http://pages.$(KEY).svc/'), 'namespace default', RARE],
  ['a port that a Service lacks', calling('http://pages:$KEY/'), 'cannot reach', '4719'],
  ['a closed port of the pod itself', calling('http://localhost:$KEY/'), 'listens on no port', '4719'],
  ['a missing page', calling('http://pages/$KEY'), 'web', RARE],
  ['a port outside the cluster', calling('http://example.com:$KEY/'), 'web', '4719'],
];

test.each(WAYS)('no report shows an ordinary value in %s', async (_, container, kept, value) => {
  const answers = await answersOf(value, container, SERVER);
  const reports = await reportsOf(
    value,
    container,
    ['try . --format json', 'try . --from HEAD~1 --format json'],
    SERVER,
  );
  expect(answers.replaceAll(/\s+/g, ' ')).toContain(kept);
  for (const text of [answers, ...reports])
    expect(text.match(new RegExp(`.*(?:(?<!\\w)${value}(?!\\w)|${btoa(value)}).*`, 'g'))).toBeNull();
});

test.each([
  `data: { key: "${RARE}!" }`,
  `data: { key: ${RARE} }`,
  `data:\n  key: ${RARE}\n   other: x`,
  `stringData: { key: [${RARE}] }`,
  `stringData: ${RARE}`,
  `stringData:\n  key:${RARE}`,
  `stringData:\n  key: *${RARE}`,
  `stringData:\n  key: @${RARE}`,
  `stringData:\n  key: !${RARE} x`,
  `stringData:\n  key: ${RARE}: x`,
  `stringData:\n  key: "${RARE}`,
  `stringData:\n  key: {${RARE}}`,
  `stringData:\n  key: ${RARE}\n  key: ${RARE}`,
  `stringData:\n\tkey: ${RARE}`,
  `stringData:\nkey: ${RARE}`,
  `stringdata:\n  key: ${RARE}`,
  'stringData: { key: 471 }',
  'data: { key: 471 }',
  `type: kubernetes.io/dockerconfigjson\nstringData: { .dockerconfigjson: ${RARE} }`,
  `type: kubernetes.io/tls\nstringData: { tls.key: ${RARE} }`,
])('no report quotes an ordinary value of the invalid Secret %j', async (fields) => {
  const manifest = flowManifest('Secret', 'login', fields);
  enter({ 'app.yaml': flowManifest('Secret', 'login') }).commit({ 'app.yaml': manifest });
  const checks = ['text', 'json', 'sarif', 'github'].map((format) => `check . --format ${format}`);
  const shell = new ScriptRunner(bootedCluster({ workers: 1 }), { files: { 'app.yaml': manifest }, canWait: true });
  const reports = [(await shell.runWaiting('kubectl create secret generic login; kubelab what-if app.yaml')).output];
  for (const line of [
    ...checks,
    'try . --format json',
    'try . --from HEAD~1 --format json',
    'test . --only start --format json',
  ])
    reports.push(await kubelab(line));
  expect(reports.join('\n').match(new RegExp(`.*(?:${RARE}|\\b471\\b).*`, 'g'))).toBeNull();
});

function database(user: string): string {
  const fromSecret = (key: string): string => `valueFrom: { secretKeyRef: { name: login, key: ${key} } }`;
  const variables = `{ name: PGHOST, ${fromSecret('host')} }, { name: PGUSER, ${user || fromSecret('user')} }, { name: PGPASSWORD, ${fromSecret('password')} }`;
  return [
    flowManifest(
      'Secret',
      'login',
      `stringData: { host: postgres, port: "5432", user: ${RARE}, password: postgres, debug: "1" }`,
    ),
    flowWorkload('postgres', { image: 'postgres:17', container: 'env: [{ name: POSTGRES_PASSWORD, value: other }]' }),
    flowService('postgres', 'postgres', 'ports: [{ port: 5432 }]'),
    flowWorkload('shop', { image: 'example.com/shop:1', container: `env: [${variables}]` }),
  ].join('\n---\n');
}

test.each([
  ['a Secret', 'no user “***”', ''],
  ['a plain variable', 'wrong password for postgres', 'value: postgres'],
])('a refused login names the objects, and with a user from %s says: %s', async (_, shown, user) => {
  enter({ 'app.yaml': database(user) });
  const report = (await kubelab('try .')).replaceAll(/\s+/g, ' ');
  expect(report).toContain('Deployment postgres');
  expect(report).toContain(shown);
  expect(report).not.toContain(RARE);
});

test('a report hides a value in the target of a redirect', async () => {
  const config = `echo 'server { listen 80; return 302 http://login.example.org/'$KEY'; }' >/etc/nginx/conf.d/default.conf`;
  const redirects = `command: [sh, -c, "${config}; exec nginx -g 'daemon off;'"]`;
  enter({ 'app.yaml': application(RARE) }).commit({ 'app.yaml': application(RARE, redirects) });
  expect(await kubelab('try . --from HEAD~1 --format json')).toContain(
    'now redirects to http://login.example.org/***,',
  );
});
