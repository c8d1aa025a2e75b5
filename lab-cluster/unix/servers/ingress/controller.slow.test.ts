// Tests ingress-nginx and its certificate job against a small API server that serves fixed objects and prints each
// write.
import { expect, test } from 'vitest';
import { CERTIFICATE } from '../../../testing/fixtures/certificate.ts';
import { containerShell } from '../../../testing/transcripts.ts';
import { headerOf } from '../../http/message.ts';
import type { Tool } from '../../tool.ts';
import { runHttpServer } from '../http-program.ts';
import { servers } from '../registry.ts';
import { SERVICE_ACCOUNT } from './api-client.ts';
import type { IngressObject } from './objects.ts';

/**
 * `objects` has the answers by the last part of their path. The API server stops to answer when the file `down` exists.
 */
function run(objects: Readonly<Record<string, unknown>>, script: string) {
  const writes: { readonly request: string; readonly body: unknown }[] = [];
  const api: Tool = {
    names: ['api'],
    run: (process) =>
      runHttpServer(process, {
        ports: [6443],
        tlsPorts: [6443],
        *handle({ method, path, headers, body }) {
          if (process.files.facts('down').ok) return undefined;
          if (headerOf(headers, 'authorization') !== 'Bearer token') return { status: 401 };
          if (method !== 'GET')
            writes.push({ request: `${method} ${path.replace(/^.*\/v1\//, '')}`, body: JSON.parse(body) });
          if (method !== 'GET') return { status: method === 'POST' ? 201 : 200 };
          const found = objects[path.slice(path.lastIndexOf('/') + 1)];
          return found === undefined
            ? { status: 404 }
            : { status: 200, body: JSON.stringify(Array.isArray(found) ? { items: found } : found) };
        },
      }),
  };
  const output = containerShell({
    tools: [...servers, api],
    environment: { KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: '6443' },
    files: { [`${SERVICE_ACCOUNT}/token`]: 'token', [`${SERVICE_ACCOUNT}/ca.crt`]: 'ca' },
  })(`api & sleep 0.1; exec 2>&1; ${script}`);
  return { output: output.trim(), writes };
}

const meta = (name: string, more = {}) => ({ metadata: { name, namespace: 'shop', uid: name, ...more } });

function ingress(
  host: string,
  spec: IngressObject['spec'] = {},
  { service = 'web', port = {}, annotations = {} } = {},
) {
  const backend = { service: { name: service, port: { number: 80, ...port } } };
  return {
    ...meta(host, { annotations }),
    spec: { ingressClassName: 'nginx', rules: [{ host, http: { paths: [{ backend }] } }], ...spec },
  };
}

const slice = (name: string, port: number, ready?: boolean) => ({
  ...meta('slice', { labels: { 'kubernetes.io/service-name': 'web' } }),
  ...{ ports: [{ name, port }], endpoints: [{ addresses: ['127.0.0.1'], conditions: { ready } }] },
});

function route(ingresses: readonly object[], requests: string, options = '', data = {}) {
  const ports = ['http', 'closed', 'empty'].map((name, at) => ({ name, port: 80 + at }));
  const objects = {
    ingresses,
    settings: { data },
    ingressclasses: ['nginx', 'other'].map((name) => ({
      ...meta(name),
      spec: { controller: `k8s.io/ingress-${name}` },
    })),
    services: [
      { ...meta('web'), spec: { ports, clusterIP: '10.96.0.9' } },
      { ...meta('away'), spec: { type: 'ExternalName', externalName: 'localhost', ports: [{ port: 2 }] } },
      {
        ...meta('balancer'),
        spec: { type: 'LoadBalancer' },
        status: { loadBalancer: { ingress: [{ ip: '192.0.2.1' }, { hostname: 'lb' }] } },
      },
    ],
    endpointslices: [slice('http', 1, true), slice('http', 9, false), slice('http', 2), slice('closed', 9)],
    secrets: [
      { ...meta('tls'), data: { 'tls.crt': btoa(CERTIFICATE), 'tls.key': 'a2V5' } },
      { ...meta('logins'), data: { auth: btoa('ann:{PLAIN}secret\n') } },
      { ...meta('keyless'), data: { 'tls.crt': btoa(CERTIFICATE) } },
    ],
  };
  const script = `HTTP_PORT=1 POD_NAME=a echo-basic >/dev/null & HTTP_PORT=2 POD_NAME=b echo-basic >/dev/null &
    nginx-ingress-controller ${options} > log 2> errors & sleep 0.5
    status() { for host; do curl -so /dev/null -w '%{http_code} ' -H Host:$host localhost; done; }; ${requests}`;
  return run(objects, script);
}

