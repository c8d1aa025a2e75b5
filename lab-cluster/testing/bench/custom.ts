// Measures the CPU time of custom resources. Arguments: `objects built-in|custom COUNT`, or `definitions COUNT`. Prints
// one line of JSON.
import { type ApiRequest, type Cluster, objectText } from '../../index.ts';
import { bootedCluster } from '../fixtures/boot.ts';
import { DEFINITIONS, definitionManifest } from '../fixtures/definitions.ts';
import { cpuSeconds } from './measure.ts';

const LIMIT_US = 3_600_000_000;
/** Requests that are under way at the same time. */
const CLIENTS = 20;
/** Every twentieth definition has about a megabyte. */
const LARGE_EVERY = 20;

const text = { type: 'string' };
const texts = { type: 'object', additionalProperties: text };
const fields = (properties: object, required: readonly string[] = []): object => ({
  type: 'object',
  properties,
  required,
});
const listOf = (key: string, items: object): object => ({
  type: 'array',
  items,
  'x-kubernetes-list-type': 'map',
  'x-kubernetes-list-map-keys': [key],
});
const defaulted = (value: string): object => ({ type: 'string', default: value });
const port = fields({ containerPort: { type: 'integer', minimum: 1, maximum: 65_535 }, protocol: defaulted('TCP') }, [
  'containerPort',
]);
const container = fields(
  {
    name: { type: 'string', maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$' },
    image: text,
    imagePullPolicy: { ...defaulted('IfNotPresent'), enum: ['Always', 'IfNotPresent', 'Never'] },
    terminationMessagePath: defaulted('/dev/termination-log'),
    terminationMessagePolicy: defaulted('File'),
    ports: listOf('containerPort', port),
    env: listOf('name', fields({ name: text, value: text }, ['name'])),
    resources: fields({ requests: texts }),
  },
  ['name'],
);
const podSpec = fields({
  containers: listOf('name', container),
  restartPolicy: defaulted('Always'),
  dnsPolicy: defaulted('ClusterFirst'),
  schedulerName: defaulted('default-scheduler'),
  terminationGracePeriodSeconds: { type: 'integer', default: 30 },
  securityContext: { type: 'object', default: {} },
});
/** The shape of a PodTemplate, with the same defaults. No controller acts on that kind. */
const SCHEMA = fields({ template: fields({ metadata: fields({ labels: texts }), spec: podSpec }) });

function templateOf(value: string): object {
  const env = ['A', 'B', 'C'].map((name) => ({ name, value }));
  const web = {
    name: 'web',
    image: 'nginx:1.29',
    ports: [{ containerPort: 80 }],
    env,
    resources: { requests: { cpu: '100m' } },
  };
  return { metadata: { labels: { app: 'web' } }, spec: { containers: [web] } };
}

/**
 * Sends the requests, encodes their answers as the HTTPS server does, and returns the CPU time until the cluster is
 * idle.
 */
function timeOf(cluster: Cluster, count: number, requestOf: (index: number) => ApiRequest): number {
  const start = cpuSeconds();
  for (let index = 1; index <= count; index++) {
    cluster.apply({ type: 'api', request: requestOf(index) }, (output) => {
      if (output.type !== 'api') return;
      const answer = objectText(output.response.body ?? {});
      if (output.response.code >= 300) throw new Error(answer);
    });
    if (index % CLIENTS === 0 || index === count) cluster.runToIdle(LIMIT_US);
  }
  return cpuSeconds() - start;
}

function measureObjects(isCustom: boolean, count: number): object {
  const cluster = bootedCluster();
  timeOf(cluster, 1, () => ({
    method: 'POST',
    path: DEFINITIONS,
    body: definitionManifest('Boat', { schema: SCHEMA }),
  }));
  const type = isCustom ? { apiVersion: 'harbor.example/v1', kind: 'Boat' } : { apiVersion: 'v1', kind: 'PodTemplate' };
  const path = isCustom
    ? '/apis/harbor.example/v1/namespaces/default/boats'
    : '/api/v1/namespaces/default/podtemplates';
  const bodyOf = (index: number, value: string): string =>
    JSON.stringify({ ...type, metadata: { name: `web-${index}` }, template: templateOf(value) });
  const patch = (index: number, contentType: string, body: string): ApiRequest => ({
    ...{ method: 'PATCH', path: `${path}/web-${index}`, query: { fieldManager: 'bench' }, body },
    headers: { 'content-type': contentType },
  });
  return {
    create: timeOf(cluster, count, (index) => ({ method: 'POST', path, body: bodyOf(index, 'first') })),
    get: timeOf(cluster, count * 3, (index) => ({ method: 'GET', path: `${path}/web-${(index % count) + 1}` })),
    list: timeOf(cluster, 10, () => ({ method: 'GET', path })),
    apply: timeOf(cluster, count, (index) => patch(index, 'application/apply-patch+yaml', bodyOf(index, 'first'))),
    patch: timeOf(cluster, count, (index) =>
      patch(index, 'application/merge-patch+json', JSON.stringify({ template: templateOf('next') })),
    ),
    delete: timeOf(cluster, count, (index) => ({ method: 'DELETE', path: `${path}/web-${index}` })),
  };
}

function definitionOf(index: number): ApiRequest {
  const described = { ...podSpec, description: 'A field of this resource. '.repeat(100) };
  const copies = Array.from({ length: index % LARGE_EVERY === 0 ? 280 : 3 }, (_, at) => [`field${at}`, described]);
  const manifest = definitionManifest(`Kind${index}`, {
    group: `group${index % 25}.example`,
    schema: fields({ spec: fields(Object.fromEntries(copies)) }),
  });
  return { method: 'POST', path: DEFINITIONS, body: JSON.stringify(manifest) };
}

function measureDefinitions(count: number): object {
  const cluster = bootedCluster();
  const install = timeOf(cluster, count, definitionOf);
  const served = cluster.parts.store.catalog.customKinds.length;
  if (served !== count) throw new Error(`only ${served} of ${count} definitions are established`);
  const headers = { accept: 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList' };
  const discovery = timeOf(cluster, 100, () => ({ method: 'GET', path: '/apis', headers })) / 100;
  const resume = cluster.save();
  const before = cpuSeconds();
  bootedCluster(resume === undefined ? {} : { resume }).runToIdle(LIMIT_US);
  return { install, discovery, start: cpuSeconds() - before };
}

const [what, first = '', second = ''] = process.argv.slice(2);
console.log(
  JSON.stringify(
    what === 'objects' ? measureObjects(first === 'custom', Number(second)) : measureDefinitions(Number(first)),
  ),
);
