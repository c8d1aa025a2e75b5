// Tests the image files of cert-manager in a whole cluster. Node's own X.509 code checks the certificates.
import { createPrivateKey, X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import type { Secret } from '../../api/core/secret/kind.ts';
import { latinOfBase64 } from '../../base/text/base64.ts';
import { ImageCatalogue } from '../node/images/image-catalogue.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../testing/fixtures/cluster-client.ts';
import {
  conditionOf,
  defineCustomKind,
  eventsAbout,
  startOperatorPod,
  type WithStatus,
} from '../../testing/fixtures/operator-lab.ts';
import { answerReview } from './answer-review.ts';

const API = '/apis/cert-manager.io/v1/namespaces/default';
const client = new ClusterClient(bootedCluster());
for (const kind of ['Certificate', 'CertificateRequest', 'Issuer'])
  defineCustomKind(client, `${kind.toLowerCase()}s.cert-manager.io`, kind);
defineCustomKind(client, 'clusterissuers.cert-manager.io', 'ClusterIssuer', { scope: 'Cluster' });
startOperatorPod(client, 'controller', { image: 'quay.io/jetstack/cert-manager-controller:v1.19.1' });
startOperatorPod(client, 'injector', { image: 'quay.io/jetstack/cert-manager-cainjector:v1.19.1' });
client.run(20);

function create(kind: string, name: string, spec: object): void {
  client.post(`${API}/${kind.toLowerCase()}s`, { apiVersion: 'cert-manager.io/v1', kind, metadata: { name }, spec });
  client.run(1);
}

const fileOf = (secret: string, name: string): string =>
  latinOfBase64(client.get<Secret>(`/api/v1/namespaces/default/secrets/${secret}`).data?.[name]);
const certificateIn = (secret: string): X509Certificate => new X509Certificate(fileOf(secret, 'tls.crt'));

test('a private authority issues and renews certificates', () => {
  // A Certificate waits for its issuer, and its request says why.
  const spec = {
    secretName: 'root',
    commonName: 'Root',
    isCA: true,
    privateKey: { algorithm: 'RSA' },
    issuerRef: { name: 'self' },
  };
  create('Certificate', 'root', spec);
  expect(conditionOf(client, `${API}/certificates/root`, 'Ready')).toMatchObject({
    status: 'False',
    reason: 'DoesNotExist',
  });
  expect(conditionOf(client, `${API}/certificaterequests/root-1`, 'Ready')?.message).toBe(
    'Referenced "Issuer" not found: issuer.cert-manager.io "self" not found',
  );
  create('Issuer', 'self', { selfSigned: {} });
  expect(conditionOf(client, `${API}/certificates/root`, 'Ready')?.status).toBe('True');
  expect(certificateIn('root').ca).toBe(true);
  expect(eventsAbout(client, 'root').join()).toContain('Simulated: kubelab simulates cert-manager.');

  // A CA issuer signs a certificate that verifies and fits its key.
  create('Issuer', 'ca', { ca: { secretName: 'root' } });
  create('Certificate', 'web', {
    secretName: 'web',
    dnsNames: ['a.example'],
    ipAddresses: ['10.0.0.1'],
    duration: '1h',
    renewBefore: '59m',
    issuerRef: { name: 'ca' },
  });
  const [web, root] = [certificateIn('web'), certificateIn('root')];
  expect([
    web.checkIssued(root),
    web.verify(root.publicKey),
    web.checkPrivateKey(createPrivateKey(fileOf('web', 'tls.key'))),
  ]).toEqual([true, true, true]);
  expect(web.subjectAltName).toBe('DNS:a.example, IP Address:10.0.0.1');
  expect(fileOf('web', 'ca.crt')).toBe(fileOf('root', 'tls.crt'));

  // It is issued again after a change, the loss of its Secret, and at its renewal time.
  const revision = (): unknown => client.get<WithStatus>(`${API}/certificates/web`).status?.['revision'];
  client.patch(`${API}/certificates/web`, { spec: { dnsNames: ['b.example'] } }, 'merge');
  client.run(1);
  expect([revision(), certificateIn('web').checkHost('b.example')]).toEqual([2, 'b.example']);
  client.delete('/api/v1/namespaces/default/secrets/web');
  client.run(1);
  expect(revision()).toBe(3);
  client.run(65);
  expect(revision()).toBe(4);
  const requests = client.list(`${API}/certificaterequests`).map(({ metadata }) => metadata.name);
  expect(requests.filter((name) => name.startsWith('web'))).toEqual(['web-4']);

  // The injector copies the authority into a webhook configuration.
  const path = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
  client.post(path, {
    metadata: { name: 'shop', annotations: { 'cert-manager.io/inject-ca-from': 'default/web' } },
    webhooks: [
      {
        name: 'a.shop.example',
        clientConfig: { url: 'https://example.com' },
        sideEffects: 'None',
        admissionReviewVersions: ['v1'],
      },
    ],
  });
  client.run(1);
  const caBundle = client.get<Secret>('/api/v1/namespaces/default/secrets/root').data?.['tls.crt'];
  expect(client.get(`${path}/shop`)).toMatchObject({ webhooks: [{ clientConfig: { caBundle } }] });
});

test('an annotated Ingress gets a certificate from an ACME issuer', () => {
  create('Issuer', 'acme', { acme: { server: 'https://example.com', privateKeySecretRef: { name: 'account' } } });
  client.post('/apis/networking.k8s.io/v1/namespaces/default/ingresses', {
    metadata: { name: 'shop', annotations: { 'cert-manager.io/issuer': 'acme' } },
    spec: { tls: [{ hosts: ['shop.example'], secretName: 'shop-tls' }], rules: [{ host: 'shop.example' }] },
  });
  client.run(1);
  expect(certificateIn('shop-tls')).toMatchObject({
    issuer: 'CN=Simulated ACME authority',
    subjectAltName: 'DNS:shop.example',
  });
});

test('the webhook rejects a Certificate without names, or with a lifetime below an hour', () => {
  const webhook = new ImageCatalogue().find('quay.io/jetstack/cert-manager-webhook');
  const rules = webhook !== undefined && 'definition' in webhook ? webhook.definition.webhookRules : undefined;
  const answerTo = (spec: object): string | undefined => {
    const review = { kind: 'AdmissionReview', request: { kind: { kind: 'Certificate' }, object: { spec } } };
    const answer = answerReview('/validate', JSON.stringify(review), rules).next();
    return answer.done === true ? answer.value?.text : undefined;
  };
  expect(answerTo({ dnsNames: ['a.example'] })).toContain('"allowed":true');
  expect(answerTo({ dnsNames: [] })).toContain('at least one of commonName');
  expect(answerTo({ commonName: 'a', duration: '5m' })).toContain('certificate duration must be greater than 1h0m0s');
});