test('ready endpoints take turns, and get the headers of a proxy', () => {
  const requests = `for n in 1 2 3; do curl -s -H Host:A:80 localhost | jq -j .pod; done
    curl -s -H Host:a -e b -A c localhost/p?q | jq -r '.path, .host, (.headers | del(.["X-Request-Id"]) | to_entries[] | .key + "=" + .value[0])' | xargs
    tail -1 log | sed 's/ [0-9][0-9][0-9] \\(["0]\\)/ SIZE \\1/g'`;
  expect(route([ingress('a')], requests).output.split('\n')).toEqual([
    'aba/p?q a Accept=*/* Connection=close Referer=b User-Agent=c X-Forwarded-For=127.0.0.1 X-Forwarded-Host=a X-Forwarded-Port=80 ' +
      'X-Forwarded-Proto=http X-Forwarded-Scheme=http X-Real-Ip=127.0.0.1 X-Scheme=http',
    '127.0.0.1 - - [01/Jan/2026:00:00:00 +0000] "GET /p?q HTTP/1.1" 200 SIZE "b" "c" 0 0.001 [shop-web-80] [] 127.0.0.1:2 SIZE 0.001 200',
  ]);
});

test('a backend without endpoints gives 503, and a missing Service is logged once', () => {
  const ingresses = [
    ingress('a', {}, { port: { name: 'closed' } }),
    ingress('b', {}, { port: { number: 82 } }),
    ingress('c', {}, { port: { number: 1 } }),
    ingress('d', {}, { service: 'absent' }),
    ingress('e', {}, { service: 'away', port: { number: 2 } }),
  ];
  expect(route(ingresses, 'sleep 20; status a b c d e f; cat errors').output.split('\n')).toEqual([
    '502 503 503 503 200 404 "Configuration changes detected, backend reload required"',
    'Error obtaining Endpoints for Service "shop/absent": no object matching key "shop/absent" in local store',
    '"Backend successfully reloaded"',
  ]);
});

test.each([
  ['', '200 404 404 404 200'],
  ['--watch-ingress-without-class=true', '200 404 200 404 200'],
  ['--controller-class=k8s.io/ingress-other --ingress-class=old', '404 200 404 200 404'],
])('with the options "%s" it takes the Ingresses of its class', (options, statuses) => {
  const { ingressClassName: _, ...unclassed } = ingress('c').spec;
  const annotated = (host: string, name: string) =>
    ingress(host, {}, { annotations: { 'kubernetes.io/ingress.class': name } });
  const ingresses = [ingress('a'), ingress('b', { ingressClassName: 'other' }), { ...meta('c'), spec: unclassed }];
  expect(
    route([...ingresses, annotated('d', 'old'), annotated('e', 'nginx')], 'status a b c d e', options).output,
  ).toBe(statuses);
});

test('it keeps its routes while the API server does not answer, and answers probes and reviews', () => {
  const requests = `touch down; sleep 20; status a; curl -s localhost:10254/healthz localhost:10254/other
    curl -sk https://localhost:8443 -d '{"request": {"uid": "7"}}' | jq -c .response`;
  expect(route([ingress('a')], requests).output).toBe('200 ok404 page not found\n{"uid":"7","allowed":true}');
});

