// Tests what stands in for a manifest that SOPS has encrypted.
import { expect, test } from 'vitest';
import { manifest, workload } from './links/testing.ts';
import { isSops, isSopsText, sopsStandIn, withMadeUpValues } from './sops.ts';
import { applicationOf } from './testing.ts';

const cipher = (type = 'str'): string => `ENC[AES256_GCM,data:AAAA,type:${type}]`;
const secret = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'a', annotations: { b: 'c' } },
  sops: { mac: cipher() },
};

test('recognises the field that SOPS adds', () => {
  expect([{ mac: '' }, { version: '' }, { enabled: true }, true].map((sops) => isSops({ sops }))).toEqual([
    true,
    true,
    false,
    false,
  ]);
  expect([`a: ${cipher()}`, 'sops: {}'].map(isSopsText)).toEqual([true, false]);
});

test('makes up values of the encrypted types', () => {
  const list = [cipher('int'), cipher('bool'), cipher(), 'plain', null];
  expect(withMadeUpValues({ sops: {}, list, binaryData: { a: cipher() } })).toEqual({
    list: [1, false, 'encrypted', 'plain', null],
    binaryData: { a: 'ZW5jcnlwdGVk' },
  });
});

test('only a Secret or ConfigMap with a plain name gets made-up values', () => {
  const data = { a: cipher() };
  expect(sopsStandIn({ ...secret, data, stringData: { '.dockercfg': cipher() } })).toMatchObject({
    metadata: { name: 'a', annotations: { b: 'c', 'kubelab.example/encrypted': 'sops' } },
    data: { a: 'ZW5jcnlwdGVk' },
    stringData: { '.dockercfg': '{"auths":{}}' },
  });
  expect(sopsStandIn({ ...secret, kind: 'Boat' })).toEqual({ ...secret, kind: 'Boat', sops: undefined });
  expect(sopsStandIn({ ...secret, kind: 'Boat', data })).toBeUndefined();
  expect(sopsStandIn({ ...secret, metadata: { name: cipher() } })).toBeUndefined();
});

test('no rule reads a made-up value', () => {
  const annotations =
    'annotations: {nginx.ingress.kubernetes.io/auth-type: basic, nginx.ingress.kubernetes.io/auth-secret: a}';
  const manifests = [
    JSON.stringify({ ...secret, stringData: { DB_HOST: cipher(), auth: cipher() } }),
    workload('web', 'image: shop, envFrom: [{secretRef: {name: a}}]'),
    manifest('Ingress', 'web', 'spec: {ingressClassName: nginx, rules: [{host: a.example}]}', annotations),
  ];
  const application = applicationOf(manifests.join('\n---\n'));
  const links = application.around.objects
    .flatMap((object) => application.linksOf(object))
    .filter(({ wants }) => /^Se(?:cret|rvice)$/.test(wants.kind));
  expect(links.map(({ state, wants }) => `${state} ${wants.name}`)).toEqual(['whole a', 'whole a']);
});
