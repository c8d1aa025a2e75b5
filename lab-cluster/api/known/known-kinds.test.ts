// Tests the bundled schemas, and which of their findings are errors.
import { expect, test } from 'vitest';
import { catalogOf } from '../catalog.ts';
import { checkManifest } from '../check-manifest.ts';
import { describeField } from '../describe-field.ts';
import type { Kind } from '../kind.ts';
import { readYaml } from '../shared/yaml/yaml-reader.ts';
import { loadKnownKinds } from './load-known-kinds.ts';
import { isSureTypo } from './other-releases.ts';
import { definitionOfKind, projectOf } from './projects.ts';

const catalog = catalogOf([], loadKnownKinds()());
const CERTIFICATE = 'cert-manager.io/v1 Certificate';
const ISSUED = 'secretName: a, issuerRef: {name: b}';
const ROUTE = 'gateway.networking.k8s.io/v1 HTTPRoute';
const STORE = 'external-secrets.io/v1 SecretStore';
const WORKFLOW = 'argoproj.io/v1alpha1 Workflow';

function findings(type: string, spec: string, rest = 'metadata: {name: a}'): string {
  const [apiVersion, kind] = type.split(' ');
  const read = readYaml(`{apiVersion: ${apiVersion}, kind: ${kind}, spec: {${spec}}, ${rest}}\n`);
  return checkManifest(read.ok && read.value, () => catalog)
    .map(({ severity, field, suggestion = '' }) => `${severity} ${field} ${suggestion}`.trim())
    .join('; ');
}

test.each([
  [CERTIFICATE, `${ISSUED}, duration: 2160h, secretTemplate: {labels: {a: b}}`],
  [
    ROUTE,
    'hostnames: ["a.${DOMAIN}", "<path:a#b>"], rules: [{backendRefs: [{name: a, port: 80}], matches: [{path: {value: /a}}]}]',
  ],
  ['gateway.networking.k8s.io/v1 GatewayClass', 'controllerName: example.com/a, description: b'],
  [
    'monitoring.coreos.com/v1 PrometheusRule',
    'groups: [{name: a, rules: [{alert: b, expr: 1, for: 5m}, {record: c, expr: up}]}]',
  ],
  [
    'argoproj.io/v1alpha1 Application',
    'project: a, destination: {}, source: {repoURL: b, helm: {valuesObject: {c: [{d: 1}]}}}',
  ],
  [
    'argoproj.io/v1alpha1 Rollout',
    'template: {metadata: {name: a}, spec: {containers: [{name: a, resources: {limits: {cpu: 0.5}}}]}}',
  ],
  [
    WORKFLOW,
    'templates: [{steps: [[{name: a, withItems: [1, {b: c}], arguments: {parameters: [{name: d, value: 1}]}}]]}]',
  ],
  [WORKFLOW, 'templates: [{container: {image: a, imagePullPolicy: "{{b}}"}}, {script: {image: a, source: b}}]'],
  ['helm.toolkit.fluxcd.io/v2beta1 HelmRelease', 'interval: 5m, values: {a: {b: null}}'],
  [STORE, 'provider: {vault: {server: a, auth: {kubernetes: {role: b}}}}'],
  [
    'bitnami.com/v1alpha1 SealedSecret',
    'encryptedData: {a: b}, template: {data: null, metadata: {creationTimestamp: null}}',
  ],
  ['networking.istio.io/v1 VirtualService', 'http: [{match: [{uri: {prefix: /}}], route: [{destination: {host: a}}]}]'],
  ['traefik.containo.us/v1alpha1 IngressRoute', 'routes: [{match: a, kind: Rule, services: [{name: a, port: web}]}]'],
  ['keda.sh/v1alpha1 ScaledObject', 'scaleTargetRef: {name: a}, triggers: [{type: cpu, metadata: {value: "50"}}]'],
])('accepts %s with %s', (type, spec) => {
  expect(findings(type, spec)).toBe('');
});

