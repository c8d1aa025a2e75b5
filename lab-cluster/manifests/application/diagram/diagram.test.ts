// Tests which cards and lines the objects of an application get.
import { expect, test } from 'vitest';
import type { Card, Diagram } from '../../../pictures/diagram-types.ts';
import { createApplication } from '../application.ts';
import { manifest, service, workload } from '../links/testing.ts';
import { applicationOf } from '../testing.ts';
import { diagramOf } from './diagram.ts';
import { previewOf, runningDiagramOf } from './testing.ts';

const short = (key: string): string => key.replace(/(\.[^/]*)?\/(default\/)?/, '/');
const drawn = (...manifests: readonly string[]): Diagram => previewOf(manifests.join('\n---\n'));
const linesOf = ({ lines }: Diagram): readonly string[] =>
  lines.map(({ from, role, to }) => `${short(from)} ${role} ${short(to)}`);
const cardsOf = ({ cards }: Diagram): readonly string[] =>
  cards.map(({ key, presence }) => `${short(key)} ${presence}`);
const cardOf = ({ cards }: Diagram, key: string): Card | undefined => cards.find((card) => short(card.key) === key);
const backend = 'backend: {service: {name: web, port: {number: 80}}}';
const ingress = (more = ''): string =>
  manifest(
    'Ingress',
    'shop',
    `spec: {ingressClassName: nginx, rules: [{host: shop.test, http: {paths: [{path: /, pathType: Prefix, ${backend}}]}}], ${more}}`,
  );

test('requests enter through the Ingress controller, which stands for its own Service', () => {
  const diagram = drawn(
    workload('ingress-nginx/controller', 'image: "registry.k8s.io/ingress-nginx/controller:v1.13.0"'),
    service('ingress-nginx/controller', '{port: 80}', 'type: LoadBalancer, selector: {app: controller}'),
    manifest('IngressClass', 'nginx', 'spec: {controller: k8s.io/ingress-nginx}'),
    ingress('tls: [{secretName: shop-tls}]'),
    manifest('Certificate', 'shop', 'spec: {secretName: shop-tls}'),
    service('web', '{port: 80, targetPort: 8080}'),
    workload('web', 'image: "example/web:1"'),
  );
  expect(linesOf(diagram)).toEqual([
    'deployments/ingress-nginx/controller routes ingresses/shop',
    'ingresses/shop needs certificates/shop',
    'ingresses/shop routes services/web',
    'outside enters deployments/ingress-nginx/controller',
    'services/web selects deployments/web',
  ]);
  expect(cardOf(diagram, 'deployments/ingress-nginx/controller')?.standsFor).toEqual([
    'services/ingress-nginx/controller',
  ]);
  expect(cardOf(diagram, 'ingresses/shop')?.facts).toEqual(['shop.test /']);
  const { look, assumed } = cardOf(diagram, 'deployments/web') ?? {};
  expect(cardOf(diagram, 'services/web')).toMatchObject({ facts: ['port 80 → 8080'], labels: ['app=web'], look });
  expect(assumed).toEqual([expect.stringContaining('does not know the image example/web:1')]);
});

test('a Gateway is in the way of its routes, and other Services say what they are', () => {
  const diagram = drawn(
    manifest('Gateway', 'edge', 'spec: {gatewayClassName: eg, listeners: [{name: http, port: 80, protocol: HTTP}]}'),
    manifest(
      'HTTPRoute',
      'shop',
      'spec: {parentRefs: [{name: edge}], rules: [{backendRefs: [{name: web, port: 80}]}]}',
    ),
    service('mail', '', 'type: ExternalName, externalName: mail.example.com'),
    service('legacy', '{port: 25}', 'clusterIP: None'),
  );
  expect(linesOf(diagram)).toEqual([
    'gateways/edge routes httproutes/shop',
    'httproutes/shop routes services/web',
    'outside enters gateways/edge',
  ]);
  expect(diagram.cards.map(({ key, presence, facts }) => [key, presence, ...facts].join(', '))).toEqual([
    'gateways.gateway.networking.k8s.io/default/edge, planned, HTTP 80',
    'httproutes.gateway.networking.k8s.io/default/shop, planned, /',
    'outside, exists',
    'services/default/legacy, planned, port 25, headless, no selector',
    'services/default/mail, planned, → mail.example.com',
    'services/default/web, elsewhere',
  ]);
});

