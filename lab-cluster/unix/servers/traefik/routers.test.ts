// Tests which router gets a request. testing/traefik-comparison/ compares whole situations with the real program.
import { expect, test } from 'vitest';
import { backendsOf, SERVICE_LABEL } from '../ingress/backends.ts';
import type { IngressObject, IngressPath, ServiceObject } from '../ingress/objects.ts';
import { matchesRule, receives, routersOf } from './routers.ts';
import { PREFIX } from './rules/annotations.ts';
import { type EntryPoint, type IngressOptions, traefikOptionsOf, valuesOfFlags } from './rules/options.ts';

const service = (name: string, spec: ServiceObject['spec'] = {}): ServiceObject => ({
  metadata: { name, namespace: 'shop' },
  spec: { ports: [{ name: 'http', port: 80, targetPort: 8080 }], ...spec },
});
const slice = (name: string) => ({
  metadata: { name, namespace: 'shop', labels: { [SERVICE_LABEL]: name } },
  ports: [{ name: 'http', port: 8080 }],
  endpoints: [{ addresses: [name] }],
});
const BACKENDS = backendsOf(
  [service('a'), service('b'), service('empty'), service('alias', { type: 'ExternalName' })],
  ['a', 'b'].map(slice),
  [],
);

/** `rule`: `HOST PATH TYPE SERVICE PORT`, with `-` for no host. */
function ingress(rule: string, annotations: Record<string, string> = {}): IngressObject {
  const [host = '', path = '', pathType, name = '', port = '80'] = rule.split(' ');
  const place = { path, pathType, backend: { service: { name, port: { number: Number(port) } } } } as IngressPath;
  const own = Object.entries(annotations).map(([key, value]) => [`${PREFIX}router.${key}`, value] as const);
  return {
    metadata: { name, namespace: 'shop', annotations: Object.fromEntries(own) },
    spec: { rules: [{ host: host.replace('-', ''), http: { paths: [place] } }] },
  };
}

/** The endpoint of each router that would get the request, or why Traefik has left it out. */
function candidates(ingresses: readonly IngressObject[], url: string, option = ''): readonly string[] {
  const flags = ['--entrypoints.web.address=:80', ...`--providers.kubernetesingress${option}`.split(' ')];
  const { entryPoints, ingress: options } = traefikOptionsOf(valuesOfFlags(flags));
  const { protocol, host, pathname: path } = new URL(url);
  const arrival = { entryPoint: entryPoints[0] as EntryPoint, isTls: protocol === 'https:', host, path };
  return routersOf(ingresses, BACKENDS, options as IngressOptions)
    .filter((router) => matchesRule(router, arrival) && receives(router, arrival))
    .map(({ servers }) => (typeof servers === 'string' ? servers : servers.endpoints.join().replace(':8080', '')));
}

const SPECIFIC = 'ImplementationSpecific';

test.each<[string, readonly IngressObject[], string, readonly string[], string?]>([
  ['a prefix matches a longer word', [ingress('s /cart Prefix a')], 'http://s/carton', ['a']],
  ['a strict prefix does not', [ingress('s /cart Prefix a')], 'http://s/carton', [], '.strictPrefixMatching'],
  [
    'a strict prefix ignores its last slash',
    [ingress('s /cart/ Prefix a')],
    'http://s/cart',
    ['a'],
    '.strictPrefixMatching',
  ],
  ['an exact path matches nothing below it', [ingress('s /cart Exact a')], 'http://s/cart/1', []],
  ['the longer rule comes first', [ingress('s / Prefix a'), ingress('s /cart Prefix b')], 'http://s/cart', ['b', 'a']],
  [
    'a short exact path loses to the prefix /',
    [ingress('s /cart Exact a'), ingress('s / Prefix b')],
    'http://s/cart',
    ['b', 'a'],
  ],
  [
    'a priority wins',
    [ingress('s /cart Prefix b'), ingress('s / Prefix a', { priority: '99' })],
    'http://s/cart',
    ['a', 'b'],
  ],
  [
    'a wildcard stands for one label',
    [ingress('*.example / Prefix a'), ingress('*.t.example / Prefix b')],
    'http://u.t.example/',
    ['b'],
  ],
  ['a rule without a host matches any', [ingress('- / Prefix a'), ingress('t / Prefix b')], 'http://s/', ['a']],
  [
    'a pattern needs its matcher',
    [ingress(`s /c.+ ${SPECIFIC} a`), ingress(`s /c.+ ${SPECIFIC} b`, { pathmatcher: 'PathRegexp' })],
    'http://s/cart',
    ['b'],
  ],
  [
    'a router with TLS gets no plain request',
    [ingress('s / Prefix a', { tls: 'true' }), ingress('- / Prefix b')],
    'http://s/',
    ['b'],
  ],
  [
    'only that one gets HTTPS',
    [ingress('s / Prefix a', { tls: 'true' }), ingress('- / Prefix b')],
    'https://s/',
    ['a'],
  ],
  [
    'a router listens only at its entry points',
    [ingress('s / Prefix a', { entrypoints: 'websecure' })],
    'http://s/',
    [],
  ],
  [
    'an unknown annotation spoils the Ingress',
    [ingress('s / Prefix a', { entrypoint: 'web' })],
    'http://s/',
    ['annotation'],
  ],
  ['the Service must exist', [ingress('s / Prefix c')], 'http://s/', ['no service']],
  ['the targetPort does not count', [ingress('s / Prefix a 8080')], 'http://s/', ['no port']],
  ['an ExternalName needs an option', [ingress('s / Prefix alias')], 'http://s/', ['external name']],
  ['a Service needs endpoints', [ingress('s / Prefix empty')], 'http://s/', ['no endpoints']],
  ['an option keeps an empty Service', [ingress('s / Prefix empty')], 'http://s/', [''], '.allowEmptyServices'],
])('%s', (_, ingresses, url, expected, option) => {
  expect(candidates(ingresses, url, option)).toEqual(expected);
});

test('uses only the first default backend of an Ingress without rules, and after all rules', () => {
  const fallback = (name: string, spec = {}): IngressObject => ({
    metadata: { name, namespace: 'shop' },
    spec: { ...spec, defaultBackend: { service: { name, port: { name: 'http' } } } },
  });
  const ingresses = [
    fallback('a', ingress('s /x Prefix a').spec),
    fallback('b'),
    fallback('a'),
    ingress('- / Prefix a'),
  ];
  expect(candidates(ingresses, 'http://s/')).toEqual(['a', 'beside rules', 'b', 'second default']);
});

test.each([
  ['login', '', 'no middleware'],
  ['shop-login@kubernetescrd', '', 'no middleware'],
  ['shop-login@kubernetescrd', ' --providers.kubernetescrd', 'a'],
  ['shop-login@kubernetescrd, login@docker', ' --providers.kubernetescrd', 'no middleware'],
  ['login@file', '', 'a'],
])('with the middlewares %s and the options "%s", the request meets: %s', (middlewares, option, expected) => {
  expect(candidates([ingress('s / Prefix a', { middlewares })], 'http://s/', option)).toEqual([expected]);
});