const prefixed = (annotations: Readonly<Record<string, string>>) => ({
  annotations: Object.fromEntries(
    Object.entries(annotations).map(([name, value]) => [`nginx.ingress.kubernetes.io/${name}`, value]),
  ),
});
const BASIC = { 'auth-type': 'basic', 'auth-secret': 'logins' };
const BIG = '--data-binary @big';

test.each([
  [{ ...BASIC, 'auth-realm': 'Shop' }, '', '401 Basic realm="Shop"'],
  [BASIC, '-u ann:wrong', '401 Basic realm=""'],
  [BASIC, '-u ann:secret', '200'],
  [{ ...BASIC, 'auth-secret': 'absent' }, '-u ann:secret', '503'],
  [{ ...BASIC, 'auth-secret': 'tls' }, '', '503'],
  [{ ...BASIC, 'auth-secret': 'other/logins' }, '', '503'],
  [{ ...BASIC, satisfy: 'any', 'whitelist-source-range': '127.0.0.1' }, '', '200'],
  [{ 'whitelist-source-range': '10.0.0.0/8, 192.0.2.1' }, '', '403'],
  [{ 'allowlist-source-range': '127.0.0.0/8' }, '', '200'],
  [{ 'denylist-source-range': '127.0.0.0/8' }, '', '403'],
  [{ 'allowlist-source-range': '10.0.0.0/8 127.0.0.1' }, '', '503'],
  [{}, BIG, '413'],
  [{ 'proxy-body-size': '8MB' }, BIG, '413'],
  [{ 'proxy-body-size': '0' }, BIG, '200'],
  [{ 'proxy-body-size': '1k' }, '-d small', '200'],
  [{ 'app-root': '/shop' }, '', '302 http://a/shop'],
  [
    { 'permanent-redirect': 'https://b.example.com', 'permanent-redirect-code': '308' },
    '',
    '308 https://b.example.com',
  ],
  [{ 'force-ssl-redirect': 'True' }, '', '308 https://a/'],
  [{ 'backend-protocol': 'https' }, '', '502'],
  [
    { 'enable-cors': 'true', 'cors-allow-origin': 'https://*.example.com' },
    '-X OPTIONS -H Origin:https://b.example.com',
    '204 https://b.example.com',
  ],
  [{ 'enable-cors': 'true', 'cors-allow-origin': 'https://c.example.com' }, '-H Origin:https://b.example.com', '200'],
  [{ 'server-snippet': 'return 200;' }, '', '404'],
  [{ 'limit-rps': 'many' }, '', '404'],
])('with the annotations %j, curl %s gets %s', (annotations, options, answer) => {
  const requests = `${options === BIG ? 'head -c 1048577 /dev/zero > big;' : ''} curl -si -H Host:a ${options} localhost | tr -d '\\r' |
    sed -nE 's/^(HTTP.1.1 ([0-9]+).*|(Location|WWW-Authenticate|Access-Control-Allow-Origin): (.*))/\\2\\4/p'`;
  expect(route([ingress('a', {}, prefixed(annotations))], requests).output.replace('\n', ' ')).toBe(answer);
});

test('the ConfigMap sets defaults, and an annotation replaces them', () => {
  const ingresses = [ingress('a'), ingress('b', {}, prefixed({ 'force-ssl-redirect': 'false' }))];
  expect(route(ingresses, 'status a b', '--configmap=shop/settings', { 'force-ssl-redirect': 'true' }).output).toBe(
    '308 200',
  );
});

test('a canary gets the requests with its header, or its weight', () => {
  const run = (annotations: object) => {
    const canary = ingress(
      'a',
      {},
      { port: { name: 'closed' }, ...prefixed({ canary: 'true', 'canary-by-header': 'Try', ...annotations }) },
    );
    const requests = `for value in always never other; do curl -so /dev/null -w '%{http_code} ' -H Host:a -H Try:$value localhost; done`;
    return route([canary, ingress('a')], requests).output;
  };
  expect([run({}), run({ 'canary-weight': '100' })]).toEqual(['502 200 200', '502 200 502']);
});

