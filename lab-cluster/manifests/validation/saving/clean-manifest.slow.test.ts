// Tests that a saved manifest has nothing of its cluster, and creates the same object in a new one.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { asManifest } from '../../../api/as-manifest.ts';
import type { CustomResourceDefinition } from '../../../api/apiextensions/custom-resource-definition/types.ts';
import { catalogOf } from '../../../api/catalog.ts';
import { pathOf } from '../../../api/kind.ts';
import { kinds } from '../../../api/registry.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';
import { minimalObject } from '../../../testing/fixtures/minimal-objects.ts';
import { cleanManifestText } from './clean-manifest.ts';

const pod = `{ containers: [{ name: a, image: nginx:1.27, ports: [{ containerPort: 80 }], readinessProbe: { httpGet: { port: 80 } },
  volumeMounts: [{ name: tmp, mountPath: /tmp }] }], volumes: [{ name: tmp, emptyDir: {} }] }`;
const workload = (app: string): string =>
  `selector: { matchLabels: { app: ${app} } }, template: { metadata: { labels: { app: ${app} } }, spec: ${pod} }`;
const claim = '{ accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }';
const job =
  '{ template: { spec: { restartPolicy: Never, containers: [{ name: a, image: busybox:1.36, command: [date] }] } } }';
const schema =
  '{ type: object, properties: { spec: { type: object, properties: { seats: { type: integer, default: 2 }, sails: { type: integer } } } } }';

/** None of them has a default, so saving must give exactly these objects. */
const WRITTEN = [
  `apiextensions.k8s.io/v1 CustomResourceDefinition boats.example.com { spec: { group: example.com, scope: Namespaced,
    names: { plural: boats, kind: Boat }, versions: [{ name: v1, served: true, storage: true, schema: { openAPIV3Schema: ${schema} } }] } }`,
  'example.com/v1 Boat ark { spec: { sails: 1 } }',
  'v1 Namespace shop {}',
  `v1 Pod single { spec: ${pod} }`,
  'v1 Service outside { spec: { type: LoadBalancer, externalTrafficPolicy: Local, selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] } }',
  'v1 Service chosen { spec: { type: NodePort, clusterIP: 10.96.0.77, ports: [{ name: a, port: 80, nodePort: 30080 }, { name: b, port: 81 }] } }',
  'v1 Service headless { spec: { clusterIP: None, selector: { app: db } } }',
  'v1 Secret login { type: kubernetes.io/basic-auth, data: { password: eA== } }',
  'v1 ConfigMap words { data: { answer: "no", port: "80", empty: "", lines: "a\\nb\\n" }, binaryData: { raw: AP8= } }',
  `v1 PersistentVolumeClaim data { spec: ${claim} }`,
  'v1 Pod writer { spec: { containers: [{ name: a, image: nginx:1.27 }], volumes: [{ name: d, persistentVolumeClaim: { claimName: data } }] } }',
  `apps/v1 Deployment web { spec: { replicas: 2, strategy: { rollingUpdate: { maxSurge: 0 } }, ${workload('web')} } }`,
  `apps/v1 StatefulSet db { spec: { serviceName: headless, ${workload('db')}, volumeClaimTemplates: [{ metadata: { name: d }, spec: ${claim} }] } }`,
  `apps/v1 DaemonSet agent { spec: { ${workload('agent')} } }`,
  `batch/v1 Job once { spec: ${job} }`,
  `batch/v1 CronJob nightly { spec: { schedule: "0 0 * * *", jobTemplate: { spec: ${job} } } }`,
  'networking.k8s.io/v1 NetworkPolicy closed { spec: { podSelector: {}, policyTypes: [Ingress, Egress], egress: [{}] } }',
].map((line) => {
  const [, apiVersion, kind, name, fields = ''] = /^(\S+) (\S+) (\S+) (.*)$/s.exec(line) ?? [];
  const namespace = /^(?:Namespace|Custom)/.test(kind ?? '') ? {} : { namespace: 'default' };
  return { apiVersion, kind, metadata: { name, ...namespace }, ...(parse(fields) as object) } as KubeObject;
});
const definitions = WRITTEN.slice(0, 1) as CustomResourceDefinition[];
const catalog = catalogOf([], definitions);

/** Creates the objects in a new cluster, lets it work on them, and reads them. */
function stored(objects: readonly KubeObject[]): readonly KubeObject[] {
  const client = new ClusterClient(bootedCluster());
  const paths = objects.map((object) => {
    const kind = catalog.kindOf(object.apiVersion, object.kind) ?? expect.fail(object.kind);
    client.post(pathOf(kind, 'default'), object);
    client.run(0.2);
    return pathOf(kind, 'default', object.metadata.name);
  });
  client.run(20);
  return paths.map((path) => client.get(path));
}

const textOf = (object: KubeObject): string => cleanManifestText(object, definitions, BASE_RELEASE);

test('an object that has run is saved as it was written, with its keys in the usual order', () => {
  const texts = stored(WRITTEN).map(textOf);
  expect(texts.map((text) => parse(text) as unknown)).toEqual(WRITTEN);
  for (const text of texts) expect(text).toMatch(/^apiVersion: .*\nkind: .*\nmetadata:\n {2}name: /);
});

test('the manifest of each stored kind creates the same object in a new cluster', () => {
  // The cluster removes these by itself, or they belong to a machine.
  const isLasting = ({ kind }: { kind: string }): boolean =>
    !/^(?:Event|Node|CSINode|IPAddress|ResourceSlice|VolumeAttachment)$/.test(kind);
  const served = kinds.filter(
    (kind) => kind.computed !== true && kind.needs === undefined && kind.storedAs === undefined && isLasting(kind),
  );
  const first = stored(served.map(({ group, version, kind }) => minimalObject(group, version, kind) as KubeObject));
  const texts = first.map(textOf);
  const second = stored(texts.map((text) => parse(text) as KubeObject));
  expect(served.length).toBeGreaterThan(40);
  expect(second.map(asManifest)).toEqual(first.map(asManifest));
  expect(
    texts.filter((text) => /^ *(?:status|uid|resourceVersion|managedFields|creationTimestamp|generation):/m.test(text)),
  ).toEqual([]);
});
