// Tests that the path of a failed request blames what really differs, where something else is an easy guess.
import { beforeAll, describe, expect, test } from 'vitest';
import { latestAction } from '../../../cluster/observe/observe-actions.ts';
import { flowOf } from '../../../cluster/observe/observe-flow.ts';
import { reaches } from '../../../pictures/request/connections.ts';
import { requestFile } from '../../../pictures/request/request-file.ts';
import type { RequestPath } from '../../../pictures/request/request-types.ts';
import { auditPath } from '../../../pictures/request/testing.ts';
import { apply, workload } from '../../../testing/fixtures/flow-scenarios.ts';
import { nginx, policy, service, startScenario } from '../../../testing/fixtures/request-scenarios.ts';

let lab: ReturnType<typeof startScenario>;

function send(command: string): RequestPath & { readonly output: string } {
  lab.cluster.forgetEpisodes();
  const { output } = lab.shell.run(`${command}; echo "exit $?"; sleep 0.2`);
  const { path } = flowOf(lab.cluster, latestAction(lab.cluster.actions(5))?.root ?? 0);
  if (path === undefined) throw new Error(`no path: ${output}`);
  expect.soft(auditPath(path).faults).toEqual([]);
  return { ...path, output };
}

function sendWithPolicy(app: string, rules: string, command: string): ReturnType<typeof send> {
  lab.shell.run(`${apply(policy(app, rules))}sleep 2`);
  const path = send(command);
  lab.shell.run(`kubectl delete netpol ${app}; sleep 2`);
  return path;
}

const inBox = (command: string): string => `kubectl exec box -- ${command}`;
const ingress = (rules: string) => ['web', `ingress: [${rules}]`] as const;
const egress = (rules: string) => ['box', `policyTypes: [Egress], egress: [${rules}]`] as const;
const NGINX = 'nginx.ingress.kubernetes.io/';
const OLD_REWRITE = 'ingress.kubernetes.io/rewrite-target';
const DNS = 'ports: [{port: 53, protocol: UDP}]';

