// Tests which needs small applications have, and their stand-ins.
import path from 'node:path';
import { checkManifest } from '../../../api/check-manifest.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { INVENTED, STAND_IN } from '../../../api/shared/object/stand-in.ts';
import { printPath } from '../../../api/shared/schema/field-path.ts';
import { keyPairProblem } from '../../../base/x509/key-pair.ts';
import { readObjects } from '../../../clients/kubectl/read-objects.ts';
import { hasGoType } from '../../../clients/kubectl/resources.ts';
import { inventedValue } from './invented-values.ts';
import { doubtText, needText } from './need-text.ts';
import type { Need } from './need-types.ts';
import { needsOf } from './needs.ts';
import { roomFor } from './room.ts';
import { standInManifests, withStandIns } from './stand-ins.ts';
import {
  flowClaim as claim,
  flowIngress as ingress,
  flowManifest as manifest,
  mounting,
  flowService as service,
  flowWorkload as workload,
} from './testing.ts';
import { expect, test } from 'vitest';

const read = (texts: readonly string[]): readonly KubeObject[] =>
  readObjects(texts.join('\n---\n')).objects as KubeObject[];
const needsIn = (texts: readonly string[]): readonly Need[] =>
  needsOf({ manifests: read(texts), namespace: 'default' });
const web = (container: string, image = 'nginx:1.27'): string => workload('web', { container, image });
const placed = (pod: string): string => workload('web', { pod });
const allOf = (name: string): string => `envFrom: [{ secretRef: { name: ${name} } }]`;
const keyOf = (name: string, key: string): string =>
  `env: [{ name: DB_PORT, valueFrom: { secretKeyRef: { name: ${name}, key: ${key} } } }]`;
const calling = (url: string): string => web(`env: [{ name: DB_URL, value: "${url}" }]`);
const external = (spec: string): string =>
  manifest('external-secrets.io/v1 ExternalSecret', 'vault', `spec: { target: { name: logins }, ${spec} }`);
const gatewayKind = (kind: string, spec: string): string =>
  manifest(`gateway.networking.k8s.io/v1 ${kind}`, 'edge', `spec: { ${spec} }`);
const volume = (source: string): string =>
  manifest(
    'PersistentVolume',
    'disk',
    `spec: { storageClassName: manual, capacity: { storage: 2Gi }, accessModes: [ReadWriteOnce], ${source} }`,
  );
const affinity = (expressions: string): string =>
  placed(
    `affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions: [${expressions}] }] } } }`,
  );
const binding = (role: string): string =>
  manifest(
    'RoleBinding',
    'web',
    `roleRef: { apiGroup: rbac.authorization.k8s.io, ${role} }\nsubjects: [{ kind: ServiceAccount, name: other }]`,
  );
const templated = (mode: string): string =>
  workload('db', {
    kind: 'StatefulSet',
    spec: `volumeClaimTemplates: [{ metadata: { name: data }, spec: { accessModes: [${mode}], resources: { requests: { storage: 1Gi } } } }],`,
  });
const BOATS = manifest(
  'CustomResourceDefinition',
  'steamboats.acme.io',
  'spec: { group: acme.io, scope: Cluster, names: { kind: Steamboat, plural: steamboats }, versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }] }',
);
const SOPS = manifest(
  'Secret',
  'logins',
  'data: { TOKEN: "ENC[AES256_GCM,data:AAAA,type:str]" }\nsops: { version: 3.9.0 }',
);
const NGINX_CLASS = manifest('IngressClass', 'nginx', 'spec: { controller: k8s.io/ingress-nginx }');
const CONTROLLER = workload('proxy', { image: 'registry.k8s.io/ingress-nginx/controller:v1.12.0' });

