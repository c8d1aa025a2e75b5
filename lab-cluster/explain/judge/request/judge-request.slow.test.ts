// Tests the cause of each kind of failed request in one whole cluster, and what such a request does to the verdicts of
// objects.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { completeWalk } from '../../../cluster/observe/observe-request.ts';
import type { PacketWalk } from '../../../components/network/packet-walk-types.ts';
import type { RequestCause } from '../../../pictures/request/cause-types.ts';
import type { RequestPath } from '../../../pictures/request/request-types.ts';
import { sentenceText } from '../../../pictures/sequence/texts.ts';
import { GatewayLab } from '../../../testing/fixtures/gateway-lab.ts';

const DATA = path.join(import.meta.dirname, 'testdata');
const inPod = (pod: string, command: string): string => `kubectl exec ${pod} -- ${command}`;
const curl = (url: string, pod = 'client'): string => inPod(pod, `curl -s -m 3 ${url}`);
const visit = (host: string, page = '/'): string => `curl -s -m 3 -H 'Host: ${host}' 198.51.100.1${page}`;
const viaGateway = (page: string): string => curl(`door-proxy${page}`);

/** A command, and the number of the call, the station and the type of its failure. */
const CASES: readonly (readonly [string, string])[] = [
  [curl('web:8000'), ''],
  [visit('web.test'), ''],
  [curl('blog'), ''],
  [curl('wbe:8000'), '0 lookup no-such-name'],
  [curl('locked'), '0 lookup no-such-name'],
  [curl('cart'), '0 lookup other-namespace'],
  [curl('alias'), '0 lookup no-such-name'],
  [curl('web-0.headless'), '0 lookup no-such-name'],
  [curl('web:8000', 'host'), '0 lookup other-resolver'],
  [inPod('locked', 'curl -s web:8000'), '0 lookup dns-blocked'],
  ['curl -s -m 3 10.96.0.80:8000', '0 entry internal-address'],
  ['kubelab packet service/web', '0 entry internal-address'],
  ['kubelab packet service/pending', '0 entry no-load-balancer'],
  ['curl -s -m 3 10.0.1.1:81', '0 entry no-entrance'],
  ['curl -s -m 3 10.0.1.1:30080', '0 service local-policy'],
  [curl('web'), '0 service missing-service-port'],
  [curl('udp'), '0 service wrong-protocol'],
  [inPod('client', 'ping -c 1 -W 1 web'), '0 service ping-to-service'],
  [curl('typo'), '0 service selector-mismatch'],
  [curl('far'), '0 service selector-mismatch'],
  [curl('manual'), '0 service no-selector'],
  [curl('zero'), '0 service no-pods'],
  [curl('unready'), '0 service not-ready'],
  [curl('named'), '0 service missing-port-name'],
  [curl('safe'), '0 ingress policy-drop'],
  [curl('10.96.0.80:8000', 'locked'), '0 egress policy-drop'],
  [curl('walled'), '1 egress policy-drop'],
  [curl('target'), '0 port port-closed'],
  [curl('admin'), '0 port port-closed'],
  [curl('headless:8000'), '0 port port-closed'],
  [curl('asleep'), '0 port port-closed'],
  [curl('bound'), '0 port loopback-only'],
  [curl('alone'), '1 port localhost'],
  [curl('https://web:8000'), '0 server wrong-protocol'],
  [curl('postgres:5432'), '0 server wrong-protocol'],
  [curl('web:8000/none'), '0 server no-page'],
  [curl('hidden'), '0 server mount-hides-page'],
  [curl('teapot:5678'), '0 server unknown'],
  [curl('stranger'), '1 server login-refused'],
  [curl('nameless'), '1 server unknown-database'],
  [inPod('postgres', 'env PGPASSWORD=x psql -h postgres.default -U postgres -c "select 1"'), '0 server login-refused'],
  [
    inPod('postgres', 'env PGPASSWORD=hush-1 psql -h postgres.default -U postgres -d shop -c "select 1"'),
    '0 server unknown-database',
  ],
  [inPod('redis', 'redis-cli -h redis.default get a'), '0 server login-refused'],
  [inPod('redis', 'redis-cli -h redis.default -a x get a'), '0 server login-refused'],
  [inPod('redis', 'redis-cli -h redis.default -a hush-1 get a'), ''],
  [inPod('mongo', 'mongosh --host mongo.default -u ann -p x --eval "db.a.find()"'), '0 server login-refused'],
  [visit('wbe.test'), '0 route no-rule'],
  [visit('prefix.test'), '0 route no-rule'],
  [visit('class.test'), '0 route wrong-class'],
  [visit('absent.test'), '0 route missing-service'],
  [visit('port.test'), '0 route missing-service-port'],
  [visit('typo.test'), '0 route selector-mismatch'],
  [visit('office.test'), '0 route server-setting'],
  [visit('prefix.test', '/app'), '1 server path-not-rewritten'],
  [visit('target.test'), '1 port port-closed'],
  [visit('tls.test'), '1 server wrong-protocol'],
  [visit('denied.test'), '2 server login-refused'],
  [viaGateway('/'), '0 route no-rule'],
  [viaGateway('/beta'), '0 route no-rule'],
  [viaGateway('/gone'), '0 route missing-service'],
  [viaGateway('/zero'), '0 route no-pods'],
  [viaGateway('/far'), '0 route route-rejected'],
  [viaGateway('/app'), '1 server path-not-rewritten'],
  ['kubelab packet httproute/orphan', '0 route route-rejected'],
];

