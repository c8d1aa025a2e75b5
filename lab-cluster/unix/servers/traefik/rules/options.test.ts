// Tests how Traefik's options are read from flags, variables and files.
import { expect, test } from 'vitest';
import { optionValuesOf } from './configuration.ts';
import { type TraefikOptions, traefikOptionsOf } from './options.ts';

function optionsOf(
  flags: string,
  variables: Record<string, string> = {},
  files: Record<string, string> = {},
): TraefikOptions | string {
  const values = optionValuesOf({
    argv: flags.split(' '),
    variables: new Map(Object.entries(variables)),
    readFile: (path) => files[path],
  });
  return typeof values === 'string' ? values : traefikOptionsOf(values);
}

const WEB = '--entryPoints.web.address=:8000';
const SECURE = '--entryPoints.secure.address=:8443/tcp';
const REDIRECT = '--entrypoints.web.http.redirections.entrypoint';
const INGRESS = '--providers.kubernetesIngress';

test.each<[string, string, object]>([
  ['no options', '', { entryPoints: [{ name: 'http', port: 80, isDefault: true }], ingress: undefined }],
  [
    'a value after a space',
    '--entrypoints.web.address :81 --ping',
    { entryPoints: [{ port: 81 }, { port: 8080, isDefault: false }] },
  ],
  ['an entry point for UDP', `${WEB} --entrypoints.dns.address=:53/udp`, { entryPoints: [{ name: 'web' }] }],
  [
    'ping on another entry point',
    `${WEB} --ping.entrypoint=web`,
    { entryPoints: [{ name: 'web' }], pages: { ping: 'web' } },
  ],
  [
    'a certificate resolver',
    `${SECURE} --entrypoints.secure.http.tls.certresolver=acme`,
    { entryPoints: [{ hasTls: true }] },
  ],
  ['TLS switched off', `${SECURE} --entrypoints.secure.http.tls=false`, { entryPoints: [{ hasTls: false }] }],
  [
    'asDefault',
    `${WEB} ${SECURE} --entrypoints.secure.asDefault`,
    { entryPoints: [{ isDefault: false }, { isDefault: true }] },
  ],
  [
    'a redirect by name',
    `${WEB} ${SECURE} ${REDIRECT}.to=secure`,
    { entryPoints: [{ redirect: { port: 8443, isPermanent: true } }, {}] },
  ],
  ['a redirect to an unknown name', `${WEB} ${REDIRECT}.to=secure`, { entryPoints: [{ redirect: undefined }] }],
  [
    'only an option of the provider',
    `${INGRESS}.namespaces=a,b`,
    { ingress: { namespaces: ['a', 'b'], readsClasses: true } },
  ],
  ['a provider that is switched off', `${INGRESS}=false`, { ingress: undefined }],
  [
    'no cluster objects',
    `${INGRESS}.disableClusterScopeResources`,
    { ingress: { readsClasses: false, readsClusterObjects: false } },
  ],
  [
    'the provider for ingress-nginx',
    `${INGRESS}NGINX`,
    { ingress: undefined, unsimulated: ['providers.kubernetesingressnginx'] },
  ],
  ['a file provider', '--providers.file.directory=/a --providers.file.watch', { unsimulated: ['providers.file'] }],
])('reads the flags for %s', (_, flags, expected) => {
  expect(optionsOf(flags)).toMatchObject(expected);
});

const YAML = 'entryPoints:\n  web:\n    address: ":81"\nproviders:\n  kubernetesIngress: {}\n';
const TOML = '[entryPoints.web]\naddress = ":81"\n[providers.kubernetesIngress]\n';
const VARIABLES = { TRAEFIK_ENTRYPOINTS_WEB_ADDRESS: ':81', TRAEFIK_PROVIDERS_KUBERNETESINGRESS: 'true' };

test.each<[string, Parameters<typeof optionsOf>]>([
  ['a YAML file, and not the flags', [WEB, {}, { '/etc/traefik/traefik.yml': YAML }]],
  ['the TOML file that a flag names', ['--configFile=/conf/a.toml', {}, { '/conf/a.toml': TOML }]],
  ['variables', ['', VARIABLES]],
])('takes its options from %s', (_, source) => {
  expect(optionsOf(...source)).toMatchObject({ entryPoints: [{ name: 'web', port: 81 }], ingress: { className: '' } });
});

test('ignores variables if it has flags', () => {
  expect(optionsOf(WEB, VARIABLES)).toMatchObject({ entryPoints: [{ port: 8000 }], ingress: undefined });
});

test.each(['a: [', '&a {b: *a}'])('reports the file %s as invalid', (text) => {
  expect(optionsOf('', {}, { '/etc/traefik/traefik.yaml': text })).toMatch(/^yaml: /);
});
