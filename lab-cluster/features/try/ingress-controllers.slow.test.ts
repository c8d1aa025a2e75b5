// Tries applications with Ingresses: which controller stands in, and what Traefik makes of them.
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { loadDownloads } from '../../components/network/downloads/load-downloads.ts';
import { manifestOf } from '../../testing/fixtures/short-manifests.ts';
import { triedFiles } from './testing.ts';

const TRAEFIK = loadDownloads().ingressController('Traefik');
const ROUTER = 'traefik.ingress.kubernetes.io/router';
const CLASS = 'ingressClassName: traefik';
const UNCLASSED = 'ingressClassName: null';

const yamlOf = (lines: readonly string[]): string => lines.map((line) => stringify(manifestOf(line))).join('---\n');

/** The answers, and then the causes. */
async function tried(ingress: string, { controller = '', service = 'Service web' } = {}): Promise<readonly string[]> {
  const application = yamlOf(['Deployment web', service, `Ingress web ${ingress}`]);
  const { requests, causes } = await triedFiles({ 'app.yaml': [controller, application].filter(Boolean) });
  return [
    ...requests.map(({ url, answer }) => `${url} ${answer}`),
    ...causes.map(({ type, name }) => `${type} ${name}`),
  ];
}

const WORKS = 'http://shop.test/ 200 OK';
const NOT_FOUND = 'http://shop.test/ 404 Not Found';

test.each([
  ['no hint', UNCLASSED, [WORKS]],
  ['the old annotation', `${UNCLASSED}, annotations: {kubernetes.io/ingress.class: traefik}`, [WORKS]],
  [
    'only the entry point websecure',
    `${UNCLASSED}, annotations: {${ROUTER}.entrypoints: websecure}`,
    ['https://shop.test/ 200 OK'],
  ],
  ['an entry point that the chart lacks', `${CLASS}, annotations: {${ROUTER}.entrypoints: public}`, [WORKS]],
  [
    'a misspelt annotation',
    `${CLASS}, annotations: {${ROUTER}.entrypoint: web}`,
    [NOT_FOUND, 'mistake ingress-rule-ignored'],
  ],
  ['a missing Service', `${CLASS}, service: wbe`, [NOT_FOUND, 'mistake missing-service']],
  [
    'TLS at the entry point for plain HTTP',
    `${CLASS}, annotations: {${ROUTER}.entrypoints: web, ${ROUTER}.tls: "true"}`,
    ['https://shop.test/ 404 Not Found', 'warning ingress-rule-ignored'],
  ],
  [
    'a misspelt path matcher',
    `${CLASS}, pathType: ImplementationSpecific, annotations: {${ROUTER}.pathmatcher: PathRegex}`,
    [NOT_FOUND, 'mistake ingress-rule-ignored'],
  ],
  [
    'a plain path whose prefix only ingress-nginx would remove',
    `${CLASS}, path: /shop, annotations: {nginx//rewrite-target: /}`,
    ['http://shop.test/shop 404 Not Found', 'mistake ingress-annotation-of-nginx'],
  ],
  [
    'a rewrite of ingress-nginx',
    `${CLASS}, path: "/shop(/|$)(.*)", pathType: ImplementationSpecific, annotations: {nginx//rewrite-target: /$2}`,
    ['http://shop.test/shop/ 404 Not Found', 'mistake ingress-path-is-literal', 'warning ingress-annotation-of-nginx'],
  ],
])('the stand-in Traefik gets an Ingress with %s', async (_, ingress, expected) => {
  expect(await tried(ingress)).toEqual(expected);
});

test('fails a plain backend behind the Service port 443, because Traefik speaks HTTPS there', async () => {
  const service = 'Service web ports: [{port: 443, targetPort: 80}]';
  expect(await tried(`${CLASS}, port: 443`, { service })).toEqual([
    'http://shop.test/ 500 Internal Server Error',
    'mistake broken',
  ]);
});

test('does not blame the files for that port if they have not asked for Traefik', async () => {
  const service = 'Service web ports: [{port: 443, targetPort: 80}]';
  const expected = ['http://shop.test/ 500 Internal Server Error', 'limit outside-simulation'];
  expect(await tried(`${UNCLASSED}, port: 443`, { service })).toEqual(expected);
});

test('gives no tick to a rule whose request a longer rule takes', async () => {
  const other = yamlOf([
    'Service cart selector: {app: web}',
    `Ingress cart ${CLASS}, path: /a, pathType: Exact, service: cart`,
  ]);
  const found = await tried(CLASS, { controller: `${TRAEFIK}---\n${other}` });
  expect(found).toEqual(
    expect.arrayContaining(['http://shop.test/a 404 Not Found from Service web', 'warning ingress-rule-ignored']),
  );
});

test('does not warn about two classes that share a host only because they have the same stand-in', async () => {
  const other = yamlOf([
    'Service cart selector: {app: web}',
    'Ingress cart ingressClassName: nginx-internal, service: cart',
  ]);
  expect(await tried('ingressClassName: nginx', { controller: other })).not.toContain('warning ingress-rule-ignored');
});

