// Tests the patch of `kubectl apply`: what it changes, deletes and leaves unchanged.
import { describe, expect, test } from 'vitest';
import { threeWayPatch } from './three-way-patch.ts';

const container = (name: string, extra: object = {}): Record<string, unknown> => ({
  name,
  image: `${name}:1`,
  ...extra,
});
const podWith = (...containers: readonly object[]): Record<string, unknown> => ({
  spec: { template: { spec: { containers } } },
});

describe('three-way patch', () => {
  test('is empty when the live object already matches the manifest', () => {
    const wanted = { spec: { replicas: 3 } };
    expect(
      threeWayPatch('Deployment', wanted, wanted, { spec: { replicas: 3, paused: false }, status: { replicas: 3 } }),
    ).toEqual({});
  });

  test.each([
    ['ServiceAccount', 'imagePullSecrets'],
    ['MutatingAdmissionPolicy', 'variables'],
  ])('replaces the whole list of a %s, although other kinds merge their %s', (kind, field) => {
    const [before, after] = [{ [field]: [{ name: 'a' }] }, { [field]: [{ name: 'a' }, { name: 'b' }] }];
    expect(threeWayPatch(kind, before, after, before)).toEqual(after);
  });

  test('changes fields that differ, and keeps fields that were never applied', () => {
    const patch = threeWayPatch(
      'Deployment',
      { spec: { replicas: 3 } },
      { spec: { replicas: 5 } },
      { spec: { replicas: 3, minReadySeconds: 9 } },
    );
    expect(patch).toEqual({ spec: { replicas: 5 } });
  });

  test('deletes fields that were applied before and are missing in the manifest', () => {
    const patch = threeWayPatch(
      'ConfigMap',
      { data: { a: '1', b: '2' } },
      { data: { a: '1' } },
      { data: { a: '1', b: '2', c: '3' } },
    );
    expect(patch).toEqual({ data: { b: null } });
  });

  test('identifies a container by its name and keeps the other one', () => {
    const live = podWith(container('web'), container('proxy'));
    const patch = threeWayPatch(
      'Deployment',
      podWith(container('web')),
      podWith(container('web', { image: 'web:2' })),
      live,
    );
    expect(patch).toEqual({
      spec: {
        template: {
          spec: { containers: [{ name: 'web', image: 'web:2' }], '$setElementOrder/containers': [{ name: 'web' }] },
        },
      },
    });
  });

  test('removes a container with a delete directive', () => {
    const live = podWith(container('web'), container('old'));
    const patch = threeWayPatch('Deployment', live, podWith(container('web')), live);
    expect(patch).toEqual({
      spec: {
        template: {
          spec: { containers: [{ $patch: 'delete', name: 'old' }], '$setElementOrder/containers': [{ name: 'web' }] },
        },
      },
    });
  });

  test('keeps only the sent keys of a strategy, so that a new type does not inherit old settings', () => {
    const live = { spec: { strategy: { type: 'RollingUpdate', rollingUpdate: { maxSurge: '25%' } } } };
    const patch = threeWayPatch('Deployment', {}, { spec: { strategy: { type: 'Recreate' } } }, live);
    expect(patch).toEqual({ spec: { strategy: { type: 'Recreate', $retainKeys: ['type'] } } });
  });

  test('replaces atomic lists as a whole, and merges `ports` only where the API does', () => {
    const live = { spec: { ports: [{ port: 80, protocol: 'TCP', nodePort: 30000 }], externalIPs: ['192.0.2.1'] } };
    const wanted = { spec: { ports: [{ port: 80, name: 'http' }], externalIPs: ['192.0.2.2'] } };
    expect(threeWayPatch('Service', {}, wanted, live)).toEqual({
      spec: {
        ports: [{ port: 80, name: 'http' }],
        '$setElementOrder/ports': [{ port: 80 }],
        externalIPs: ['192.0.2.2'],
      },
    });
    expect(threeWayPatch('EndpointSlice', {}, { ports: [{ port: 81 }] }, { ports: [{ port: 80 }] })).toEqual({
      ports: [{ port: 81 }],
    });
  });

  test('removes a field that is null in the manifest', () => {
    expect(threeWayPatch('Deployment', {}, { spec: { paused: null } }, { spec: { paused: true } })).toEqual({
      spec: { paused: null },
    });
    expect(threeWayPatch('Deployment', {}, { spec: { paused: null } }, { spec: {} })).toEqual({});
  });
});

test('leaves unchanged ports out of the patch if they share a number, as those of CoreDNS do', () => {
  const ports = ['UDP', 'TCP'].map((protocol) => ({ containerPort: 53, protocol }));
  const dns = (replicas: number) => ({
    spec: { replicas, template: { spec: { containers: [{ name: 'dns', ports }] } } },
  });
  expect(threeWayPatch('Deployment', dns(1), dns(2), dns(1))).toEqual({ spec: { replicas: 2 } });
});