test('a cookie keeps a client at one endpoint, also under an alias of the host', () => {
  const requests = `cookie=$(curl -si -H Host:b localhost | sed -n 's/^Set-Cookie: \\([^;]*\\).*/\\1/p')
    for n in 1 2 3; do curl -s -H Host:b -H "Cookie: $cookie" localhost | jq -j .pod; done`;
  expect(route([ingress('a', {}, prefixed({ affinity: 'cookie', 'server-alias': 'b' }))], requests).output).toBe('aaa');
});

const REGEX = { rules: [{ http: { paths: [{ path: '/shop(/|$)(.*)', pathType: 'Prefix' as const, backend: {} }] } }] };
const SNIPPET = prefixed({ 'configuration-snippet': 'add_header X-Shop yes;' });
const ALLOWED = { 'allow-snippet-annotations': 'true' };

test.each([
  [ingress('b', REGEX), {}, 'ingress contains invalid paths: path /shop(/|$)(.*) cannot be used with pathType Prefix'],
  [ingress('b', REGEX), { 'strict-validate-path-type': 'false' }, 'allowed'],
  [ingress('b', { ...REGEX, ingressClassName: 'other' }), {}, 'allowed'],
  [
    ingress('b', {}, SNIPPET),
    {},
    'nginx.ingress.kubernetes.io/configuration-snippet annotation cannot be used. Snippet directives are disabled by the Ingress administrator',
  ],
  [
    ingress('b', {}, SNIPPET),
    ALLOWED,
    'annotation group ConfigurationSnippet contains risky annotation based on ingress configuration',
  ],
  [ingress('b', {}, SNIPPET), { ...ALLOWED, 'annotations-risk-level': 'Critical' }, 'allowed'],
  [
    ingress('b', {}, prefixed({ ...BASIC, 'auth-realm': 'Log in!' })),
    {},
    'annotation nginx.ingress.kubernetes.io/auth-realm contains invalid value',
  ],
  [{ ...ingress('a'), ...meta('b') }, {}, 'host "a" and path "/" is already defined in ingress shop/a'],
  [{ ...ingress('a'), ...meta('b', prefixed({ canary: 'true' })) }, {}, 'allowed'],
  [ingress('a'), {}, 'allowed'],
])('the webhook answers case %# with its reason', (object, data, answer) => {
  const request = `curl -sk https://localhost:8443 -d '${JSON.stringify({ request: { uid: '7', object } })}' |
    jq -r '.response | if .allowed then "allowed" else .status.message end'`;
  expect(route([ingress('a')], request, '--configmap=shop/settings', data).output).toBe(answer);
});

test.each([
  ['1.12.1', 'ingress contains invalid paths: path /.well-known cannot be used with pathType Exact'],
  ['1.12.6', 'allowed'],
])('the webhook of release %s answers a path with a dot: %s', (release, answer) => {
  const object = ingress('b', {
    rules: [{ http: { paths: [{ path: '/.well-known', pathType: 'Exact', backend: {} }] } }],
  });
  const script = `CONTROLLER_RELEASE=${release} nginx-ingress-controller > log & sleep 0.5
    curl -sk https://localhost:8443 -d '${JSON.stringify({ request: { uid: '7', object } })}' | jq -r '.response.status.message // "allowed"'`;
  const ingressclasses = [{ ...meta('nginx'), spec: { controller: 'k8s.io/ingress-nginx' } }];
  expect(run({ ingresses: [], ingressclasses }, script).output).toBe(answer);
});

const OWN = 'CN=tls.example';
const FAKE = 'CN=Kubernetes Ingress Controller Fake Certificate';

