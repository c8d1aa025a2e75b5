// Tests that each field which cannot change is named, also if a stand-in replaces it or the old object does not come
// up.
import { expect, test } from 'vitest';
import { claim, jobSpec, manifest, sidesOf, triedChange } from '../testing.ts';

const of = (type: string, body: string): string => manifest(type, 'NAME', body);
const service = (spec: string): string => of('v1 Service', `spec: {ports: [{port: 80}], ${spec}}`);
const volume = (spec: string): string =>
  of('v1 PersistentVolume', `spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], ${spec}}`);
const disks = (rest: string): string => of('storage.k8s.io/v1 StorageClass', `provisioner: csi.example.com\n${rest}`);
const POD = 'containers: [{name: a, image: example.com/a:1}]';
const TEMPLATE = `template: {metadata: {labels: {app: NAME, b: c}}, spec: {${POD}}}`;
const set = (spec: string): string =>
  of('apps/v1 StatefulSet', `spec: {replicas: 0, selector: {matchLabels: {app: NAME}}, ${TEMPLATE}, ${spec}}`);
const claims = (mode: string, spec = ''): string =>
  set(
    `volumeClaimTemplates: [{metadata: {name: a}, spec: {accessModes: [${mode}], resources: {requests: {storage: 1Gi}}, ${spec}}}]`,
  );
const job = (pod: string): string => of('batch/v1 Job', jobSpec('command: ["true"]', pod));
const onNode = (name: string): string =>
  `nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [${name}]}]}]}}`;
const definition = (scope: string, version: string): string =>
  manifest(
    'apiextensions.k8s.io/v1 CustomResourceDefinition',
    'carts.NAME.example.com',
    `spec: {group: NAME.example.com, scope: ${scope}, names: {kind: Cart, plural: carts}, versions: [{name: ${version}, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}`,
  );

