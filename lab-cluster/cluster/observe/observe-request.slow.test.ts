// Tests that the path of a request claims no more than is known, hides Secrets, and blames nothing for a user's own
// test.
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import type { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import { requestFile } from '../../pictures/request/request-file.ts';
import { apply, workload } from '../../testing/fixtures/flow-scenarios.ts';
import { nginx, playRequests, policy, service, startScenario } from '../../testing/fixtures/request-scenarios.ts';
import type { Cluster } from '../cluster-types.ts';
import { flowOf } from './observe-flow.ts';
import { failedWalk } from './observe-request.ts';

const WITH_SECRET = 'envFrom: [{secretRef: {name: keys}}]';
const TO_INGRESS = [
  ['door.test', 'app/$SHORT'],
  ['door.test', '$LONG'],
  ['$SHORT', ''],
].map(([host, path]) => `curl -H "Host: ${host}" ingress-nginx-controller.ingress-nginx/${path}`);

let cluster: Cluster;
let shell: ScriptRunner;

function flowAfter(command: string): Flow {
  shell.run(`${command}; sleep 0.2`);
  return flowOf(cluster, cluster.actions(1).find(({ kind }) => kind === 'packet')?.root ?? 0);
}

const inBox = (command: string): string => `kubectl exec deploy/box -- sh -c '${command}'`;
const verdictOn = (object: string): string | undefined => cluster.why(object)?.verdict;

beforeAll(() => {
  const objects = apply(
    ...['own', 'box', 'safe', 'fenced'].map((name) => service(name, 'port: 80')),
    service('echo', 'port: 80, targetPort: 5678'),
    service('typo', 'port: 80, targetPort: 3000', 'type: NodePort', 'box'),
    ...['own', 'echo', 'typo'].flatMap((name) => [
      service(`to-${name}`, 'port: 80', 'type: NodePort'),
      nginx(`to-${name}`, 80, `proxy_pass http://${name};`),
    ]),
    workload('Deployment', 'own', 'image: example/own, ports: [{containerPort: 80}]'),
    workload('Deployment', 'echo', `image: hashicorp/http-echo, args: ['-text=$(SHORT) and $(LONG)'], ${WITH_SECRET}`),
    workload('Deployment', 'box', `image: nginx, ${WITH_SECRET}`),
    workload(
      'Deployment',
      'bare',
      'image: nginx, volumeMounts: [{name: v, mountPath: /usr/share/nginx/html}]',
      'replicas: 1',
      'volumes: [{name: v, emptyDir: {}}]',
    ),
    service('bare', 'port: 80', 'type: NodePort'),
    ...['safe', 'fenced'].flatMap((name) => [
      workload('Deployment', name, 'image: nginx'),
      policy(name, 'policyTypes: [Ingress]'),
    ]),
    policy('mute', 'policyTypes: [Egress]'),
  );
  const setup = `kubectl apply -f ingress-nginx.yaml; sleep 30
kubectl create ingress door --class=nginx --rule='door.test/app*=box:80'
kubectl create ingress rest --class=nginx --rule='rest.test/app=box:80' --default-backend=box:80
kubectl create secret generic keys --from-literal=URL=http://hush-3.example/a --from-literal=HOOK='http://box/hooks/hush-4?id=1' --from-literal=PAGE=http://to-typo/hush-5 --from-literal=SHORT=hush-1 --from-literal=LONG=hush-${'2'.repeat(200)}
${objects}kubectl run cache --image=redis --port=6379 --expose -- --requirepass other`;
  ({ cluster, shell } = startScenario({ setup }));
});

test('a closed port of an unknown image is only assumed', () => {
  const { path } = flowAfter(
    `kubectl expose deploy own --name=other-port --port=81; sleep 3; ${inBox('curl other-port:81')}`,
  );
  expect(path?.failure?.cause.label).toBe('81 assumed closed');
});

test.each([
  ['fenced', true],
  ['box', false],
])('a request to %s from its own node says whether it has bypassed a policy', (name, hasPolicy) => {
  const node = `$(kubectl get pods -l app=${name} -o jsonpath={.items[0].spec.nodeName})`;
  const { caveat = '' } = flowAfter(`kubelab packet service/${name} --from node/${node}`).steps.at(-1) ?? {};
  expect(caveat.includes('never blocks')).toBe(hasPolicy);
});

test('the answer of a proxy is assumed if that of its backend is', () => {
  expect(flowAfter('kubelab packet service/to-own').path?.calls.map(({ answer }) => answer.kind)).toEqual([
    'assumed',
    'assumed',
  ]);
});

test.each([
  'kubelab packet service/to-echo',
  ...[
    'curl box/$SHORT',
    'curl box/$LONG',
    'curl $SHORT',
    'curl $URL',
    'curl $PAGE',
    'curl $HOOK',
    'curl $HOOK/more',
    ...TO_INGRESS,
  ].map(inBox),
])('the flow of "%s" has no part of a Secret', (command) => {
  const text = JSON.stringify(flowAfter(command)) + shell.run('kubelab flow list').output;
  expect(text).toContain('***');
  expect(text.match(/.{0,60}hush/g)).toBeNull();
});

test.each(['kubectl exec cache -- redis-cli -h cache.default get a', inBox('curl https://box:80')])(
  'no order repeats "%s", because it would succeed',
  (command) => {
    expect(flowAfter(command).path).toMatchObject({ failure: { station: 'server' }, again: undefined });
  },
);

test('the request of a test pod is the user’s own', () => {
  const fromTestPod = (host: string) =>
    flowAfter(`kubectl run to-${host} -i --image=busybox --restart=Never -- wget -T2 -qO- ${host}`);
  expect(['sfae', 'safe'].map((host) => fromTestPod(host).path?.failure?.cause.blames)).toEqual(['request', 'policy']);
  expect(verdictOn('services/default/safe')).not.toBe('broken');
});

test('a Service that is closed to a program is broken only while its pod exists', () => {
  shell.run('kubectl run caller --image=busybox --restart=Never -- wget -T2 -qO- fenced; sleep 10');
  expect(verdictOn('services/default/fenced')).toBe('broken');
  shell.run('kubectl delete pod caller');
  expect(verdictOn('services/default/fenced')).not.toBe('broken');
});

test('a dropped nslookup breaks its pod only if the pod’s own program has sent it', () => {
  shell.run(`kubectl run waits --image=busybox --labels=app=mute -- sh -c 'until nslookup box; do sleep 2; done'
kubectl run idle --image=busybox --labels=app=mute -- sleep 9999; sleep 20; kubectl exec idle -- nslookup box`);
  expect(['waits', 'idle'].map((pod) => verdictOn(`pods/default/${pod}`) === 'broken')).toEqual([true, false]);
});

test('a good answer through the Service ends the doubt that a request to localhost has raised', () => {
  shell.run('kubectl exec deploy/bare -- curl localhost');
  expect(verdictOn('deployments/default/bare')).toBe('assumed');
  shell.run('kubectl exec deploy/bare -- touch /usr/share/nginx/html/index.html; kubelab packet service/bare');
  expect(verdictOn('deployments/default/bare')).toBe('works');
});

test('a failure of steady traffic has its present cause after a wrong repair', () => {
  shell.run(`kubelab traffic start service/typo --rate 1; sleep 2
kubectl patch service typo -p '{"spec":{"ports":[{"port":80,"targetPort":4000}]}}'; sleep 4; kubelab traffic stop`);
  expect(failedWalk(cluster, 'services/default/typo')?.flow?.path?.failure?.cause.label).toBe('4000 closed');
});

test('in a drill, kubelab packet tells and draws no later tier', () => {
  cluster.faults.hidesCauses = true;
  onTestFinished(() => void (cluster.faults.hidesCauses = false));
  const { exitCode, output } = shell.run('kubelab packet service/to-typo');
  expect([exitCode, output.includes('502'), output.includes('targetPort')]).toEqual([1, true, false]);
  expect(shell.run('kubelab packet service/to-typo --picture a.svg').output).toContain('have no --picture');
});

test('a batch counts only its own requests', () => {
  const counts = [10, 1, 10, 10].map(
    (count) => flowAfter(`kubelab packet service/to-echo --count ${count}`).path?.repeats?.count,
  );
  expect(counts).toEqual([10, undefined, 10, 10]);
});

test.each([
  ['kubelab packet service/to-own', 'kubectl label service own edited=yes'],
  [inBox('curl box'), inBox('touch /tmp/a')],
  ["curl -H 'Host: rest.test' 198.51.100.1", 'kubectl label ingress rest edited=yes'],
])('the count of "%s" begins again after "%s"', (send, change) => {
  shell.run(inBox('true'));
  const counts = [send, send, `kubectl get pods; ${send}`, `${change}; ${send}`, send].map(
    (line) => flowAfter(line).path?.repeats?.count,
  );
  expect(counts).toEqual([undefined, 2, 3, undefined, 2]);
});

test.each([inBox('curl box'), inBox('curl absent'), 'ssh node-1 curl 198.51.100.1'])(
  'the request of "%s" names its session',
  (command) => {
    shell.run(command);
    expect(cluster.actions(1).find(({ kind }) => kind === 'packet')?.session).toBe(cluster.newestEpisode);
  },
);

test('a default backend is not drawn as a rule', () => {
  const pictures = ['other', 'app'].map((page) => {
    const { path } = flowAfter(`kubelab packet http://rest.test/${page}`);
    return path && requestFile(path);
  });
  expect(pictures.map((svg) => svg?.includes('>default backend<'))).toEqual([true, false]);
});

test.each(['packet service/bare', 'flow'])('kubelab %s writes no SVG under the name of another format', (command) => {
  expect(shell.run(`kubelab ${command} --picture a.png`).output).toContain('only SVG: name the file "a.svg"');
  expect(shell.run('ls').output).not.toContain('a.png');
});

test('the gateway of a pod answers a ping, and a node that is down does not', () => {
  const ping = 'kubectl exec box -- ping -c1 10.0.1.2';
  const gateway = `kubectl exec box -- sh -c 'ping -c1 $(hostname -i | cut -d. -f1-3).1'`;
  const played = playRequests({
    setup: `kubectl run box --image=busybox --overrides='{"spec":{"nodeName":"node-1"}}' -- sleep 999`,
    requests: { up: ping, down: `kubelab fault apply switch-off node-2; ${ping}`, gateway },
  });
  const received = played.map(({ output }) => /(\d) packets received/.exec(output)?.[1]);
  expect(received).toEqual(['1', '0', '1']);
});

test('the long status of a simulated site stays whole', () => {
  expect(flowAfter(inBox('curl example.com/a')).path?.calls[0].answer.status).toBe(
    '404 Not Found in the simulated internet of kubelab',
  );
});
