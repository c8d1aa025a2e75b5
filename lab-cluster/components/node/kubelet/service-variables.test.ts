// Tests the variables that tell containers the addresses of Services.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Service } from '../../../api/core/service/types.ts';
import type { Cluster } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const user = { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] };
const SCRIPT = 'printenv | grep -E "^(KUBERNETES|WEB_DB|LATER|HEADLESS|MINE)_" | sort';

let cluster: Cluster;

function create(plural: string, body: object, namespace = 'default'): void {
  const path = namespace === '' ? `/api/v1/${plural}` : `/api/v1/namespaces/${namespace}/${plural}`;
  cluster.apply(
    { type: 'api', request: { method: 'POST', path, body: { apiVersion: 'v1', ...body }, user } },
    (output) => {
      if (output.type === 'api') expect(output.response.code).toBe(201);
    },
  );
  cluster.runUntil(cluster.nowUs + 1_000_000);
}

function createPod(name: string, { namespace = 'default', container = {}, spec = {} }): void {
  const containers = [{ name: 'c', image: 'busybox', command: ['sh', '-c', SCRIPT], ...container }];
  create('pods', { kind: 'Pod', metadata: { name }, spec: { restartPolicy: 'Never', ...spec, containers } }, namespace);
}

function logOf(name: string, namespace = 'default'): readonly string[] {
  let text = '';
  const path = `/api/v1/namespaces/${namespace}/pods/${name}/log`;
  cluster.apply({ type: 'api', request: { method: 'GET', path, user } }, (output) => {
    if (output.type === 'api') text = output.response.raw?.text ?? '';
  });
  cluster.runUntil(cluster.nowUs + 1_000_000);
  return text.trimEnd().split('\n');
}

function addressOf(service: string): string {
  return (cluster.objectAt(`services/default/${service}`) as Service | undefined)?.spec.clusterIP ?? '';
}

describe('a container', () => {
  beforeAll(() => {
    cluster = bootedCluster();
    const ports = [
      { name: 'sql', port: 5432 },
      { name: 'dns-udp', port: 53, protocol: 'UDP' },
    ];
    create('services', { kind: 'Service', metadata: { name: 'web-db' }, spec: { ports } });
    create('services', {
      kind: 'Service',
      metadata: { name: 'headless' },
      spec: { clusterIP: 'None', ports: [{ port: 1 }] },
    });
    create('namespaces', { kind: 'Namespace', metadata: { name: 'other' } }, '');
    createPod('all', {});
    createPod('none', { spec: { enableServiceLinks: false } });
    createPod('elsewhere', { namespace: 'other' });
    const env = [
      { name: 'WEB_DB_SERVICE_HOST', value: 'mine' },
      { name: 'MINE_URL', value: 'http://$(WEB_DB_SERVICE_HOST):$(WEB_DB_SERVICE_PORT_SQL)' },
    ];
    createPod('own', { container: { env, command: ['echo', '$(MINE_URL)', '$(WEB_DB_PORT_5432_TCP_PROTO)'] } });
    cluster.runUntil(cluster.nowUs + 10_000_000);
    create('services', { kind: 'Service', metadata: { name: 'later' }, spec: { ports: [{ port: 80 }] } });
    cluster.runUntil(cluster.nowUs + 5_000_000);
  });

  test('gets the variables of the Services that its namespace has at its start, and of the API server', () => {
    const ip = addressOf('web-db');
    const master = addressOf('kubernetes');
    expect(logOf('all')).toEqual([
      `KUBERNETES_PORT=tcp://${master}:443`,
      `KUBERNETES_PORT_443_TCP=tcp://${master}:443`,
      `KUBERNETES_PORT_443_TCP_ADDR=${master}`,
      'KUBERNETES_PORT_443_TCP_PORT=443',
      'KUBERNETES_PORT_443_TCP_PROTO=tcp',
      `KUBERNETES_SERVICE_HOST=${master}`,
      'KUBERNETES_SERVICE_PORT=443',
      'KUBERNETES_SERVICE_PORT_HTTPS=443',
      `WEB_DB_PORT=tcp://${ip}:5432`,
      `WEB_DB_PORT_53_UDP=udp://${ip}:53`,
      `WEB_DB_PORT_53_UDP_ADDR=${ip}`,
      'WEB_DB_PORT_53_UDP_PORT=53',
      'WEB_DB_PORT_53_UDP_PROTO=udp',
      `WEB_DB_PORT_5432_TCP=tcp://${ip}:5432`,
      `WEB_DB_PORT_5432_TCP_ADDR=${ip}`,
      'WEB_DB_PORT_5432_TCP_PORT=5432',
      'WEB_DB_PORT_5432_TCP_PROTO=tcp',
      `WEB_DB_SERVICE_HOST=${ip}`,
      'WEB_DB_SERVICE_PORT=5432',
      'WEB_DB_SERVICE_PORT_DNS_UDP=53',
      'WEB_DB_SERVICE_PORT_SQL=5432',
    ]);
  });

  test.each([
    ['of a pod without service links', 'none', 'default'],
    ['in a namespace without Services', 'elsewhere', 'other'],
  ])('%s gets only the variables of the API server', (_, name, namespace) => {
    const names = logOf(name, namespace).map((line) => line.replace(/=.*/, ''));
    expect(names).toHaveLength(8);
    expect(names.filter((each) => !each.startsWith('KUBERNETES_'))).toEqual([]);
  });

  test('can use them in its own variables and command, and its own values win', () => {
    expect(logOf('own')).toEqual(['http://mine:5432 tcp']);
  });
});