test('only data that something uses gets a card, and a template gets a claim for each replica', () => {
  const claims =
    'volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}]';
  const sources =
    'envFrom: [{configMapRef: {name: used}}, {configMapRef: {name: extra, optional: true}}, {secretRef: {name: login}}]';
  const diagram = drawn(
    workload('db', `image: "example/db:1", ${sources}`, { kind: 'StatefulSet', spec: `replicas: 6, ${claims}` }),
    manifest('ConfigMap', 'used'),
    manifest('ConfigMap', 'spare'),
  );
  expect(cardsOf(diagram)).toEqual([
    'configmaps/used planned',
    ...[0, 1, 2, 3].map((index) => `persistentvolumeclaims/data-db-${index} planned`),
    'secrets/login elsewhere',
    'statefulsets/db planned',
  ]);
  expect([2, 3].map((index) => cardOf(diagram, `persistentvolumeclaims/data-db-${index}`)?.facts)).toEqual([
    ['10 Gi'],
    ['and 2 more'],
  ]);
});

test('autoscalers, budgets and the sum of all policies are tags', () => {
  const diagram = drawn(
    workload('db', 'image: nginx', { spec: 'replicas: 4' }),
    manifest(
      'HorizontalPodAutoscaler',
      'db',
      'spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: db}, minReplicas: 4, maxReplicas: 8}',
    ),
    manifest('PodDisruptionBudget', 'db', 'spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}'),
    manifest('NetworkPolicy', 'deny', 'spec: {podSelector: {}}'),
    manifest(
      'NetworkPolicy',
      'allow',
      'spec: {podSelector: {}, ingress: [{from: [{podSelector: {matchLabels: {app: web}}}]}]}',
    ),
  );
  expect(cardOf(diagram, 'deployments/db')?.tags.map(({ text }) => text)).toEqual([
    'HPA 4 to 8',
    'PDB min 1',
    'only from web',
  ]);
  expect(cardOf(diagram, 'deployments/db')?.workload).toMatchObject({ room: 5, podCount: 4, count: '4 replicas' });
});

const mounted = 'volumeMounts: [{name: config, mountPath: /config}]';

test.each([
  ['a variable makes a call', 'env: [{name: DB_HOST, value: db}]', true],
  ['a variable that names a Service makes a call', 'env: [{name: STORE_SERVICE, value: db}]', true],
  ['an option makes a call', 'args: [--store-host, db]', true],
  ['the variable that Kubernetes sets makes a call', 'args: ["--store=$(DB_SERVICE_HOST)"]', true],
  ['a key of a mounted file makes a call', mounted, true],
  ['the name of a database makes no call', 'env: [{name: POSTGRES_DB, value: db}]', false],
  ['a name for a certificate makes no call', 'args: ["--host=db,db.default.svc"]', false],
  ['a list of all peers that has the workload itself makes no call', 'envFrom: [{configMapRef: {name: peers}}]', false],
])('%s', (_, container, isCall) => {
  const diagram = drawn(
    workload('web', `image: "example/web:1", ${container}`, {
      pod: 'volumes: [{name: config, configMap: {name: files}}]',
    }),
    manifest('ConfigMap', 'files', 'data: {app.yaml: "store:\\n  host: db\\n"}'),
    manifest('ConfigMap', 'peers', 'data: {WEB_ADDR: "web:80", STORE_ADDR: "db:80", MAIL_ADDR: "mail.example.com:25"}'),
    service('web'),
    service('db'),
  );
  expect(linesOf(diagram).filter((line) => line.includes('calls'))).toEqual(
    isCall ? ['deployments/web calls services/db'] : [],
  );
});

test('a card names the peers to which it has no line', () => {
  const diagram = drawn(
    workload('web', 'image: "example/web:1", envFrom: [{configMapRef: {name: peers}}]'),
    manifest('ConfigMap', 'peers', 'data: {WEB_ADDR: "web:80", STORE_ADDR: "db:80", MAIL_ADDR: "mail:80"}'),
    ...['web', 'db', 'mail'].map((name) => service(name)),
  );
  expect(cardOf(diagram, 'deployments/web')?.assumed.at(-1)).toBe(
    'It may also call db and mail. The picture has no line for that, because many programs ignore such a setting.',
  );
});

test('a shared card has the calls and the problems of all its pods', () => {
  const settings =
    'env: [{name: DB_HOST, value: db}, {name: A, valueFrom: {configMapKeyRef: {name: settings, key: colr}}}]';
  const pods = Array.from({ length: 13 }, (_, index) =>
    manifest('Pod', `p${index}`, `spec: {containers: [{name: c, image: nginx, ${index === 7 ? settings : ''}}]}`),
  );
  const diagram = drawn(
    ...pods,
    service('db'),
    workload('db'),
    manifest('ConfigMap', 'settings', 'data: {color: red}'),
  );
  expect(linesOf(diagram)).toEqual(['pods/p0 calls services/db', 'services/db selects deployments/db']);
  expect(diagram.problems).toMatchObject([{ object: 'pods/default/p7', card: 'pods/default/p0' }]);
});

