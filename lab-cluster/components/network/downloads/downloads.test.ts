// Tests which URLs the simulated internet has, and the objects in their manifests.
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { downloads } from './downloads.ts';

const RAW = 'https://raw.githubusercontent.com';

test.each([
  [`${RAW}/coreos/flannel/master/Documentation/kube-flannel.yml`, 'DaemonSet'],
  ['https://docs.projectcalico.org/manifests/calico.yaml', 'DaemonSet'],
  [`${RAW}/projectcalico/calico/v3.30.0/manifests/operator-crds.yaml`, 'CustomResourceDefinition'],
  [`${RAW}/projectcalico/calico/v3.30.0/manifests/tigera-operator.yaml`, 'Deployment'],
  [`${RAW}/projectcalico/calico/refs/heads/master/manifests/custom-resources.yaml`, 'Installation'],
  [`${RAW}/metallb/metallb/v0.14.9/config/manifests/metallb-native.yaml`, 'ValidatingWebhookConfiguration'],
  [
    'https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.0/standard-install.yaml',
    'CustomResourceDefinition',
  ],
  [`${RAW}/rancher/local-path-provisioner/v0.0.30/deploy/local-path-storage.yaml`, 'StorageClass'],
  [`${RAW}/kubernetes/ingress-nginx/main/deploy/static/provider/cloud/deploy.yaml`, 'Service'],
])('%s is a stand-in that ends with a %s, and sets no default class', (url, kind) => {
  const text = downloads.find(url) ?? '';
  const documents = parseAllDocuments(text);
  expect(text).toMatch(/^# A short stand-in/);
  expect(documents.flatMap(({ errors }) => errors)).toEqual([]);
  expect(documents.at(-1)?.get('kind')).toBe(kind);
  expect(text).not.toContain('is-default-class');
});

test('ingress-nginx for bare metal has a node port', () => {
  expect(downloads.find(`${RAW}/kubernetes/ingress-nginx/main/deploy/static/provider/baremetal/deploy.yaml`)).toContain(
    'type: NodePort',
  );
});

test.each(['https://example.com/calico.yaml', `${RAW}/projectcalico/calico/v3/manifests/calicoXyaml`])(
  '%s does not exist',
  (url) => {
    expect(downloads.find(url)).toBeUndefined();
  },
);