test.each<[string, ...string[]]>([
  ['a whole application', workload('web'), service('web'), claim('files'), templated('ReadWriteOnce')],
  ['a mistyped Secret', web(allOf('logns')), manifest('Secret', 'logins')],
  ['an invalid Secret', web(allOf('logins')), manifest('Secret', 'logins', 'data: { a: "%" }')],
  [
    'a Secret that a Job generates',
    web(`${allOf('tls')}, args: [create, --secret-name=tls]`, 'jettech/kube-webhook-certgen:v1.2.0'),
  ],
  ['an optional Secret', web(allOf('logins, optional: true'))],
  ['a mistyped namespace', workload('web, namespace: shoop'), manifest('Namespace', 'shop')],
  [
    'an own or usual namespace',
    workload('web, namespace: shop'),
    manifest('Namespace', 'shop'),
    workload('dns, namespace: kube-system'),
  ],
  [
    'a mistyped class',
    claim('files', 'storageClassName: fasst'),
    manifest('StorageClass', 'fast', 'provisioner: ebs.csi.aws.com'),
  ],
  ['a mistyped kind', BOATS, manifest('acme.io/v1 Steambot', 'ada')],
  ['an own cluster-wide kind', BOATS, manifest('acme.io/v1 Steamboat', 'ada, namespace: sea')],
  ['a mistyped group', manifest('rbac.authorisation.k8s.io/v1 Role', 'web')],
  ['a label that no node can have', placed('nodeSelector: { kubernetes.io/os: Linux }')],
  [
    'usual nodes',
    placed('nodeSelector: { kubernetes.io/os: linux }, nodeName: node-2'),
    affinity('{ key: spot, operator: DoesNotExist }'),
  ],
  [
    'built-in names',
    placed('serviceAccountName: default, priorityClassName: system-node-critical'),
    binding('kind: ClusterRole, name: view'),
  ],
  ['the usual runtime', manifest('RuntimeClass', 'plain', 'handler: runc'), web('resources: { limits: { cpu: 1 } }')],
  ['the DNS of the cluster', calling('http://kube-dns.kube-system.svc:9153')],
  [
    'an own ingress controller',
    CONTROLLER,
    NGINX_CLASS,
    service('proxy'),
    ingress('web', 'proxy', 'ingressClassName: nginx'),
  ],
  [
    'classes that need no program',
    NGINX_CLASS,
    manifest('StorageClass', 'manual', 'provisioner: kubernetes.io/no-provisioner'),
  ],
])('finds no need in %s', (_, ...texts) => {
  expect(needsIn(texts)).toEqual([]);
});