describe('in a cloud', () => {
  beforeAll(() => {
    const objects = apply(
      workload(
        'Deployment',
        'web',
        'image: nginx, ports: [{containerPort: 80, hostPort: 8088}]',
        'replicas: 1',
        'nodeName: node-2',
      ),
      service('web', 'port: 80, nodePort: 30080', 'type: LoadBalancer'),
      workload('StatefulSet', 'queue', 'image: nginx', 'serviceName: members'),
      service('members', 'port: 80', 'clusterIP: None', 'queue'),
      workload('StatefulSet', 'lone', 'image: nginx', 'serviceName: absent'),
      workload('Deployment', 'pair', 'image: tomcat}, {name: front, image: nginx', 'replicas: 1'),
      service('pair', 'name: java, port: 8080}, {name: front, port: 80'),
      service('ping', 'port: 80'),
      service('pong', 'port: 80'),
      nginx('ping', 80, 'proxy_pass http://pong;'),
      nginx('pong', 80, 'proxy_pass http://ping;'),
      workload('Deployment', 'crowd', 'image: nginx', 'replicas: 7'),
      service('crowd', 'port: 80', '', 'crwod'),
    );
    lab = startScenario({
      setup: `kubectl apply -f ingress-nginx.yaml\n${objects}
kubectl run box --image=busybox --labels=app=box -- sleep 99999
kubectl run host --image=busybox --overrides='{"spec":{"hostNetwork":true}}' -- sleep 99999
kubectl run own --image=ghcr.io/acme/own:1 --port=80 --expose --env=CACHE_ADDR=cache:6379
kubectl run curl --image=curlimages/curl --labels=app=curl --command -- sleep 99999
kubectl create service clusterip curl --tcp=80
kubectl set selector service curl run=curl
kubectl create secret generic users -n kube-public --from-literal=auth=ann:x
kubectl create ingress locked --rule 'locked.example/*=web:80' --annotation ${NGINX}auth-type=basic --annotation ${NGINX}auth-secret=users
kubectl create ingress cut --rule 'cut.example/shop*=own:80' --annotation ${NGINX}rewrite-target=/
kubectl create ingress whole --rule 'whole.example/shop*=own:80' --annotation ${OLD_REWRITE}=/
kubectl create ingress known --rule 'known.example/shop*=web:80' --annotation ${OLD_REWRITE}=/
kubectl create ingress lost --rule 'lost.example/shop*=web:80' --annotation '${NGINX}rewrite-target=/$1'
kubectl create ingress kept --rule 'kept.example/shop*=web:80' --annotation '${NGINX}rewrite-target=/$1'
kubectl get ingress kept -o yaml | sed 's|path: /shop|path: /shop/(.*)|; s|Prefix|ImplementationSpecific|' | kubectl replace -f -
kubectl create ingress door --rule '/*=web:81'`,
    });
  });

  test.each([
    [
      ...ingress('{from: [{namespaceSelector: {matchLabels: {name: default}}}]}'),
      'namespace default, with no label “name”',
      'label name',
    ],
    [...ingress('{from: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.244.0.0/16]}}]}'), 'the pod IP 10.244.', 'address'],
    [...ingress('{from: [{ipBlock: {cidr: 10.0.0.0/8}}], ports: [{port: 81}]}'), 'port 80', 'port'],
    [
      ...ingress(
        '{from: [{podSelector: {matchExpressions: [{key: app, operator: Exists}, {key: tier, operator: Exists}]}}]}',
      ),
      'no label “tier”',
      'tier',
    ],
    [...egress(`{to: [{ipBlock: {cidr: 10.96.0.0/16}}]}, {${DNS}}`), 'the pod IP 10.244.', 'address'],
    [...egress(`{to: [{podSelector: {}}], ${DNS}}`), 'namespace kube-system', 'namespace'],
    [...egress('{ports: [{port: 53}]}'), 'port 53/UDP', 'egress'],
  ])('the gate and the card name the same difference: %s, %s', (app, rules, found, field) => {
    const { calls, failure } = sendWithPolicy(app, rules, 'kubelab packet service/web --from pod/box');
    expect((calls[0].lookup?.gate ?? calls[0].ingress ?? calls[0].egress)?.found).toContain(found);
    expect(failure?.cause.fields?.[0].name).toBe(field);
  });

  test('a good last request does not hide the failed ones before it', () => {
    // Only at the pod's own node does the policy see the client's address.
    for (const page of [1, 2, 3, 4, 5]) {
      const command = `kubelab packet service/web --count 10 --path '/?${page}'`;
      const path = sendWithPolicy(...ingress('{from: [{ipBlock: {cidr: 203.0.113.0/24}}]}'), command);
      expect(path.output).toMatch(/\d of the last 10 requests.*set externalTrafficPolicy to Local.*exit 1/s);
      expect(path.calls[0].ingress?.found).toContain('the node IP');
      for (const node of Object.keys(path.calls[0].entry?.nodeTallies ?? {}))
        expect(requestFile(path)).toContain(`>${node}<`);
    }
  });

  test.each([
    [inBox('wget -qO- queue-0.queue'), 'the pod is queue-0.members, after its Service'],
    [inBox('wget -qO- queue-0.default.svc.cluster.local'), 'the pod is queue-0.members, after its Service'],
    [inBox('wget -qO- lone-0.absent'), 'lone-0 needs a headless Service absent'],
    [inBox('wget -qO- queue-0.shop.example'), 'not a Service, and not on the simulated internet'],
    [inBox('wget -qO- web/men%C3%BC'), 'no file /usr/share/nginx/html/menü'],
    [
      'kubectl exec host -- wget -qO- membres',
      'hostNetwork bypasses the cluster’s DNS; also, the Service is members, not membres',
    ],
    ['kubelab packet ingress/known', `the pod gets /shop; the controller ignores ${OLD_REWRITE}`],
    ['curl 10.0.1.1:8088', 'web has its hostPort 8088 on node-2'],
    ['curl 10.0.1.2', 'web has hostPort 8088, not 80'],
    ['curl localhost:30080', 'nothing forwards port 30080 of your computer'],
  ])('%s: %s', (command, detail) => {
    expect(send(command).failure?.cause.detail).toBe(detail);
  });

  test('a name that was tried without search domains has all that it lacks marked', () => {
    expect(requestFile(send(inBox('wget -qO- web.')))).toContain('>.default.svc.cluster.local<');
  });

  test('a pod that bypasses CoreDNS is offered no other name', () => {
    expect(send('kubectl exec host -- nslookup web').calls[0].lookup).toMatchObject({ asked: 'web', meant: undefined });
  });

  test('the time limit of curl ends a lookup that a policy drops', () => {
    const { output, failure } = sendWithPolicy(
      'curl',
      'policyTypes: [Egress]',
      'kubectl exec curl -- curl -sS --connect-timeout 2 web',
    );
    expect(output).toMatch(/Resolving timed out after 2000 milliseconds.*exit 28/s);
    expect(failure?.cause.type).toBe('dns-blocked');
  });

  test('a Secret in another namespace does not make its annotation invalid', () => {
    const { failure } = send('kubelab packet ingress/locked');
    expect(failure?.cause).toMatchObject({
      label: 'no usable auth Secret',
      fields: [{ name: 'auth-secret', value: 'default/users' }, { value: 'kube-public/users' }],
    });
  });

  test('an assumed answer shows the path that the pod got, and doubts only one with its prefix', () => {
    const whole = send('kubelab packet ingress/whole');
    expect(whole.calls[0].route?.forwarded).toEqual({ path: '/shop', isRewritten: false, ignoredRewrite: OLD_REWRITE });
    expect(whole.output).toContain('whole path /shop');
    const cut = send('kubelab packet ingress/cut');
    expect(cut.calls[0].route?.forwarded).toEqual({ path: '/', isRewritten: true });
    expect(cut.output).not.toContain('whole path');
  });

  test('a known image without its real pages gives an assumed answer, unlike the server beside it', () => {
    const { calls, output } = send('kubelab packet service/pair --port 8080 --from pod/box');
    expect(calls[0]).toMatchObject({ answer: { kind: 'assumed' }, port: { isAssumed: false } });
    expect(output).toContain('the simulated tomcat answers every path');
    expect(send(inBox('wget -qO- pair')).calls[0].answer.kind).toBe('answered');
    expect(send(inBox('nc -z pair 8080')).calls[0].answer.kind).not.toBe('assumed');
  });

  test('a good status does not hide that a rewrite lacks its capture group', () => {
    expect(send('kubelab packet ingress/lost --path /shop/cart').output).toContain(
      'to /, because the rule has no capture group for $1',
    );
    const kept = send('kubelab packet ingress/kept --path /shop/index.html');
    expect(kept.calls[0].route?.forwarded).toEqual({ path: '/index.html', isRewritten: true });
  });

  test('the type of a Service is not blamed for its name outside the cluster', () => {
    expect(send('nslookup members.default.svc.cluster.local').failure?.cause).toMatchObject({
      type: 'internal-address',
      fields: undefined,
    });
  });

  test('a selector that misses a single pod names that pod', () => {
    expect(send('kubelab packet service/curl --from pod/box').output).toContain('but pod curl has app=curl');
  });

  test('a client outside has no labels for a selector', () => {
    const { calls } = sendWithPolicy(...ingress('{from: [{podSelector: {}}]}'), 'curl -m1 10.0.1.2:30080');
    expect(calls[0].ingress?.found).toBe('no pod labels, only the outside IP 203.0.113.7');
  });

  test('a Service that a request never reached is not said to be silent', () => {
    expect(requestFile(send('curl -m1 $(kubectl get service web -o jsonpath={.spec.clusterIP})'))).not.toContain(
      '>web: no answer<',
    );
  });

  test('a loop of proxies shows one round', () => {
    const { calls, failure } = send(inBox('wget -qO- ping'));
    expect(calls.map(({ name }) => name)).toEqual(['ping', 'pong', 'ping']);
    expect(failure).toMatchObject({
      call: 2,
      cause: { type: 'proxy-loop', detail: 'pong sends it back to Service ping' },
    });
  });

  test('a wrong port in a rule does not make a ready pod look skipped', () => {
    const { calls, output } = send('kubelab packet ingress/door');
    expect(calls[0].route?.pods).toBeUndefined();
    expect(output).toContain('but did not call Service web');
  });

  test('all pods that a selector misses are counted', () => {
    expect(send(inBox('wget -qO- crowd')).calls[0].pods.filter(({ workload: name }) => name === 'crowd')).toHaveLength(
      7,
    );
  });

  test('an assumed answer says so at once, and names the calls that would fail', () => {
    const { output } = send('kubelab packet service/own --from pod/box');
    expect(output.split('\n')[0]).toContain('only assumed');
    expect(output).toContain('cannot reach cache');
  });
});

