// Tests the simulated internet in whole clusters: names, web pages and ping from pods, what policies allow, and cut
// cables.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const core = '/api/v1/namespaces/default';
const policies = '/apis/networking.k8s.io/v1/namespaces/default/networkpolicies';

function ask(cluster: Cluster, method: 'GET' | 'POST', path: string, body?: unknown): string {
  let answer = '';
  cluster.apply({ type: 'api', request: { method, path, ...(body === undefined ? {} : { body }) } }, (output) => {
    if (output.type === 'api') answer = output.response.raw?.text ?? JSON.stringify(output.response.body);
  });
  cluster.runUntil(cluster.nowUs + 1_000_000);
  return answer;
}

interface Running {
  readonly image?: string;
  readonly seconds?: number;
  readonly spec?: object;
}

let pods = 0;

/** The output of a script in a new pod with the label `app: NAME`. */
function run(
  cluster: Cluster,
  app: string,
  script: string,
  { image = 'busybox', seconds = 20, spec = {} }: Running = {},
): string {
  const name = `${app}-${++pods}`;
  const containers = [{ name: 'c', image, command: ['sh', '-c', script] }];
  ask(cluster, 'POST', `${core}/pods`, {
    metadata: { name, labels: { app } },
    spec: { restartPolicy: 'Never', containers, ...spec },
  });
  cluster.runUntil(cluster.nowUs + seconds * 1_000_000);
  return ask(cluster, 'GET', `${core}/pods/${name}/log`);
}

const curl = { image: 'curlimages/curl' };

let cluster: Cluster;
beforeAll(() => {
  cluster = bootedCluster({ seed: 7, addons: true });
});

describe('a program in a pod', () => {
  test('downloads the home page of a site, but no other file', () => {
    const output = run(
      cluster,
      'web',
      'wget -qO- http://info.cern.ch; wget -O /tmp/f https://github.com/a/b.tar.gz 2>&1 | tail -1; ls /tmp',
    );
    expect(output).toContain('<h1>info.cern.ch</h1>\n<p>kubelab simulates this page.');
    expect(output).toMatch(
      /wget: server returned error: HTTP\/1.1 404 Not Found in the simulated internet of kubelab\n$/,
    );
  });

  test('follows the redirects of a site, and accepts its certificate', () => {
    const format = "-s -o /dev/null -w '%{http_code} %{redirect_url}\\n'";
    const script = `curl ${format} http://kubernetes.io; curl ${format} https://google.com/search; curl -sL http://github.com | grep h1; curl -sI https://www.google.com | head -1; curl -sS https://192.0.2.100 2>&1 | head -1`;
    expect(run(cluster, 'curl', script, curl).split('\n')).toEqual([
      '301 https://kubernetes.io/',
      '301 https://www.google.com/search',
      '<h1>github.com</h1>',
      'HTTP/1.1 200 OK\r',
      "curl: (60) SSL: no alternative certificate subject name matches target host name '192.0.2.100'",
      '',
    ]);
  });

  test('resolves public names with the DNS server of the cluster, of the node, and with a public one', () => {
    const ownPolicy = { dnsPolicy: 'Default' };
    expect(run(cluster, 'dns', 'nslookup kubernetes.io')).toContain('Address: 192.0.2.106\n');
    expect(run(cluster, 'dns', 'nslookup example.com; cat /etc/resolv.conf', { spec: ownPolicy })).toMatch(
      /Address: 192\.0\.2\.100\n.*nameserver 192\.0\.2\.53\n/s,
    );
    expect(run(cluster, 'dns', 'nslookup example.com 8.8.8.8; nslookup nosuch.example 1.1.1.1')).toMatch(
      /Address: 192\.0\.2\.100\n.*can't find nosuch\.example: NXDOMAIN/s,
    );
  });

  test('pings public addresses', () => {
    const output = run(
      cluster,
      'ping',
      'ping -c 2 8.8.8.8; ping -c 1 www.google.com | head -1; ping -c 1 -W 1 192.0.2.7 | grep loss',
    );
    expect(output).toContain('2 packets transmitted, 2 packets received, 0% packet loss');
    expect(output).toContain('PING www.google.com (192.0.2.105): 56 data bytes\n');
    expect(output).toContain('1 packets transmitted, 0 packets received, 100% packet loss');
  });

  test('reaches a site through an ExternalName Service', () => {
    const spec = { type: 'ExternalName', externalName: 'example.com' };
    ask(cluster, 'POST', `${core}/services`, { metadata: { name: 'outside' }, spec });
    expect(run(cluster, 'alias', 'wget -qO- http://outside | grep h1')).toBe('<h1>example.com</h1>\n');
  });
});