const CASES: Readonly<Record<string, readonly string[]>> = {
  'a namespace': [workload('web, namespace: shop'), service('web, namespace: shop', 'web')],
  'a key': [web(keyOf('logins', 'number'))],
  'the password of a database': [web(allOf('logins'), 'postgres:16')],
  'a database that has its password': [
    web(`${allOf('logins')}, env: [{ name: POSTGRES_PASSWORD, value: a }]`, 'postgres:16'),
  ],
  'expanded variables': [
    web(
      'envFrom: [{ prefix: DB_, configMapRef: { name: settings } }], args: [$(DB_HOST), $DB_USER, $(OTHER), $(DB_SERVICE_HOST)]',
    ),
  ],
  'the files of nginx': [workload('web', mounting('configMap: { name: pages }', 'mountPath: /etc/nginx/conf.d/'))],
  'a subPath': [workload('web', mounting('configMap: { name: pages }', 'mountPath: /a, subPath: run.sh'))],
  items: [workload('web', mounting('secret: { secretName: pages, items: [{ key: a.json, path: b }] }'))],
  'a named file': [
    workload('web', {
      ...mounting('secret: { secretName: pages }'),
      container: `${mounting('').container}, args: [--in=/files/token]`,
    }),
  ],
  identities: [
    placed(
      'imagePullSecrets: [{ name: hub }], serviceAccountName: web, priorityClassName: high, runtimeClassName: safe',
    ),
    binding('kind: Role, name: view'),
  ],
  'an ExternalSecret': [
    web(allOf('logins, optional: true')),
    external('data: [{ secretKey: user }], secretStoreRef: { kind: ClusterSecretStore, name: bank }'),
  ],
  'an ExternalSecret with unknown keys': [
    web(keyOf('logins', 'port')),
    external('data: [{ secretKey: user }], dataFrom: [{}]'),
  ],
  'a mistyped ExternalSecret': [web(allOf('logns')), external('data: [{ secretKey: user }]')],
  'a key that a SealedSecret lacks': [
    web(keyOf('logins', 'port')),
    manifest('bitnami.com/v1alpha1 SealedSecret', 'logins', 'spec: { encryptedData: { user: x } }'),
  ],
  'a Certificate': [
    workload('web', mounting('secret: { secretName: tls }')),
    manifest('cert-manager.io/v1 Certificate', 'web', 'spec: { secretName: tls }'),
  ],
  SOPS: [SOPS],
  'a copy': [
    web(allOf('logins')),
    manifest('Secret', 'logins, namespace: kube-system, annotations: { reflector.acme.io/copy: all }'),
  ],
  'the Service of an operator': [calling('postgres://main-db-rw/shop'), manifest('acme.io/v1 Cluster', 'main-db')],
  'a Service that may be a wrong name': [web('env: [{ name: CACHE_HOST, value: redis }]'), service('web')],
  'an Ingress': [
    ingress(
      'web, annotations: { cert-manager.io/cluster-issuer: acme }',
      'grafana',
      'tls: [{ secretName: tls }]',
      'name: http',
    ),
  ],
  'the old class annotation': [
    service('web'),
    ingress(
      'web, annotations: { kubernetes.io/ingress.class: alb, nginx.ingress.kubernetes.io/server-snippet: a }',
      'web',
    ),
  ],
  'basic authentication': [
    CONTROLLER,
    service('proxy'),
    ingress(
      'web, annotations: { nginx.ingress.kubernetes.io/auth-type: basic, nginx.ingress.kubernetes.io/auth-secret: users }',
      'proxy',
      'ingressClassName: nginx',
    ),
  ],
  'foreign controllers': [
    service(
      'web',
      'web',
      'type: LoadBalancer, clusterIP: 172.20.0.9, loadBalancerClass: acme.io/lb, ports: [{ port: 80 }]',
    ),
    ingress('web', 'web', 'ingressClassName: edge'),
    manifest('IngressClass', 'edge', 'spec: { controller: acme.io/edge }'),
    gatewayKind('GatewayClass', 'controllerName: acme.io/edge'),
    manifest('RuntimeClass', 'gpu', 'handler: nvidia'),
    manifest('StorageClass', 'fast', 'provisioner: driver.longhorn.io'),
  ],
  'a GatewayClass': [
    gatewayKind(
      'Gateway',
      'gatewayClassName: envoy, addresses: [{ value: 10.1.1.1 }], infrastructure: { parametersRef: { name: tuning } }, listeners: [{ name: a, port: 80, protocol: HTTP }]',
    ),
  ],
  'a Gateway': [
    gatewayKind(
      'HTTPRoute',
      `parentRefs: [${['sectionName: a', '', 'sectionName: b', 'port: 443'].map((more) => `{ name: gate, namespace: net, ${more} }`).join()}]`,
    ),
  ],
  classes: [
    claim('a', 'storageClassName: gp3', 'ReadWriteMany'),
    claim('b', 'storageClassName: local-path'),
    claim('c', 'storageClassName: nfs'),
  ],
  'a claim': [workload('web', mounting('persistentVolumeClaim: { claimName: files }'))],
  volumes: [
    claim('a', 'volumeName: disk'),
    claim('b', '', 'ReadWriteMany'),
    claim('c', 'dataSourceRef: { apiGroup: acme.io, kind: Copy, name: x }'),
    templated('ReadWriteMany'),
  ],
  'an own volume': [claim('a', 'storageClassName: manual'), volume('csi: { driver: acme.io, volumeHandle: a }')],
  'volumes of pods': [
    'nfs: { server: nas, path: /media }',
    'csi: { driver: acme.io }',
    'hostPath: { path: /a }',
    'hostPath: { path: /var/log }',
    'hostPath: { path: /b, type: Directory }',
    'hostPath: { path: /c, type: Socket }',
  ].map((source, index) => workload(`web-${index}`, mounting(source))),
  nodes: [
    placed('nodeSelector: { disk: ssd, kubernetes.io/hostname: nas }, nodeName: nas, schedulerName: own'),
    workload('gpu', { container: 'resources: { limits: { acme.io/gpu: 1 } }' }),
  ],
  affinity: [affinity('{ key: spot, operator: Exists }, { key: kubernetes.io/arch, operator: In, values: [arm64] }')],
};