describe('on a local cluster', () => {
  const setup = apply(
    workload('Deployment', 'web', 'image: nginx'),
    service('web', 'port: 3000, targetPort: 80', 'type: LoadBalancer'),
  );
  const local = { name: 'local', runtime: 'containerd', workers: [] } as const;

  test('minikube without its tunnel says that the address is pending', () => {
    lab = startScenario({ setup, options: { local: { ...local, tool: 'minikube', controlPlanes: [{}] } } });
    const path = send('curl localhost:3000');
    expect(path.failure?.cause.advice?.text).toContain('minikube tunnel');
    expect(path.calls[0].answer.kind).toBe('refused');
    expect(requestFile(path)).not.toContain('>web: refused<');
    expect(send('kubelab packet service/web').output).toContain('The load balancer has no address yet');
  });

  test('a port that kind maps to a closed one leads from localhost to the node', () => {
    const controlPlanes = [{ ports: [{ hostPort: 8080, containerPort: 3000 }] }];
    lab = startScenario({ setup, options: { local: { ...local, tool: 'kind', controlPlanes } } });
    const path = send('curl localhost:8080');
    expect(path.client.text).toBe('localhost:8080');
    expect(reaches(path, { ...path.calls[0], number: 0 }, 'port')).toBe(true);
  });
});
