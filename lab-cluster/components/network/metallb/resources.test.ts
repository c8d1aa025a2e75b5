// Tests in a whole cluster how MetalLB follows its custom resources.
import { expect, test } from 'vitest';
import type { Service } from '../../../api/core/service/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';
import { deploymentManifest } from '../../../testing/fixtures/manifests.ts';
import { defineCustomKind, eventsAbout, startOperatorPod } from '../../../testing/fixtures/operator-lab.ts';

const API = '/apis/metallb.io/v1beta1/namespaces/default';
const SERVICES = '/api/v1/namespaces/default/services';

test('a pool gives a Service its address, and an advertisement makes a speaker announce it', () => {
  const client = new ClusterClient(bootedCluster({ preset: 'kubeadm' }));
  const create = (kind: string, name: string, spec: object): void => {
    client.post(`${API}/${kind.toLowerCase()}s`, { apiVersion: 'metallb.io/v1beta1', kind, metadata: { name }, spec });
    client.run(2);
  };
  const address = (): string | undefined => client.get<Service>(`${SERVICES}/web`).status.loadBalancer.ingress?.[0]?.ip;
  const isAnnounced = (): boolean => eventsAbout(client, 'web').some((text) => text.startsWith('nodeAssigned'));
  for (const kind of ['IPAddressPool', 'L2Advertisement'])
    defineCustomKind(client, `${kind.toLowerCase()}s.metallb.io`, kind, { version: 'v1beta1' });
  for (const name of ['controller', 'speaker'])
    startOperatorPod(client, name, { image: `quay.io/metallb/${name}:v0.15.3`, ports: [{ containerPort: 7472 }] });
  client.post('/apis/apps/v1/namespaces/default/deployments', deploymentManifest('web', 1));
  client.post(SERVICES, {
    metadata: { name: 'web' },
    spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80 }] },
  });
  client.run(30);
  create('IPAddressPool', 'elsewhere', { addresses: ['10.0.251.0/28'], serviceAllocation: { namespaces: ['shop'] } });
  expect(address()).toBeUndefined();
  create('IPAddressPool', 'first', { addresses: ['10.0.250.5-10.0.250.9', 'fc00::/124'] });
  expect([address(), isAnnounced()]).toEqual(['10.0.250.5', false]);
  create('L2Advertisement', 'all', { ipAddressPools: ['first'] });
  expect(isAnnounced()).toBe(true);
  client.patch(`${API}/ipaddresspools/first`, { spec: { addresses: ['10.0.250.32/28'] } }, 'merge');
  client.run(2);
  expect(address()).toBe('10.0.250.32');
});