test.each([
  ['tls.example', { hosts: ['tls.example'], secretName: 'tls' }, `308 ${OWN}`],
  ['*.tls.example', { hosts: ['*.tls.example'], secretName: 'tls' }, `308 ${OWN}`],
  ['tls.example', { secretName: 'tls' }, `200 ${OWN}`],
  ['tls.example', { hosts: ['other'], secretName: 'tls' }, `200 ${FAKE}`],
  ['other', { hosts: ['other'], secretName: 'tls' }, `308 ${FAKE}`],
  ['tls.example', { hosts: ['tls.example'], secretName: 'keyless' }, `308 ${FAKE}`],
])('the host %s with the TLS entry %j has "%s"', (rule, tls, answer) => {
  const host = rule.replace('*', 'a');
  const requests = `status ${host}; curl -skv --resolve ${host}:443:127.0.0.1 https://${host} > body 2> verbose
    sed -n 's/.*subject: .*CN/CN/p' verbose; grep -c '^< Strict-Transport-Security' verbose; jq -r '.headers["X-Forwarded-Port"][0]' body`;
  expect(route([ingress('first'), ingress(rule, { tls: [tls] })], requests).output).toBe(`${answer}\n1\n443`);
});

test('curl --cacert trusts only that authority', () => {
  const hosts = ['tls.example', 'other'];
  const requests = `echo '${CERTIFICATE}' > ca.crt; for to in tls.example:443 other:443; do
    curl -sS -o /dev/null -w '%{http_code}\\n' --cacert ca.crt --resolve $to:127.0.0.1 https://$to 2>&1 | head -1; done`;
  const ingresses = hosts.map((host) => ingress(host, { tls: [{ hosts: [host], secretName: 'tls' }] }));
  expect(route(ingresses, requests).output.split('\n')).toEqual([
    '200',
    'curl: (60) SSL certificate problem: self-signed certificate',
  ]);
});

test.each([
  ['shop/web', [{ ip: '10.96.0.9' }]],
  ['shop/balancer', [{ ip: '192.0.2.1' }, { hostname: 'lb' }]],
  ['shop/absent', undefined],
])('the status gets the address of the Service %s, and each Ingress one event', (service, addresses) => {
  const done = { ...ingress('b'), status: { loadBalancer: { ingress: addresses } } };
  const { writes } = route([ingress('a'), done], 'sleep 10', `--publish-service=${service}`);
  const event = (name: string) => ({
    request: 'POST namespaces/shop/events',
    body: { reason: 'Sync', involvedObject: { name } },
  });
  const status = {
    request: 'PUT namespaces/shop/ingresses/a/status',
    body: { status: { loadBalancer: { ingress: addresses } } },
  };
  expect(writes).toMatchObject(
    addresses === undefined ? [event('a'), event('b')] : [event('a'), status, event('b'), status],
  );
});

const logged = (level: string, text: string): string => `{"level":"${level}","msg":"${text}"}`;

test('certgen creates its Secret unless it exists', () => {
  const script =
    'for name in old new; do kube-webhook-certgen create --secret-name=$name --namespace=n --key-name=k; done';
  const body = { metadata: { name: 'new' }, data: { ca: 'Y2E=', cert: 'Y2E=', k: btoa('not a real key\n') } };
  expect(run({ old: {} }, script)).toMatchObject({
    output: `${logged('info', 'secret already exists')}\n${logged('info', 'created secret')}`,
    writes: [{ request: 'POST namespaces/n/secrets', body }],
  });
});

test('certgen writes the authority into the webhooks that it is asked to patch', () => {
  const objects = { s: { data: { ca: 'Y2E=' } }, hook: { webhooks: [{ clientConfig: { url: 'u' } }] } };
  const patch = (options: string) => run(objects, `kube-webhook-certgen patch ${options}; echo $?`);
  const webhooks = [{ failurePolicy: 'Fail', clientConfig: { url: 'u', caBundle: 'Y2E=' } }];
  expect(patch('--secret-name=s --webhook-name=hook --patch-mutating=false --patch-failure-policy=Fail')).toEqual({
    output: `${logged('info', 'Patched hook(s)')}\n0`,
    writes: [{ request: 'PUT validatingwebhookconfigurations/hook', body: { webhooks } }],
  });
  expect(patch('--secret-name=hook').output).toBe(`${logged('fatal', 'no secret with a ca')}\n1`);
  expect(patch('--secret-name=s --webhook-name=absent').output).toBe(
    `${logged('fatal', 'failed getting mutating webhook')}\n1`,
  );
});
