// Tests how CoreDNS answers queries with different Corefiles, and in a whole cluster that a changed or wrong one has an
// effect.
import { describe, expect, test } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import { isBefore } from '../node/images/versions.ts';
import { readCorefile } from './corefile.ts';
import { forwardingProblem, notSimulatedIn } from './corefile-rules.ts';
import { answerWith, serverFor } from './dns-plugins.ts';
import type { WholeZone } from './dns-records.ts';

const kubernetes = 'kubernetes cluster.local in-addr.arpa {\n pods insecure\n fallthrough in-addr.arpa\n ttl 30\n }';
const zone: WholeZone = {
  service: (namespace, name) =>
    namespace === 'default' && name === 'web'
      ? ({ spec: { clusterIP: '10.96.0.20' } } as unknown as Service)
      : undefined,
  slices: () => [],
  allServices: () => [],
  allSlices: () => [],
};

function ask(corefile: string, name: string, type = 'A'): string {
  const read = readCorefile(corefile, 'Corefile');
  if (!read.ok) return read.problem;
  const server = serverFor(read.servers, name);
  const answer = server && answerWith(server, zone, { name, type });
  return [answer?.code, ...(answer?.records.map((record) => `${record.name} ${record.ttl} ${record.data}`) ?? [])].join(
    ' ',
  );
}

const web = 'web.default.svc.cluster.local';

describe('a Corefile', () => {
  test.each([
    ['the names of Services', `. {\n${kubernetes}\n}`, web, `NOERROR ${web} 30 10.96.0.20`],
    [
      'Services below a second zone',
      '. {\nkubernetes cluster.local corp.internal\n}',
      'web.default.svc.corp.internal',
      'NOERROR web.default.svc.corp.internal 5 10.96.0.20',
    ],
    [
      'Services below the zone of the server',
      'lab {\nkubernetes\n}',
      'web.default.svc.lab',
      'NOERROR web.default.svc.lab 5 10.96.0.20',
    ],
    ['no Services below a zone that the plugin lacks', '. {\nkubernetes corp.internal\n}', web, 'REFUSED'],
    ['no Services without the plugin', '.:53 {\n forward . /etc/resolv.conf\n}', web, 'SERVFAIL'],
    ['nothing without a plugin that answers', '. {\n errors # only errors\n}', 'example.org', 'REFUSED'],
    [
      'a rewritten name',
      `. {\nrewrite name shop.example.org ${web}\n${kubernetes}\n}`,
      'shop.example.org',
      'NOERROR shop.example.org 30 10.96.0.20',
    ],
    [
      'names of a rewritten domain',
      `. {\nrewrite stop {\n name regex (.*)\\.shop\\.example\\. {1}.default.svc.cluster.local\n answer auto\n}\n${kubernetes}\n}`,
      'web.shop.example',
      'NOERROR web.shop.example 30 10.96.0.20',
    ],
    [
      'its own hosts',
      `. {\nhosts {\n 10.0.0.9 db.corp\n fallthrough\n}\n${kubernetes}\n}`,
      'db.corp',
      'NOERROR db.corp 3600 10.0.0.9',
    ],
    [
      'no other names than its hosts without fallthrough',
      `. {\nhosts {\n 10.0.0.9 db.corp\n}\n${kubernetes}\n}`,
      web,
      'NXDOMAIN',
    ],
    [
      'a zone with its own server',
      `corp:53 {\n hosts {\n 10.0.0.9 db.corp\n }\n}\n. {\n${kubernetes}\n}`,
      'db.corp',
      'NOERROR db.corp 3600 10.0.0.9',
    ],
  ])('resolves %s', (_, corefile, name, expected) => expect(ask(corefile, name)).toBe(expected));

  test.each([
    ['. {\n errors\n forwrd . 8.8.8.8\n}', "Corefile:3 - Error during parsing: Unknown directive 'forwrd'"],
    ['. {\n errors\n', "Corefile:2 - Error during parsing: Unexpected EOF, expecting '}'"],
    [
      '. {\n kubernetes {\n pod insecure\n }\n}',
      "plugin/kubernetes: Corefile:2 - Error during parsing: unknown property 'pod'",
    ],
    ['. {\n forward . dns.example\n}', 'plugin/forward: not an IP address or file: "dns.example"'],
    ['. {\n}\n.:53 {\n}', 'cannot serve dns://.:53 - it is already defined'],
  ])('with a mistake is refused: %j', (corefile, problem) => expect(ask(corefile, 'a')).toBe(problem));

  const serverWith = (plugin: string): string => `. {\n${plugin.replace('{', '{\n').replace('}', '\n}')}\n}`;

  test.each([
    ['kubernetes { ttl 7200 }', 'ttl must be in range [0, 3600]: 7200'],
    ['kubernetes { ttl 30s }', 'strconv.Atoi: parsing "30s": invalid syntax'],
    ['kubernetes { pods on }', 'wrong value for pods: on'],
    ['kubernetes { constructor }', "unknown property 'constructor'"],
    ['health { lameduck 5 }', `unable to parse lameduck duration value: '5' : time: missing unit in duration "5"`],
    ['health 8080', 'address 8080: missing port in address'],
    ['forward . 8.8.8.8 { policy roundrobin }', "unknown policy 'roundrobin'"],
    ['forward . 8.8.8.8 { failover SERVFAIL NOERROR }', 'NoError cannot be used in failover'],
    ['forward .', "Wrong argument count or unexpected line ending after '.'"],
    ['cache 30 { disabled success }', "Wrong argument count or unexpected line ending after 'disabled'"],
    ['cache 0', 'cache TTL can not be zero or negative: 0'],
    ['reload 1s', 'interval value must be greater or equal to 2s'],
    ['loadbalance random', 'unknown policy: random'],
  ])('with the wrong value in %s is refused', (plugin, problem) => {
    expect(readCorefile(serverWith(plugin), 'Corefile')).toEqual({
      ok: false,
      problem: expect.stringContaining(problem),
    });
  });

  test.each(['forward . 8.8.8.8 { failover SERVFAIL }', 'kubernetes { startup_timeout 10s }'])(
    'with %s needs a new CoreDNS',
    (plugin) => {
      const isAccepted = (version: string): boolean =>
        readCorefile(serverWith(plugin), 'Corefile', (other) => isBefore(version, other)).ok;
      expect(['1.12.1', '1.14.6'].map(isAccepted)).toEqual([false, true]);
    },
  );
});

