// Tests the options of CoreDNS's plugins, and the choice of a server.
import { expect, test } from 'vitest';
import type { Service } from '../../api/core/service/types.ts';
import { readCorefile } from './corefile.ts';
import { answerWith, serverFor } from './dns-plugins.ts';
import type { WholeZone } from './dns-records.ts';

const nameOf = (service: string): string => `${service}.shop.svc.cluster.local`;
const ALIASES: Readonly<Record<string, string>> = {
  ping: nameOf('pong'),
  pong: nameOf('ping'),
  self: `${nameOf('self')}.`,
  www: nameOf('web'),
};
const zone: WholeZone = {
  service(_, name) {
    const externalName = ALIASES[name];
    if (externalName !== undefined) return { spec: { type: 'ExternalName', externalName } } as Service;
    return name === 'web' ? ({ spec: { clusterIP: '10.96.0.20' } } as Service) : undefined;
  },
  slices: () => [],
  allServices: () => [],
  allSlices: () => [],
};

/** A `;` stands for the end of a line. */
function ask(corefile: string, name: string, type = 'A'): string {
  const read = readCorefile(corefile.replaceAll(';', '\n'), 'Corefile');
  if (!read.ok) return read.problem;
  const server = serverFor(read.servers, name);
  if (server === undefined) return 'no server';
  const { code, records, forwarded } = answerWith(server, zone, { name, type });
  return forwarded
    ? `${forwarded.name} to ${forwarded.servers}`
    : [code, ...records.map(({ ttl, data }) => `${ttl} ${data}`)].join(' ');
}

test.each([
  ['name exact A.b.test. c.test', 'c.test'],
  ['name b.test c.test', 'a.b.test'],
  ['name prefix a x', 'x.b.test'],
  ['name prefix b x', 'a.b.test'],
  ['name suffix .test. .invalid.', 'a.b.invalid'],
  ['name suffix .b .c', 'a.b.test'],
  ['name substring b x', 'a.x.test'],
  ['name substring c x', 'a.b.test'],
  ['name regex (.)\\.(.)\\.test\\. {2}.{1}.test.', 'b.a.test'],
  ['name regex ^b x', 'a.b.test'],
  ['type ANY HINFO', 'a.b.test'],
  ['name prefix a x; rewrite name prefix x y', 'x.b.test'],
  ['continue name prefix a x; rewrite name prefix x y', 'y.b.test'],
  ['stop name prefix z x; rewrite name prefix a y', 'y.b.test'],
])('rewrite %s turns a.b.test into %s', (rule, name) => {
  expect(ask(`. {; rewrite ${rule}; forward . 192.0.2.1; }`, 'A.b.test.')).toBe(`${name} to 192.0.2.1`);
});

test.each([
  ['hosts {; 10.0.0.1 a.test b.test; 10.0.0.2 b.test; }', 'b.test', 'A', 'NOERROR 3600 10.0.0.1 3600 10.0.0.2'],
  ['hosts {; 10.0.0.1 a.test; }', 'a.test', 'AAAA', 'NOERROR'],
  ['hosts {; fallthrough test; }', 'a.test', 'A', 'a.test to 192.0.2.1'],
  ['forward corp.test 192.0.2.2 192.0.2.3', 'a.corp.test', 'A', 'a.corp.test to 192.0.2.2,192.0.2.3'],
  ['forward corp.test 192.0.2.2', 'acorp.test', 'A', 'acorp.test to 192.0.2.1'],
  ['kubernetes cluster.local', nameOf('web'), 'A', 'NOERROR 5 10.96.0.20'],
  ['kubernetes cluster.local', nameOf('absent'), 'A', 'NXDOMAIN'],
  ['kubernetes cluster.local {; fallthrough; }', nameOf('absent'), 'A', `${nameOf('absent')} to 192.0.2.1`],
  ['kubernetes cluster.local {; fallthrough; }', nameOf('web'), 'A', 'NOERROR 5 10.96.0.20'],
  ['kubernetes cluster.local {; fallthrough in-addr.arpa; }', nameOf('absent'), 'A', 'NXDOMAIN'],
  ['kubernetes cluster.local', '10-0-0-1.shop.pod.cluster.local', 'A', 'NXDOMAIN'],
  ['kubernetes cluster.local {; pods insecure; ttl 7; }', '10-0-0-1.shop.pod.cluster.local', 'A', 'NOERROR 7 10.0.0.1'],
  ['kubernetes cluster.local', nameOf('www'), 'A', `NOERROR 5 ${nameOf('web')}. 5 10.96.0.20`],
])('%s answers %s %s', (plugin, name, type, expected) => {
  expect(ask(`. {; ${plugin}; forward . 192.0.2.1; }`, name, type)).toBe(expected);
});

test.each(['ping', 'self'])('the ExternalName Service %s leads back to itself, and gives no address', (service) => {
  expect(ask('. {; kubernetes cluster.local; }', nameOf(service))).toMatch(/^NOERROR( 5 [a-z.]+){1,2}$/);
});

test.each([
  ['a.test', 'a.test to 192.0.2.1'],
  ['a.corp.test', 'a.corp.test to 192.0.2.2'],
  ['a.invalid', 'no server'],
])('the server with the longest zone gets %s', (name, expected) => {
  expect(ask('test {; forward . 192.0.2.1; }; x dns://Corp.test.:53 {; forward . "192.0.2.2" # second; }', name)).toBe(
    expected,
  );
});

test('a closing brace needs an opening one', () => {
  expect(ask('. {; }; }', 'a')).toBe(
    "Corefile:3 - Error during parsing: Unexpected '}' because no matching opening brace",
  );
});
