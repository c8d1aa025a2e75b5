// Tests which things each kind of field can name, and where the offers say that they are. `‸` marks the cursor.
import { expect, test } from 'vitest';
import { completionsAt } from './completion.ts';
import { definitionsAt } from './definition.ts';
import { helpAt } from './hover.ts';
import { deployment, manifest, marked, pod, surroundings } from './testing.ts';

const around = {
  ...surroundings({
    workspace: `${deployment('api', 'app: api')}---\n${manifest('Role', 'reader')}`,
    cluster: [
      manifest('ClusterRole', 'wide'),
      manifest('ServiceAccount', 'far', '  namespace: other'),
      manifest('Namespace', 'other', '  labels: { team: a }'),
      manifest('Node', 'node-1', '  labels: { disk: ssd, size: "2" }'),
      manifest('PersistentVolume', 'disk', '  labels: { speed: high }'),
      manifest('Service', 'web', 'spec:\n  ports: [{ name: http, port: 81 }]'),
      manifest('Pod', 'lone', '  namespace: other\n  labels: { app: lone }'),
      manifest('Pod', 'owned', '  labels: { hash: x }\n  ownerReferences: [{ kind: ReplicaSet }]'),
    ].join('---\n'),
  }),
  images: () => ['own:1'],
  knownImages: () => [{ name: 'busybox', tags: [] }],
};

const offers = (text: string): readonly string[] =>
  completionsAt(...marked(text), around).offers.map(({ name, detail }) => `${name} (${detail})`);
const binding = (fields: string): string => manifest('RoleBinding', 'a', fields, 'rbac.authorization.k8s.io/v1');
const policy = (fields: string): string => manifest('NetworkPolicy', 'a', `spec:\n  ${fields}`, 'networking.k8s.io/v1');
const peer = (fields: string): string => policy(`ingress: [{ from: [{ ${fields} }] }]`);
const PORTS = '      ports: [{ name: http, containerPort: 80 }]\n';
const OWN = '(in this manifest)';
const API = '(Deployment, in other.yaml)';
const BUILT_IN_ROLES = ['view ()', 'edit ()', 'admin ()', 'cluster-admin ()'];

test.each([
  [
    binding('roleRef: { name: ‸ }'),
    ['reader (Role, in other.yaml)', 'wide (ClusterRole, in the cluster)', ...BUILT_IN_ROLES],
  ],
  [binding('roleRef: { kind: ClusterRole, name: ‸ }'), ['wide (ClusterRole, in the cluster)', ...BUILT_IN_ROLES]],
  [binding('subjects: [{ name: ‸ }]'), []],
  [binding('subjects: [{ namespace: other, name: ‸ }]'), ['far (ServiceAccount, in the cluster)']],
  [binding('subjects: [{ kind: User, namespace: other, name: ‸ }]'), []],
  [
    `${manifest('Node', 'mine')}---\n${pod('  nodeName: ‸')}`,
    ['mine (Node, in this file)', 'node-1 (Node, in the cluster)'],
  ],
  [pod('  nodeSelector: { disk: ‸ }'), ['ssd (Node node-1, in the cluster)']],
  [pod(`${PORTS}      livenessProbe: { httpGet: { port: ‸ } }`), [`80 ${OWN}`, `http ${OWN}`]],
  [pod(`${PORTS}      livenessProbe: { grpc: { port: ‸ } }`), [`80 ${OWN}`]],
  [pod('      env: [{ valueFrom: { resourceFieldRef: { containerName: ‸ } } }]'), [`a ${OWN}`]],
  [pod('    - image: ‸'), ['nginx (this file)', 'own:1 (image of the workspace)', 'busybox (known image)']],
  [
    pod('    - image: busybox:‸'),
    ['nginx (this file)', 'own:1 (image of the workspace)', 'busybox:latest (known image)'],
  ],
  [pod('      tty: ‸'), ['true ()', 'false ()']],
  [pod('  terminationGracePeriodSeconds: ‸'), ['30 (default)']],
  [pod('  restartPolicy: ‸'), ['Always (default)', 'OnFailure ()', 'Never ()']],
  [pod('      resources:\n        limits:\n          cpu: 1\n          ‸'), ['memory ()', 'ephemeral-storage ()']],
  [
    manifest('PersistentVolumeClaim', 'a', 'spec:\n  selector: { matchLabels: { ‸ } }'),
    ['speed: high (PersistentVolume disk, in the cluster)'],
  ],
  [manifest('PersistentVolumeClaim', 'a', 'spec:\n  resources: { requests: { ‸ } }'), ['storage ()']],
  [
    manifest(
      'Ingress',
      'a',
      'spec:\n  defaultBackend: { service: { name: web, port: { name: ‸ } } }',
      'networking.k8s.io/v1',
    ),
    ['http (Service web, in the cluster)'],
  ],
  [manifest('Service', 'a', 'spec:\n  selector: { app: none }\n  ports: [{ targetPort: ‸ }]'), []],
  [manifest('Service', 'a', 'spec:\n  selector:\n    ‸: x'), [`app ${API}`]],
  [manifest('Service', 'a', 'spec:\n  selector:\n    app: x\n    ‸'), []],
  [policy('podSelector: { matchExpressions: [{ key: ‸ }] }'), ['app (Deployment api, in other.yaml)']],
  [policy('podSelector: { matchExpressions: [{ key: app, values: [‸] }] }'), [`api ${API}`]],
  [policy('podSelector: { matchExpressions: [{ key: tier, values: [‸] }] }'), []],
  [peer('podSelector: { matchLabels: { app: ‸ } }'), [`api ${API}`]],
  [
    peer('namespaceSelector: {}, podSelector: { matchLabels: { app: ‸ } }'),
    [`api ${API}`, 'lone (Pod, in the cluster)'],
  ],
  [
    peer('namespaceSelector: { matchLabels: { ‸ } }'),
    ['team: a (Namespace other, in the cluster)', 'kubernetes.io/metadata.name ()'],
  ],
  [deployment('a', 'app: web', 'app: ‸'), [`web ${OWN}`]],
  [
    manifest(
      'ReplicationController',
      'a',
      'spec: { selector: { app: old }, template: { metadata: { labels: { app: ‸ } } } }',
    ),
    [`old ${OWN}`],
  ],
  [
    manifest(
      'StatefulSet',
      'a',
      'spec: { volumeClaimTemplates: [{ metadata: { name: data } }], template: { spec: { containers: [{ volumeMounts: [{ name: ‸ }] }] } } }',
      'apps/v1',
    ),
    [`data ${OWN}`],
  ],
  ['metadata: { name: a }\n‸', ['apiVersion (string, required)', 'kind (string, required)']],
  ['apiVersion: v1\n‸', ['kind (string, required)']],
  ['metadata:\n  ‸', []],
  [pod('      tty:‸'), []],
])('offers in case %#', (text, expected) => {
  expect(offers(text)).toEqual(expected);
});

