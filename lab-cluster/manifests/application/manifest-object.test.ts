// Tests which manifests become objects that the rules can trust.
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { objectOfManifest } from './manifest-object.ts';

const objectOf = (type: string, fields: string): unknown =>
  objectOfManifest(parse(`{${type}, metadata: {name: a}, ${fields}}`));
const route = 'apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute';

test('a Secret has its stringData, and the same values in data', () => {
  expect(objectOf('apiVersion: v1, kind: Secret', 'stringData: {k: v}')).toMatchObject({
    data: { k: 'dg==' },
    stringData: { k: 'v' },
  });
});

test('a route keeps its fields, except those that are null', () => {
  expect(objectOf(route, 'spec: {parentRefs: null, rules: [{backendRefs: [{name: web, port: 80}]}]}')).toEqual({
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'HTTPRoute',
    metadata: { name: 'a' },
    spec: { rules: [{ backendRefs: [{ name: 'web', port: 80 }] }] },
  });
});

test.each([
  ['a route without a spec', route, 'data: {}'],
  ['a route with a map instead of a list', route, 'spec: {rules: {backendRefs: []}}'],
  ['a route with an empty item', route, 'spec: {parentRefs: [null]}'],
  ['a version that Kubernetes has removed', 'apiVersion: apps/v1beta1, kind: Deployment', 'spec: {template: 5}'],
  [
    'a built-in kind in the group of the Gateway API',
    'apiVersion: gateway.networking.k8s.io/v1, kind: Service',
    'spec: {}',
  ],
  ['an invalid object', 'apiVersion: v1, kind: Pod', 'spec: {containers: []}'],
  ['a field of the wrong type', 'apiVersion: v1, kind: Service', 'spec: {ports: 80}'],
])('%s is no object', (_, type, fields) => {
  expect(objectOf(type, fields)).toBeUndefined();
});