test('plugins and options without an effect are named, and a forward to itself is a loop', () => {
  const read = readCorefile('. {\ncache 30\nautopath\nloop\nforward . 127.0.0.1 {\nforce_tcp\n}\n}', 'Corefile');
  const servers = read.ok ? read.servers : [];
  expect(notSimulatedIn(servers)).toEqual(['plugin autopath', 'forward force_tcp']);
  expect(forwardingProblem(servers, [])).toContain('detected for zone "."');
});

test('CoreDNS follows a change of its ConfigMap, and its pods crash if they start with a mistake in it', () => {
  const client = new ClusterClient(bootedCluster({ seed: 7, addons: true }));
  const map = '/api/v1/namespaces/kube-system/configmaps/coredns';
  const pods = '/api/v1/namespaces/kube-system/pods';
  client.patch(map, {
    data: {
      Corefile: `. {\nlog\nrewrite name api.example.org kubernetes.default.svc.cluster.local\n${kubernetes}\nreload\n}`,
    },
  });
  client.run(130);
  const containers = [{ name: 'c', image: 'busybox:1.28', command: ['sh', '-c', 'nslookup api.example.org'] }];
  client.post('/api/v1/namespaces/default/pods', {
    metadata: { name: 'client' },
    spec: { restartPolicy: 'Never', containers },
  });
  client.run(20);
  let log = '';
  client.cluster.apply(
    { type: 'api', request: { method: 'GET', path: '/api/v1/namespaces/default/pods/client/log' } },
    (output) => {
      if (output.type === 'api') log = output.response.raw?.text ?? '';
    },
  );
  client.run(1);
  expect(log).toContain('10.96.0.1');
  client.patch(map, { data: { Corefile: '. {\n nonsense\n}' } });
  const servers = (): readonly Pod[] =>
    client.list<Pod>(pods).filter(({ metadata }) => metadata.name.startsWith('coredns-'));
  for (const { metadata } of servers()) client.delete(`${pods}/${metadata.name}`);
  // Between two back-offs, the status shows the container's end.
  const waiting = new Set<string>();
  for (let seconds = 0; seconds < 60; seconds += 2) {
    client.run(2);
    for (const { metadata, status } of servers())
      if (status.containerStatuses?.[0]?.state?.waiting?.reason === 'CrashLoopBackOff') waiting.add(metadata.name);
  }
  expect(waiting.size).toBe(2);
});