test('the path of a packet shows the node’s address as its source outside the cluster', () => {
  const startUs = cluster.nowUs;
  run(cluster, 'path', 'wget -qO- http://example.com');
  const packets = cluster.spans(startUs, cluster.nowUs, 10_000, false).filter(({ kind }) => kind === 'packet');
  expect(packets.find(({ component }) => component === 'Internet')).toMatchObject({
    did: 'answers the request',
    saw: expect.stringMatching(/^10\.0\.1\.\d:\d+ → 192\.0\.2\.100:80$/),
  });
  expect(packets.some(({ did }) => did === 'passes the packet on to the internet')).toBe(true);
});

describe('an egress policy', () => {
  const create = (app: string, egress: readonly object[]): void => {
    const spec = { podSelector: { matchLabels: { app } }, policyTypes: ['Egress'], egress };
    ask(cluster, 'POST', policies, { metadata: { name: app }, spec });
  };
  const dns = { ports: [{ protocol: 'UDP', port: 53 }] };
  const request = (site: string): string => `curl -s -m 3 -o /dev/null -w '%{http_code}\\n' ${site}`;

  test('that allows nothing blocks names, addresses and ping', () => {
    create('closed', []);
    const output = run(
      cluster,
      'closed',
      'wget -T 3 -qO- http://192.0.2.100 2>&1; ping -c 1 -W 1 8.8.8.8 | grep -o "100%"; nslookup example.com',
    );
    expect(output).toMatch(/^wget: download timed out\n100%\n/);
    expect(output).not.toContain('192.0.2.100\n');
  });

  test('without a rule for DNS blocks names, but not addresses', () => {
    create('nameless', [{ to: [{ ipBlock: { cidr: '192.0.2.0/24' } }], ports: [{ port: 80 }] }]);
    const output = run(cluster, 'nameless', `${request('http://192.0.2.100')}; ${request('http://example.com')}`, curl);
    expect(output).toBe('200\n000\n');
  });

  test('with exceptions blocks only these', () => {
    create('picky', [dns, { to: [{ ipBlock: { cidr: '0.0.0.0/0', except: ['192.0.2.105/32'] } }] }]);
    const output = run(
      cluster,
      'picky',
      `${request('https://example.com')}; ${request('https://www.google.com')}`,
      curl,
    );
    expect(output).toBe('200\n000\n');
  });
});

test('a pod on an unplugged node does not reach the internet', () => {
  const spec = { nodeName: 'node-2' };
  const script =
    'sleep 10; wget -T 5 -qO- http://192.0.2.100 2>&1; ping -c 1 -W 1 8.8.8.8 | grep -o "100%"; sleep 30; wget -qO- http://192.0.2.100 | grep h1';
  const name = 'cut';
  const containers = [{ name: 'c', image: 'busybox', command: ['sh', '-c', script] }];
  ask(cluster, 'POST', `${core}/pods`, { metadata: { name }, spec: { ...spec, restartPolicy: 'Never', containers } });
  cluster.runUntil(cluster.nowUs + 5_000_000);
  cluster.apply({ type: 'machine', machine: 'node-2', change: 'unplug' });
  cluster.runUntil(cluster.nowUs + 25_000_000);
  cluster.apply({ type: 'machine', machine: 'node-2', change: 'plugIn' });
  cluster.runUntil(cluster.nowUs + 60_000_000);
  expect(ask(cluster, 'GET', `${core}/pods/${name}/log`)).toMatch(/^wget: .*\n100%\n<h1>example\.com<\/h1>\n$/);
});