let lab: GatewayLab;
const walks: PacketWalk[] = [];

function failureOf(command: string): RequestPath['failure'] {
  walks.length = 0;
  const output = lab.run(`${command}; sleep 0.2`);
  const walk = walks.at(-1);
  const found = walk && completeWalk(lab.cluster, walk).flow?.path;
  expect.soft(found, `${command}: ${output}`).toBeDefined();
  return found?.failure;
}

function described({
  blames,
  label,
  detail,
  sentence,
  fields,
  advice,
  fix,
  alternative,
}: RequestCause): readonly string[] {
  const buttons = [fix, alternative, advice?.remedy].flatMap((button) => (button ? `[${button.label}]` : []));
  return [
    `✗ ${label}: ${detail} (${blames})`,
    sentenceText(sentence),
    ...(fields ?? []).map(
      ({ title, name, value, place }) => `${title}, ${name}: ${value}${place ? ` at ${place.path.join('.')}` : ''}`,
    ),
    ['→', advice?.text ?? '-', ...buttons].join(' '),
  ];
}

/** Whether the lenses and the list of problems show it as broken. */
function isRed(object: string): boolean {
  const isListed = lab.cluster.verdicts().problems.some((row) => row.object === object);
  expect(lab.cluster.why(object)?.verdict === 'broken', object).toBe(isListed);
  return isListed;
}

beforeAll(() => {
  lab = new GatewayLab();
  lab.cluster.onPacket((walk) => walks.push(walk));
  lab.applyText(readFileSync('walkthroughs/samples/ingress-nginx.yaml', 'utf8'));
  lab.install('crds.yaml', 'controller.yaml');
  expect(lab.run(readFileSync(path.join(DATA, 'shop.sh'), 'utf8'))).not.toMatch(/error/i);
});

test('each failed request has its cause at the tier where it arose, without passwords and values of Secrets', async () => {
  const blocks = CASES.map(([command, expected]) => {
    const failure = failureOf(command);
    expect.soft(failure ? `${failure.call} ${failure.station} ${failure.cause.type}` : '', command).toBe(expected);
    expect(JSON.stringify(failure ?? '')).not.toContain('hush');
    return [`$ ${command}`, ...(failure ? described(failure.cause) : [])].join('\n  ');
  });
  await expect(`${blocks.join('\n')}\n`).toMatchFileSnapshot(path.join(DATA, 'causes.txt'));
});

test('a wrong URL, or a policy that keeps out a test, makes nothing red', () => {
  const objects = [
    'pods/default/client',
    'pods/default/locked',
    'pods/default/safe',
    'services/default/safe',
    'pods/default/web',
    'services/default/web',
    'ingresses/default/web',
  ];
  for (const command of [
    curl('safe'),
    curl('wbe'),
    curl('cart'),
    curl('web'),
    curl('web:8000/none'),
    visit('wbe.test'),
    curl('web', 'locked'),
  ]) {
    lab.run(command);
    expect(objects.filter(isRed), command).toEqual([]);
  }
  expect(lab.cluster.why('services/default/safe')?.text).toContain('is closed to pod default/client');
});

