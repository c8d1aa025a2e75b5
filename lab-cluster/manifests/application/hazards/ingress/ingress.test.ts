// Tests what the model says about Ingresses of ingress-nginx: hazards, the link to the Secret with the users, and
// assumptions.
import { expect, test } from 'vitest';
import { applicationOf, mistakeLines } from '../../testing.ts';

const PREFIX = 'nginx.ingress.kubernetes.io/';

function ingress(
  annotations: Readonly<Record<string, string>>,
  { path = '/', pathType = 'Prefix', className = 'nginx', port = 80 } = {},
): string {
  const named = Object.entries(annotations).map(([key, value]) => [key.includes('/') ? key : PREFIX + key, value]);
  const paths = [{ path, pathType, backend: { service: { name: 'web', port: { number: port } } } }];
  const metadata = { name: 'web', namespace: 'shop', annotations: Object.fromEntries(named) as object };
  return JSON.stringify({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata,
    spec: { ingressClassName: className, rules: [{ http: { paths } }] },
  });
}

const secret = (name: string, data: string): string =>
  `{apiVersion: v1, kind: Secret, metadata: {name: ${name}}, stringData: ${data}}`;
const controller = (tag: string, data = '{}'): string => `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: c}, spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}},
  spec: {containers: [{name: c, image: "registry.k8s.io/ingress-nginx/controller:${tag}",
  args: [/nginx-ingress-controller, "--validating-webhook=:8443", --configmap=a/settings]}]}}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: ${data}}`;
const backend = (port: number, image: string): string => `
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 443, targetPort: ${port}}]}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, labels: {app: web}}, spec: {containers: [{name: c, image: ${image}, ports: [{containerPort: ${port}}]}]}}`;

const REGEX = { path: '/shop(/|$)(.*)' };
const SPECIFIC = { ...REGEX, pathType: 'ImplementationSpecific' };
const DOTTED = { path: '/.well-known' };
const STRICT = '{strict-validate-path-type: "true"}';
const SNIPPET = { 'configuration-snippet': 'add_header X-Shop yes;' };
const BASIC = { 'auth-type': 'basic', 'auth-secret': 'logins' };
const ALLOWING = '{allow-snippet-annotations: "true", annotations-risk-level: Critical}';

