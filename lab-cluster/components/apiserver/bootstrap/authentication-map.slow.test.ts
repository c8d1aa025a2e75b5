// Tests the ConfigMap that tells aggregated servers which client certificates to trust.
import { expect, it } from 'vitest';
import type { ConfigMap } from '../../../api/core/config-map/kind.ts';
import type { ClusterOptions } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';
import { createAuthority } from '../../../base/x509/authority.ts';
import { createFrontProxyAuthority } from '../../../base/x509/front-proxy.ts';

const PATH = '/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication';
const OTHER = createAuthority(99).certificate;
const DATA = {
  'client-ca-file': createAuthority(1).certificate,
  'requestheader-allowed-names': '["front-proxy-client"]',
  'requestheader-client-ca-file': createFrontProxyAuthority(),
  'requestheader-extra-headers-prefix': '["X-Remote-Extra-"]',
  'requestheader-group-headers': '["X-Remote-Group"]',
  'requestheader-username-headers': '["X-Remote-User"]',
};

const start = (options: ClusterOptions = {}): ClusterClient =>
  new ClusterClient(bootedCluster({ workers: 1, ...options }));

function mapAfter(client: ClusterClient, seconds: number): ConfigMap {
  client.run(seconds);
  return client.get<ConfigMap>(PATH);
}

function restarted({ cluster }: ClusterClient, options: ClusterOptions = {}): ClusterClient {
  return start({ ...options, resume: cluster.save() as NonNullable<ClusterOptions['resume']> });
}

it.each(['managed', 'stacked'])(
  'a new cluster of the preset %s has it, and a restart does not write it again',
  (preset) => {
    const client = start({ preset });
    const map = mapAfter(client, 0);
    expect(map.data).toEqual(DATA);
    expect(mapAfter(restarted(client, { preset }), 1)).toEqual(map);
  },
);

it('keeps added certificates and names, restores its own, and drops unknown keys', () => {
  const client = start();
  const added = {
    'requestheader-allowed-names': '["mine"]',
    'requestheader-uid-headers': '["X-Remote-Uid"]',
    'client-ca-file': OTHER,
  };
  client.patch(PATH, {
    data: { ...added, 'requestheader-group-headers': '[', 'requestheader-client-ca-file': null, colour: 'red' },
  });
  expect(mapAfter(client, 1).data).toEqual({
    ...DATA,
    ...added,
    'requestheader-allowed-names': '["mine","front-proxy-client"]',
    'client-ca-file': OTHER + DATA['client-ca-file'],
  });
});

it('creates it again after its deletion, with the same owner of its fields', () => {
  const client = start();
  const owners = ({ metadata }: ConfigMap): unknown => metadata.managedFields?.map((entry) => ({ ...entry, time: '' }));
  const first = mapAfter(client, 0);
  client.delete(PATH);
  const second = mapAfter(client, 1);
  expect(second.data).toEqual(DATA);
  expect(owners(second)).toEqual(owners(first));
});

it('creates it in a saved cluster that lacks it', () => {
  const client = start();
  client.delete(PATH);
  expect(client.get(PATH).kind).toBe('Status');
  expect(mapAfter(restarted(client), 1).data).toEqual(DATA);
});

it('adds the authority of another server that opens the saved cluster', () => {
  const { data } = mapAfter(restarted(start(), { rootCertificate: OTHER }), 1);
  expect(data?.['client-ca-file']).toBe(DATA['client-ca-file'] + OTHER);
});

it('retries while admission rejects its write', () => {
  const client = start();
  const quotas = '/api/v1/namespaces/kube-system/resourcequotas';
  client.post(quotas, { metadata: { name: 'none' }, spec: { hard: { configmaps: '0' } } });
  client.run(1);
  client.delete(PATH);
  expect(mapAfter(client, 5).kind).toBe('Status');
  client.delete(`${quotas}/none`);
  expect(mapAfter(client, 10).data).toEqual(DATA);
});