test.each([
  [pod('  ‸'), 'volumes', '[]Volume', 'volumes:\n  - '],
  [pod('  ‸'), 'nodeSelector', 'map[string]string', 'nodeSelector:\n  '],
  [pod('  ‸'), 'dnsPolicy', 'string, default ClusterFirst', 'dnsPolicy: '],
  [pod('    - ‸'), 'name', 'string, required', 'name: '],
  [pod('    - ‸'), 'resources', 'ResourceRequirements', 'resources:\n    '],
  [pod('    - { ‸ }'), 'resources', 'ResourceRequirements', 'resources: '],
  [pod('  nodeSelector:\n    ‸'), 'size: 2', 'Node node-1, in the cluster', 'size: "2"'],
  [pod('      securityContext:\n        capabilities:\n          drop:\n            ‸'), 'ALL', '', '- ALL'],
  [manifest('Role', 'a', 'rules:\n- apiGroups: [‸]', 'rbac.authorization.k8s.io/v1'), '""', '', '""'],
])('describes and inserts an offer in case %#', (text, name, detail, insert) => {
  expect(completionsAt(...marked(text), around).offers.find((offer) => offer.name === name)).toMatchObject({
    detail,
    insert,
  });
});

test('puts the fields that the server writes last, and offers in a List only the kinds of the written version', () => {
  const names = offers(manifest('Pod', 'a', '  ‸')).map((offer) => offer.split(' ')[0] ?? '');
  expect(names.slice(0, -8).sort()).toEqual([
    'annotations',
    'finalizers',
    'generateName',
    'labels',
    'namespace',
    'ownerReferences',
  ]);
  expect(offers('apiVersion: v1\nkind: List\nitems:\n- apiVersion: batch/v1\n  kind: ‸').toSorted()).toEqual([
    'CronJob (batch/v1)',
    'Job (batch/v1)',
  ]);
});

test('a hover covers its key, also in a later document and in a List, and there is none on a value or an unknown field', () => {
  const [text, offset] = marked(
    `${pod('')}---\nkind: List\nitems:\n- { apiVersion: v1, kind: Pod, spec: { conta‸iners: [] } }\n`,
  );
  const start = text.lastIndexOf('containers');
  expect(helpAt(text, offset)).toMatchObject({
    start,
    end: start + 10,
    markdown: expect.stringMatching(/^`containers`: \[\]Container, required\n\n/),
  });
  expect([pod('      tty: tr‸ue'), pod('      z‸z: 1'), 'ki‸nd: Pod'].map((each) => helpAt(...marked(each)))).toEqual([
    null,
    null,
    null,
  ]);
});

test('a definition is found for a number, from a selector to its own template, and in the items of a List', () => {
  const startsOf = (source: string): readonly string[] => {
    const [text, offset] = marked(source);
    return definitionsAt(text, offset, around).map((found) =>
      found.in === 'file' ? (text.slice(found.start).split('\n')[0] ?? '') : found.ref.name,
    );
  };
  expect(startsOf(pod(`${PORTS}      livenessProbe: { tcpSocket: { port: 8‸0 } }`))).toEqual(['containerPort: 80 }]']);
  expect(
    startsOf(deployment('a', 'app: w‸eb', 'app: web # template').replace('  name: a\n', '  labels: { app: web }\n')),
  ).toEqual(['app: web # template']);
  expect(
    startsOf(
      'kind: List\nitems:\n- { kind: Node, metadata: { name: mine } }\n- { kind: Pod, spec: { nodeName: mi‸ne } }',
    ),
  ).toEqual(['name: mine } }']);
  expect([
    startsOf(pod('  nodeName: no‸de-1')),
    startsOf(pod('  nodeName: no‸ne')),
    startsOf(pod('  nodeName: [no‸de-1')),
  ]).toEqual([['node-1'], [], []]);
});

test.each(['‸', '# no‸te\n', `${pod('')}--‸-\n`])(
  'there is no hover or definition outside a document: %j',
  (source) => {
    const [text, offset] = marked(source);
    expect([helpAt(text, offset), definitionsAt(text, offset, around)]).toEqual([null, []]);
  },
);

test('finds the place below the first key of a list item, in a document that cannot be parsed', () => {
  const text = pod('    - resources:\n        limits: {}\n        ‸\n  volumes: [\n');
  expect(
    offers(text)
      .map((offer) => offer.split(' ')[0] ?? '')
      .sort(),
  ).toEqual(['claims', 'requests']);
});