test.each([
  ['a rewrite with its group', [ingress({ 'rewrite-target': '/$2' }, SPECIFIC)], ''],
  ['a rewrite of / to /', [ingress({ 'rewrite-target': '/' })], ''],
  ['a rewrite without a group', [ingress({ 'rewrite-target': '/' }, { path: '/shop' })], 'rewrite-drops-path may-fail'],
  ['a rewrite in a default backend', [ingress({ 'rewrite-target': '/' }, { ...SPECIFIC, path: '/*' })], ''],
  ['a rewrite with a missing group', [ingress({ 'rewrite-target': '/$1' })], 'rewrite-drops-path may-fail'],
  ['a pattern with Prefix', [ingress({ 'rewrite-target': '/$2' }, REGEX)], 'ingress-path-type may-fail'],
  [
    'that beside the webhook',
    [ingress({ 'rewrite-target': '/$2' }, REGEX), controller('v1.15.1')],
    'ingress-path-type fails',
  ],
  ['that beside an old release', [ingress({ 'rewrite-target': '/$2' }, REGEX), controller('v1.11.0')], ''],
  ['a dot with Prefix', [ingress({}, DOTTED)], ''],
  ['a dot in 1.11.5, which is not strict', [ingress({}, DOTTED), controller('v1.11.5')], ''],
  ['a dot in a strict 1.11.5', [ingress({}, DOTTED), controller('v1.11.5', STRICT)], 'ingress-path-type fails'],
  ['a dot in 1.12.1', [ingress({}, DOTTED), controller('v1.12.1')], 'ingress-path-type fails'],
  ['a dot in 1.12.6', [ingress({}, DOTTED), controller('v1.12.6')], ''],
  ['a dot in 1.13.1', [ingress({}, DOTTED), controller('v1.13.1')], 'ingress-path-type fails'],
  ['a dot in 1.13.2', [ingress({}, DOTTED), controller('v1.13.2')], ''],
  ['a dot in 1.13.10', [ingress({}, DOTTED), controller('v1.13.10')], ''],
  ['a pattern without use-regex', [ingress({}, { ...SPECIFIC, path: '/*' })], 'ingress-path-is-literal may-fail'],
  ['that for another class', [ingress({}, { ...SPECIFIC, path: '/*', className: 'alb' })], ''],
  ['a snippet', [ingress(SNIPPET), controller('v1.15.1')], 'ingress-snippet fails'],
  ['an allowed snippet', [ingress(SNIPPET), controller('v1.15.1', ALLOWING)], ''],
  [
    'ranges without commas',
    [ingress({ 'whitelist-source-range': '10.0.0.0/8 10.1.0.0/16' })],
    'ingress-annotation-value fails',
  ],
  ['a misspelt name', [ingress({ 'rewrite-traget': '/' })], 'ingress-annotation-name may-fail'],
  ['an old prefix', [ingress({ 'ingress.kubernetes.io/ssl-redirect': 'false' })], 'ingress-annotation-name may-fail'],
  ['both prefixes', [ingress({ 'ingress.kubernetes.io/ssl-redirect': 'false', 'ssl-redirect': 'false' })], ''],
  ['a weight without canary', [ingress({ 'canary-weight': '10' })], 'ingress-annotation-name may-fail'],
  [
    'plain HTTP to port 8443',
    [ingress({}, { port: 443 }), backend(8443, 'acme/shop')],
    'ingress-backend-protocol may-fail',
  ],
  ['HTTPS to port 8443', [ingress({ 'backend-protocol': 'HTTPS' }, { port: 443 }), backend(8443, 'acme/shop')], ''],
  [
    'HTTPS to plain nginx',
    [ingress({ 'backend-protocol': 'HTTPS' }, { port: 443 }), backend(80, 'nginx')],
    'ingress-backend-protocol fails',
  ],
  ['users that may exist elsewhere', [ingress(BASIC)], ''],
  ['users with a hash', [ingress(BASIC), secret('logins', '{auth: "ann:{PLAIN}a"}')], ''],
  [
    'users under another name',
    [ingress(BASIC), secret('login', '{auth: "ann:{PLAIN}a"}')],
    'ingress-auth-secret fails',
  ],
  [
    'users under another key',
    [ingress(BASIC), secret('logins', '{htpasswd: "ann:{PLAIN}a"}')],
    'ingress-auth-secret fails',
  ],
  ['a password in clear text', [ingress(BASIC), secret('logins', '{auth: "ann:secret"}')], 'ingress-auth-secret fails'],
])('judges %s', (_, documents, expected) => {
  const application = applicationOf(documents.join('\n---\n'));
  const mistakes = application.around.ofKind('Ingress').flatMap((object) => application.mistakesOf(object));
  expect(mistakes.map(({ name, outcome }) => `${name} ${outcome}`).join(', ')).toBe(expected);
});

test('offers the size that the controller accepts', () => {
  expect(mistakeLines(ingress({ 'proxy-body-size': '50Mi' })).map((line) => line.replace(/^.*?: /, ''))).toEqual([
    'proxy-body-size must be a size such as 512k, 8m or 1g, so ingress-nginx ignores the annotation. Write "50m"',
  ]);
});

test('names what the simulated controller ignores, and nothing else', () => {
  const annotations = {
    ...BASIC,
    'limit-rps': '5',
    'proxy-body-size': '8m',
    'meta.helm.sh/release-name': 'a',
    'konghq.com/plugins': 'a',
  };
  const application = applicationOf(
    [
      ingress(annotations),
      secret('logins', '{auth: "ann:$2y$05$abc"}'),
      controller('v1.15.1', '{hsts: "false", use-gzip: "true"}'),
    ].join('\n---\n'),
  );
  const assumptions = application.around.ofKind('Ingress').flatMap((object) => application.assumptionsOf(object));
  expect(assumptions.map(({ text }) => text)).toEqual([
    `kubelab ignores the annotations ${PREFIX}limit-rps and konghq.com/plugins of Ingress web`,
    'kubelab cannot compute a hash in Secret logins, and accepts any password for that user',
    'kubelab ignores use-gzip in ConfigMap settings of ingress-nginx',
  ]);
});

test('with two controllers, an Ingress rests on the settings of the one that has its class', () => {
  const internal = controller('v1.15.1', '{use-gzip: "true"}')
    .replace('{name: c}', '{name: internal}')
    .replaceAll('settings', 'internal-settings')
    .replace('--configmap', '--controller-class=k8s.io/internal-ingress-nginx, --configmap');
  const ingressClass =
    '{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: internal}, spec: {controller: k8s.io/internal-ingress-nginx}}';
  const application = applicationOf(
    [ingress({}, { className: 'internal' }), ingressClass, controller('v1.15.1'), internal].join('\n---\n'),
  );
  const assumptions = application.around.ofKind('Ingress').flatMap((object) => application.assumptionsOf(object));
  expect(assumptions.map(({ text }) => text)).toEqual([
    'kubelab ignores use-gzip in ConfigMap internal-settings of ingress-nginx',
  ]);
});