const REFUSED = 'http://shop.test/ refused';
const WITHOUT_SLICES = TRAEFIK.replace('endpointslices,', 'endpoints,');
const CONFIGURATION = `{apiVersion: v1, kind: ConfigMap, metadata: {name: options, namespace: traefik},
  data: {traefik.yml: "{entryPoints: {web: {address: ':8000'}}, providers: {kubernetesIngress: {}}}"}}`;
const WITH_ABSENT_FILE = TRAEFIK.replace(
  /args:\n(?: +- --.*\n)+/,
  'volumeMounts: [{name: options, mountPath: /etc/traefik}]\n',
).replace('      containers:', '      volumes: [{name: options, configMap: {name: options}}]\n$&');
const WITH_FILE = `${WITH_ABSENT_FILE}---\n${CONFIGURATION}`;

test.each([
  ['reports no address', TRAEFIK.replace(/.*publishedservice.*\n/, ''), [WORKS]],
  ['has its options in a file', WITH_FILE, [WORKS]],
  ['is of release 2, and may read only Endpoints', WITHOUT_SLICES.replace('v3.7.11', 'v2.11'), [WORKS]],
  ['is of release 3.7, and may read only Endpoints', WITHOUT_SLICES, [NOT_FOUND, 'mistake broken']],
  ['has a tag that does not exist', TRAEFIK.replace('v3.7.11', 'v3.7.x'), [REFUSED, 'mistake broken']],
  ['has a misspelt option', TRAEFIK.replace('allowEmptyServices', 'allowEmptyService'), [REFUSED, 'mistake broken']],
  [
    'is newer than 3.7, and has an option that 3.7 lacks',
    TRAEFIK.replace('3.7.11', '3.8.0').replace('allowEmpty', 'new'),
    [WORKS],
  ],
  ['has two entry points on one port', TRAEFIK.replace('address=:8443', 'address=:8000'), [REFUSED, 'mistake broken']],
  ['takes its options from a ConfigMap that the files lack', WITH_ABSENT_FILE, [REFUSED, 'limit outside-simulation']],
  ['lacks the provider', TRAEFIK.replace(/.*--providers.*\n/g, ''), [NOT_FOUND, 'mistake ingress-rule-ignored']],
  [
    'watches another namespace',
    TRAEFIK.replace('allowEmptyServices=true', 'namespaces=traefik'),
    [NOT_FOUND, 'mistake ingress-rule-ignored'],
  ],
])('uses the Traefik of the files, which %s', async (_, controller, expected) => {
  expect(await tried(UNCLASSED, { controller })).toEqual(expected);
});

test('leaves the class of the files alone if their own ingress-nginx has another controller value', async () => {
  const controller = loadDownloads()
    .ingressController('ingress-nginx')
    .replaceAll('k8s.io/ingress-nginx\n', 'example.com/my-nginx\n');
  expect(await tried('ingressClassName: nginx', { controller })).toEqual([WORKS]);
});

test.each([
  ['default-zip@kubernetescrd', '200 OK'],
  ['zip', '404 Not Found'],
])("kubelab's own Traefik answers an Ingress that names the middleware %s with %s", async (middleware, answer) => {
  const ingress = `Ingress web ${CLASS}, annotations: {${ROUTER}.middlewares: ${middleware}}`;
  const { requests } = await triedFiles({ 'app.yaml': [yamlOf(['Deployment web', 'Service web', ingress])] });
  expect(requests).toMatchObject([{ answer }]);
});

test('marks an Ingress with a middleware as assumed, and does not blame its 404', async () => {
  const ingress = `Ingress web ${CLASS}, path: /shop, annotations: {${ROUTER}.middlewares: default-strip@kubernetescrd}`;
  const { requests, causes, assumptions } = await triedFiles({
    'app.yaml': [yamlOf(['Deployment web', 'Service web', ingress])],
  });
  expect([requests.map(({ result }) => result), causes]).toEqual([['assumed'], []]);
  expect(assumptions.map(({ text }) => text).join()).toContain(`${ROUTER}.middlewares`);
});

test.each([
  ['ingressClassName: nginx', true],
  [`${UNCLASSED}, annotations: {nginx//ssl-redirect: "false"}`, true],
  ['ingressClassName: alb', false],
  [CLASS, false],
])('for an Ingress with %s, says that ingress-nginx is retired: %s', async (ingress, isSaid) => {
  const { needs } = await triedFiles({
    'app.yaml': [yamlOf(['Deployment web', 'Service web', `Ingress web ${ingress}`])],
  });
  expect(needs.some(({ caveat }) => caveat?.includes('retired'))).toBe(isSaid);
});

test('serves an Ingress whose old annotation is no valid name of a class, but rejects that text in the field', async () => {
  const ingress = `Ingress web ${UNCLASSED}, annotations: {kubernetes.io/ingress.class: acme/edge}`;
  const { outcome, needs } = await triedFiles({ 'app.yaml': [yamlOf(['Deployment web', 'Service web', ingress])] });
  expect([outcome, needs]).toMatchObject(['passed', [{ kind: 'ingress controller', name: 'acme/edge' }]]);
  expect(await tried('ingressClassName: acme/edge')).toContain('mistake invalid');
});
