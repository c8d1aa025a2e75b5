// Tests in a whole cluster what keeps a deleted namespace, and what its conditions say.
import { expect, test } from 'vitest';
import type { Namespace } from '../../../api/core/namespace/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { DEFINITIONS, definitionManifest } from '../../../testing/fixtures/definitions.ts';
import { WebhookLab } from '../../../testing/fixtures/webhook-lab.ts';

const DOCK = '/api/v1/namespaces/dock';

function conditionsOf(lab: WebhookLab): Readonly<Record<string, string | undefined>> {
  const { conditions = [] } = (lab.ask({ method: 'GET', path: DOCK }).body as Namespace).status;
  return Object.fromEntries(
    conditions.map(({ type, status, message }) => [type, status === 'True' ? message : status]),
  );
}

test('a namespace stays while the conversion webhook of its objects is down, and goes within a minute of its return', () => {
  const lab = new WebhookLab(bootedCluster({ workers: 1 }));
  const webhook = { clientConfig: { url: 'https://localhost:8443/convert' }, conversionReviewVersions: ['v1'] };
  const versions = [{}, { name: 'v2', storage: false }];
  lab.post(
    DEFINITIONS,
    definitionManifest('Boat', { versions, spec: { conversion: { strategy: 'Webhook', webhook } } }),
  );
  lab.post('/api/v1/namespaces', { metadata: { name: 'dock' } });
  lab.run(1);
  lab.post('/apis/harbor.example/v1/namespaces/dock/boats', {
    apiVersion: 'harbor.example/v1',
    kind: 'Boat',
    metadata: { name: 'ada' },
  });
  lab.responders.set('convert', () => ({ ok: false, problem: 'connection refused', tookMs: 1 }));
  lab.ask({ method: 'DELETE', path: DOCK });
  lab.run(400);
  expect(conditionsOf(lab)['NamespaceDeletionContentFailure']).toMatch(
    /^Failed to delete all resource types, 1 remaining: conversion webhook for harbor.example\/v1, Kind=Boat failed: /,
  );
  lab.responders.set('convert', (review) => {
    const { objects, desiredAPIVersion: apiVersion } = review as unknown as {
      objects: KubeObject[];
      desiredAPIVersion: string;
    };
    return { result: { status: 'Success' }, convertedObjects: objects.map((object) => ({ ...object, apiVersion })) };
  });
  lab.run(61);
  expect(lab.ask({ method: 'GET', path: DOCK }).code).toBe(404);
});

test('the conditions of an empty namespace that another finalizer keeps name no content', () => {
  const lab = new WebhookLab(bootedCluster({ workers: 1 }));
  const finalizers = ['example.com/hold'];
  lab.post('/api/v1/namespaces', { metadata: { name: 'dock', finalizers } });
  lab.post(`${DOCK}/configmaps`, { metadata: { name: 'held', finalizers } });
  lab.ask({ method: 'DELETE', path: DOCK });
  lab.run(12);
  expect(conditionsOf(lab)['NamespaceContentRemaining']).toContain('configmaps. has 1 resource instances');
  lab.patch(`${DOCK}/configmaps/held`, { metadata: { finalizers: null } });
  lab.run(9);
  expect(Object.values(conditionsOf(lab))).toEqual(['False', 'False', 'False', 'False', 'False']);
});