test('an application whose own call is dropped is broken, and its database is not', () => {
  lab.run(curl('walled'));
  expect(['pods/default/walled', 'pods/default/mysql'].map(isRed)).toEqual([true, false]);
  lab.run(curl('mysql:3306', 'walled'));
  expect(isRed('pods/default/walled'), 'after a test by the user').toBe(true);
});

test('a refused login breaks the client from its first request until the repair', () => {
  lab.run(`kubectl create deployment news --image wordpress; kubectl expose deployment news --port 80
    kubectl create ingress news --rule 'news.test/*=news:80'
    kubectl set env deployment/news WORDPRESS_DB_USER=root WORDPRESS_DB_PASSWORD=wrong WORDPRESS_DB_NAME=later; sleep 60`);
  const objects = ['deployments/default/news', 'services/default/news', 'pods/default/mysql'];
  const after = (command: string): readonly boolean[] => (lab.run(command), objects.map(isRed));
  expect(after(curl('news'))).toEqual([true, true, false]);
  expect(lab.cluster.why('deployments/default/news')?.text).toBe(
    'Deployment news cannot use its database: MySQL refused the login: wrong password for root.',
  );
  expect(lab.cluster.why('ingresses/default/news')?.text).toContain(
    'Ingress news leads to an error: Service news cannot use its database',
  );
  expect(after('kubectl set env deployment/news WORDPRESS_DB_PASSWORD=hush-1; sleep 60')).toEqual([
    false,
    false,
    false,
  ]);
  expect(after(curl('news'))).toEqual([true, true, false]);
  expect(after(`${inPod('mysql', 'mysql -phush-1 -e "create database later"')}; ${curl('news')}`)).toEqual([
    false,
    false,
    false,
  ]);
});

test('a good answer through an Ingress opens at the pod that gave it', () => {
  lab.run(visit('web.test'));
  const places = walks.slice(-1).map((walk) => completeWalk(lab.cluster, walk).flow?.steps.at(-1)?.place);
  expect(places).toEqual([{ call: 1, station: 'answer' }]);
});

test('a pod that refuses a request while it shuts down says so', () => {
  const server = 'httpd -f & trap "kill $!" TERM; wait; sleep 99';
  lab.run(`kubectl run leaving --image busybox --port 80 --expose -- sh -c '${server}'; sleep 20
    kubectl patch service leaving -p '{"spec":{"publishNotReadyAddresses":true}}'; kubectl delete pod leaving --wait=false; sleep 2`);
  expect(sentenceText(failureOf(curl('leaving'))?.cause.sentence ?? [])).toBe(
    'Pod leaving is shutting down, but still got this request.',
  );
});

test('a request for a pod on a machine that is off blames that machine, and not the rules', () => {
  const small = new GatewayLab();
  small.run(`kubectl run web --image nginx --port 80 --expose --overrides '{"spec":{"nodeName":"node-1"}}'
    kubectl run client --image nginx --overrides '{"spec":{"nodeName":"node-2"}}'; sleep 30; kubelab machine node-1 off`);
  for (const address of ['service web -o jsonpath={.spec.clusterIP}', 'pod web -o jsonpath={.status.podIP}']) {
    small.run(curl(`$(kubectl get ${address})`));
    expect(small.run('kubelab flow'), address).toContain('The request was for a pod on node-1, which is switched off.');
  }
});

test('a readiness probe is not blamed in its initial delay after a restart', () => {
  const small = new GatewayLab();
  small.applyText(
    '{apiVersion: v1, kind: Pod, metadata: {name: slow}, spec: {containers: [{name: web, image: nginx, readinessProbe: {httpGet: {port: 80}, initialDelaySeconds: 30}}]}}',
  );
  small.run(`sleep 200; ${inPod('slow', 'sh -c "kill 1"')}; sleep 15`);
  expect(small.cluster.why('pods/default/slow')).toMatchObject({
    verdict: 'waiting',
    because: expect.stringMatching(/has restarted, and its first readiness probe is due in 1\d s/),
  });
  expect(JSON.parse(small.run('kubelab flow --format json')).steps.at(-1).failed).toBeFalsy();
});