test('lists each need with its users, and a valid stand-in', async () => {
  const flat = (value: unknown): string => JSON.stringify(value).replaceAll('"', '');
  const lines = Object.entries(CASES).flatMap(([title, texts]) => {
    const needs = needsIn(texts);
    const made = [...standInManifests(needs), ...read(texts).map(withStandIns(needs, 'default'))].filter(hasGoType);
    expect(
      made
        .flatMap((each) => checkManifest(JSON.parse(JSON.stringify(each))))
        .filter(({ severity }) => severity === 'error'),
      title,
    ).toEqual([]);
    const linesOf = (need: Need): readonly string[] => [
      [needText(need), need.namespace, doubtText(need)].filter(Boolean).join(' | '),
      ...need.neededBy.map(
        ({ object, path: at, edits }) => `  for ${object.kind} ${printPath(at)}${edits ? ` ${flat(edits)}` : ''}`,
      ),
      `  ${flat(need.kind === 'CustomResourceDefinition' ? { ...need.standIn, manifests: need.standIn.manifests?.length } : need.standIn)}`,
    ];
    return [`# ${title}`, ...needs.flatMap(linesOf), ''];
  });
  await expect(lines.join('\n')).toMatchFileSnapshot(path.join(import.meta.dirname, 'testdata', 'needs.txt'));
});

test('a left-out chart explains a Service that the files lack', () => {
  const manifests = read([calling('http://search:9200'), service('web')]);
  expect(needsOf({ manifests, namespace: 'default', leftOut: [{ name: 'search', type: 'dependency' }] })).toMatchObject(
    [{ name: 'search', doubt: undefined }],
  );
});

test('a left-out chart may have a Secret whose name only has more or fewer words than another', () => {
  const manifests = read([web(allOf('shop-postgresql')), manifest('Secret', 'shop')]);
  const count = (type: string): number =>
    needsOf({ manifests, namespace: 'default', leftOut: [{ name: 'postgresql', type }] }).length;
  expect([count('dependency'), count('value')]).toEqual([1, 0]);
});

test('a Namespace whose name is a placeholder stands for no other', () => {
  expect(needsIn([manifest('Namespace', '<name>'), workload('web, namespace: shop')]).map(needText)).toEqual([
    'Namespace shop',
  ]);
});

test('marks a changed manifest, and leaves its namesake in another namespace alone', () => {
  const adapted = withStandIns(needsIn([SOPS]), 'default');
  const [secret, other] = read([SOPS, manifest('Secret', 'logins, namespace: shop')]);
  const text = 'kubelab assumes that the cluster has Secret logins, and simulates one with made-up values';
  expect(adapted(secret)).toMatchObject({
    stringData: { TOKEN: inventedValue('TOKEN') },
    metadata: { annotations: { [STAND_IN]: text, [INVENTED]: 'Secret logins' } },
  });
  expect(adapted(other)).toBe(other);
  expect(adapted(null)).toBe(null);
});

test('a stand-in for a certificate has the fitting key', () => {
  const data = standInManifests(needsIn(CASES['a Certificate'] ?? [])).find(({ kind }) => kind === 'Secret')?.[
    'stringData'
  ] as Record<string, string>;
  expect(keyPairProblem(data['tls.crt'] ?? '', data['tls.key'] ?? '')).toBeUndefined();
});

test('adds up the room of all pods', () => {
  const container = 'resources: { requests: { cpu: 250m }, limits: { memory: 1Gi } }';
  const scaler = manifest('HorizontalPodAutoscaler', 'api', 'spec: { minReplicas: 3, scaleTargetRef: { name: api } }');
  const objects = read([
    workload('web', { container, spec: 'replicas: 2,', pod: 'hostNetwork: true' }),
    workload('api', { container }),
    scaler,
  ]);
  expect(roomFor(objects, [])).toEqual({ pods: 5, nodes: 2, cpus: 1.25, memoryMi: 5120 });
  expect(roomFor([], [])).toEqual({ pods: 0, nodes: 1, cpus: 0, memoryMi: 0 });
  expect(roomFor([], needsIn(['a', 'b', 'c'].map((pool) => placed(`nodeSelector: { pool: ${pool} }`)))).nodes).toBe(3);
});