/** A part of the field's name, or nothing if the server accepts the change. */
const CASES: readonly (readonly [string, string])[] = [
  ['clusterIP', service('«|clusterIP: None»')],
  ['clusterIP', service('clusterIP: «10.43.0.20|10.43.0.21»')],
  ['clusterIP', service('«clusterIP: None|»')],
  ['clusterIP', service('«clusterIP: None|type: LoadBalancer»')],
  ['loadBalancerClass', service('type: LoadBalancer, «|loadBalancerClass: example.com/a»')],
  ['', service('«|ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv4, IPv6]»')],
  ['storageClassName', claim('NAME', 'storageClassName: «longhorn|nfs»')],
  ['storageClassName', claim('NAME', '«|storageClassName: longhorn»')],
  ['storageClassName', claim('NAME', '«storageClassName: longhorn|»')],
  ['volumeName', claim('NAME', 'volumeName: «a|b»')],
  ['volumeName', claim('NAME', '«|volumeName: c»')],
  [
    'dataSourceRef',
    claim('NAME', '«|dataSourceRef: {apiGroup: volsync.backube, kind: ReplicationDestination, name: a}»'),
  ],
  [
    'dataSourceRef',
    claim('NAME', '«dataSourceRef: {apiGroup: volsync.backube, kind: ReplicationDestination, name: a}|»'),
  ],
  ['accessModes', claim('NAME').replace('Once', '«Once|Many»')],
  ['storage', claim('NAME').replace('1Gi', '«2Gi|1Gi»')],
  ['storage', claim('NAME', 'storageClassName: ""').replace('1Gi', '«1Gi|2Gi»')],
  ['', claim('NAME').replace('1Gi', '«1Gi|2Gi»')],
  ['', claim('NAME', 'storageClassName: nfs').replace('1Gi', '«1Gi|2Gi»')],
  ['server', volume('nfs: {server: «a|b», path: /a}')],
  ['path', volume('hostPath: {path: /«a|b»}')],
  ['type', volume('hostPath: {path: /a, «|type: Directory»}')],
  ['shareName', volume('azureFile: {secretName: a, shareName: «a|b»}')],
  ['volumeHandle', volume('csi: {driver: a.example.com, volumeHandle: «a|b»}')],
  ['', volume('csi: {driver: a.example.com, volumeHandle: a, «|controllerExpandSecretRef: {name: a, namespace: a}»}')],
  ['nodeAffinity', volume(`local: {path: /a}, ${onNode('«a|b»')}`)],
  ['', volume('nfs: {server: a, path: /a, «|readOnly: false»}, «|mountOptions: [hard]»')],
  ['reclaimPolicy', disks('«|reclaimPolicy: Retain»')],
  ['volumeBindingMode', disks('«|volumeBindingMode: WaitForFirstConsumer»')],
  ['', disks('«|allowVolumeExpansion: true»')],
  ['serviceName', set('serviceName: «a|b»')],
  ['podManagementPolicy', set('«|podManagementPolicy: Parallel»')],
  ['accessModes', claims('ReadWrite«Once|Many»')],
  ['storageClassName', claims('ReadWriteMany', 'storageClassName: «a|b»')],
  [
    'selector',
    manifest('apps/v1 DaemonSet', 'NAME', `spec: {selector: {matchLabels: {app: NAME, «|b: c»}}, ${TEMPLATE}}`),
  ],
  ['server', job('volumes: [{name: a, nfs: {server: «a|b», path: /a}}]')],
  ['restartPolicy', job('').replace('Never', '«Never|OnFailure»')],
  ['server', of('v1 Pod', `spec: {${POD}, volumes: [{name: a, nfs: {server: «a|b», path: /a}}]}`)],
  ['type', of('v1 Secret', 'type: «Opaque|example.com/a»')],
  ['data', of('v1 ConfigMap', 'immutable: true\ndata: {a: «b|c»}')],
  ['roleRef', of('rbac.authorization.k8s.io/v1 RoleBinding', 'roleRef: {kind: ClusterRole, name: «view|edit»}')],
  ['value', of('scheduling.k8s.io/v1 PriorityClass', 'value: «1|2»')],
  ['controller', of('networking.k8s.io/v1 IngressClass', 'spec: {controller: example.com/«a|b»}')],
  ['controllerName', of('gateway.networking.k8s.io/v1 GatewayClass', 'spec: {controllerName: example.com/«a|b»}')],
  ['handler', of('node.k8s.io/v1 RuntimeClass', 'handler: «a|b»')],
  ['attachRequired', of('storage.k8s.io/v1 CSIDriver', 'spec: {attachRequired: «true|false»}')],
  ['scopes', of('v1 ResourceQuota', 'spec: {hard: {pods: "99"}, «|scopes: [BestEffort]»}')],
  ['addressType', of('discovery.k8s.io/v1 EndpointSlice', 'addressType: «IPv4|FQDN»\nendpoints: []')],
  ['', volume(`local: {path: /a}, «nodeAffinity: {required: {}}|${onNode('a')}»`)],
  ['scope', definition('«Namespaced|Cluster»', 'v1')],
  ['ersions', definition('Namespaced', '«v1|v2»')],
];

test('names each immutable field, and no other one', async () => {
  const [old, next] = sidesOf(CASES.map(([, text], index) => text.replaceAll('NAME', `n${index}x`)).join(''));
  const { effects } = await triedChange({ 'all.yaml': old }, { 'all.yaml': next });
  const harms = effects.filter(({ kind, reason }) => kind === 'rejected' || reason === 'immutable-field');
  const named = CASES.map(([field], index) => {
    const harm = harms.find(({ object }) => object?.name.includes(`n${index}x`));
    return `${index} ${field !== '' && harm?.fields.join().includes(field) ? field : (harm?.text ?? '')}`;
  });
  expect(named).toEqual(CASES.map(([field], index) => `${index} ${field}`));
});