test.each([
  ['cert-manager.io/v1 ClusterIssuer', 'selfSignd: {}', 'error spec.selfSignd selfSigned'],
  [CERTIFICATE, 'secret: a, issuerRef: {name: b}', 'error spec.secret secretName'],
  [CERTIFICATE, 'secretName: a, quantum: 1', 'warning spec.quantum; error spec.issuerRef'],
  [CERTIFICATE, `${ISSUED}, dnsName: a`, 'warning spec.dnsName dnsNames'],
  [CERTIFICATE, `${ISSUED}, dnsNames: [1]`, 'error spec.dnsNames[0]'],
  [CERTIFICATE, `${ISSUED}, isCA: "{{a}}"`, 'error spec.isCA'],
  [CERTIFICATE, `${ISSUED}, secretTemplate: {labels: {a: 1}}`, 'error spec.secretTemplate.labels.a'],
  [CERTIFICATE, `${ISSUED}, privateKey: {algorithm: rsa}`, 'error spec.privateKey.algorithm RSA'],
  [CERTIFICATE, `${ISSUED}, privateKey: {algorithm: Falcon}`, 'warning spec.privateKey.algorithm'],
  [STORE, 'provider: {quantum: {}}', 'warning spec.provider.quantum'],
  [STORE, 'provider: {}', 'error spec.provider'],
  [WORKFLOW, 'parallelism: many', 'error spec.parallelism'],
  [ROUTE, 'hostnames: [A_B]', 'error spec.hostnames[0]'],
  [ROUTE, `hostnames: [${'a, '.repeat(17)}]`, 'warning spec.hostnames'],
  [ROUTE, 'rules: [{backendRefs: [{name: a}]}]', 'error spec.rules[0].backendRefs[0]'],
  ['cert-manager.io/v1alpha2 Certificate', '', 'warning apiVersion cert-manager.io/v1'],
  ['cert-manager.io/v1alpha Certificate', '', 'error apiVersion cert-manager.io/v1'],
  ['cert-manager.io/v1 Certficate', '', 'error kind Certificate'],
  ['cert-manager.io/v1 Issuers', '', 'error kind Issuer'],
  ['argoproj.io/v1alpha1 Sensor', '', 'warning kind'],
])('reports %s with %s', (type, spec, expected) => {
  expect(findings(type, spec)).toBe(expected);
});

test('checks the fields beside spec strictly', () => {
  expect(findings(CERTIFICATE, ISSUED, 'metadata: {}, dnsNames: []')).toBe('error dnsNames; error metadata.name');
  expect(findings(CERTIFICATE, ISSUED, 'metadata: {name: a, finalizers: [a.example]}, status: {a: b}')).toBe('');
  expect(findings('install.istio.io/v1alpha1 IstioOperator', 'profile: demo', 'metadata: {}')).toBe('');
});

test.each([
  ['entry_points', 'entryPoints', true],
  ['sever', 'server', true],
  ['rutes', 'rules', false],
  ['sevre', 'server', false],
  ['servers', 'server', false],
  ['oauth3', 'oauth2', false],
])('%s is surely a typo of %s: %s', (written, known, expected) => {
  expect(isSureTypo(written, known)).toBe(expected);
});

test('describes fields, also those of embedded Kubernetes types', () => {
  const rollout = catalog.kindOf('argoproj.io/v1alpha1', 'Rollout') as Kind;
  expect(describeField(rollout, ['spec', 'replicas'])?.description).toBe('Number of desired pods.');
  expect(describeField(rollout, ['spec', 'template', 'spec', 'containers', 0, 'image'])?.description).toMatch(
    /^Container image name/,
  );
});

test('each bundled group has a project, and is unpacked once', () => {
  expect(catalog.customKinds.filter(({ group, kind }) => projectOf(group, kind) === undefined)).toEqual([]);
  expect(loadKnownKinds()('keda.sh')).toBe(loadKnownKinds()('keda.sh'));
});

test.each([
  ['gateway.networking.k8s.io', 'GatewayClass', 'gatewayclasses Cluster the Gateway API'],
  ['networking.istio.io', 'Gateway', 'gateways Namespaced Istio'],
  ['source.toolkit.fluxcd.io', 'GitRepository', 'gitrepositories Namespaced Flux'],
  ['argoproj.io', 'ClusterWorkflowTemplate', 'clusterworkflowtemplates Cluster Argo Workflows'],
  ['argoproj.io', 'Sensor', 'sensors Namespaced Argo'],
  ['a.example', 'Cluster', 'clusters Namespaced undefined'],
  ['a.example', 'Bundle', 'bundles Namespaced undefined'],
  ['a.example', 'Application', 'applications Namespaced undefined'],
])('makes a valid definition for %s %s', (group, kind, expected) => {
  const definition = definitionOfKind(group, kind, ['v1', 'v2']);
  expect(`${definition.spec.names.plural} ${definition.spec.scope} ${projectOf(group, kind)}`).toBe(expected);
  expect(definition.spec.versions.map(({ storage }) => storage)).toEqual([true, false]);
  expect(checkManifest(definition)).toEqual([]);
  expect(
    checkManifest({ apiVersion: `${group}/v2`, kind, metadata: { name: 'a' }, b: 1 }, () =>
      catalogOf([], [definition]),
    ),
  ).toEqual([]);
});