test('a Service that only a variable names is missing, but no problem', () => {
  const diagram = runningDiagramOf(workload('web', 'image: nginx, env: [{name: CHAT_ADDR, value: "chat:80"}]'));
  expect(cardsOf(diagram)).toEqual(['deployments/web exists', 'services/chat missing']);
  expect([diagram.lines, diagram.problems]).toMatchObject([[{ evidence: 'named', label: 'CHAT_ADDR=chat' }], []]);
});

test('a preview shows the stored objects that concern it, with their looks', () => {
  const yaml = [workload('db'), service('db'), workload('other')].join('\n---\n');
  const cluster = runningDiagramOf(yaml);
  const stored = applicationOf(yaml, { scope: 'cluster' }).around.objects.map((object, index) => ({
    ...object,
    metadata: { ...object.metadata, uid: `${index}` },
  }));
  const { objects } = applicationOf(workload('dash', 'image: nginx, env: [{name: DB_HOST, value: db}]')).around;
  const diagram = diagramOf(createApplication({ scope: 'files', objects: [...objects, ...stored] }), { cluster });
  expect(cardsOf(diagram)).toEqual(['deployments/dash planned', 'deployments/db exists', 'services/db exists']);
  expect(diagram.cards.slice(0, 2).map(({ look }) => look)).toEqual([
    { colour: 4, symbol: 'Da' },
    { colour: 1, symbol: 'D' },
  ]);
});

test('a custom object has a line to what it owns, and many bare pods share a card', () => {
  const owner = 'ownerReferences: [{apiVersion: example.com/v1, kind: Proxy, name: edge, uid: u1, controller: true}]';
  const pods = Array.from({ length: 13 }, (_, index) =>
    manifest('Pod', `p${index}`, 'spec: {containers: [{name: c, image: nginx}]}'),
  );
  const diagram = drawn(
    '{apiVersion: example.com/v1, kind: Proxy, metadata: {name: edge, namespace: default, uid: u1}}',
    manifest('Service', 'edge', 'spec: {ports: [{port: 80}]}', owner),
    ...pods,
  );
  expect(diagram.lines.map(({ key }) => key)).toEqual(['proxies.example.com/default/edge>services/default/edge']);
  expect(diagram.cards.filter(({ role }) => role === 'workload')).toMatchObject([
    { facts: ['and 12 more'], workload: { count: '13 pods' } },
  ]);
});

test('a port that an unknown image does not declare is a doubt on its card', () => {
  const image = 'image: "example/web:1", ports: [{containerPort: 3000}]';
  const probed = workload('api', `${image}, readinessProbe: {tcpSocket: {port: 3001}}`);
  const yaml = [probed, workload('web', image), service('web', '{port: 80, targetPort: 8080}')].join('\n---\n');
  expect(runningDiagramOf(yaml).cards.map(({ doubt }) => doubt)).toEqual([
    'the probe checks port 3001, but the container declares only port 3000',
    undefined,
    'it sends to port 8080, but its pods declare only port 3000',
  ]);
});

test('the namespace of an add-on is folded only beside an application', () => {
  const [addOn, system] = [workload('metallb-system/speaker'), workload('kube-system/coredns')];
  const folded = (...all: string[]): unknown =>
    runningDiagramOf(all.join('\n---\n')).namespaces.flatMap(({ name, isSystem }) => (isSystem ? [name] : []));
  expect(folded(addOn, system)).toEqual(['kube-system']);
  expect(folded(addOn, system, workload('web'))).toEqual(['kube-system', 'metallb-system']);
  const builtIn = ['kube-system', 'local-path-storage'];
  expect(folded(...builtIn.map((namespace) => workload(`${namespace}/known`, 'image: "nginx:1.27"')))).toEqual(builtIn);
  const driver = workload('kube-system/driver', 'image: "example/driver:1"');
  expect(folded(driver)).toEqual([]);
  expect(folded(driver, workload('web'))).toEqual(['kube-system']);
  expect(folded(workload('kube-system/known', 'image: "nginx:1.27"'))).toEqual(['kube-system']);
  expect(drawn(system).namespaces).toEqual([{ name: 'kube-system', isSystem: false }]);
});

test('a stored route with fields of the wrong type is drawn, and marked as not checked', () => {
  const spec = { hostnames: 7, rules: { a: 1 }, listeners: 'x' };
  const metadata = { name: 'odd', namespace: 'default', uid: 'u', resourceVersion: '1', creationTimestamp: '' };
  const objects = ['HTTPRoute', 'Gateway'].map((kind) => ({
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind,
    metadata,
    spec,
  }));
  const diagram = diagramOf(createApplication({ scope: 'cluster', objects }));
  expect(cardOf(diagram, 'httproutes/odd')).toMatchObject({
    facts: [],
    assumed: expect.arrayContaining([expect.stringContaining('has not checked all')]),
  });
});
