// Tests what the API server accepts from the webhooks of a custom resource with two versions.
import { beforeEach, describe, expect, it } from 'vitest';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { messageOf, patching, WebhookLab } from '../../../testing/fixtures/webhook-lab.ts';

const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
const scale = { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' };
const versions = ['v1', 'v2'].map((name) => ({
  name,
  served: true,
  storage: name === 'v1',
  schema,
  subresources: { scale },
}));
const webhook = { clientConfig: { url: 'https://localhost:8443/convert' }, conversionReviewVersions: ['v1'] };
const names = { plural: 'sites', kind: 'Site' };
const spec = { group: 'example.com', scope: 'Cluster', names, versions, conversion: { strategy: 'Webhook', webhook } };

let lab: WebhookLab;
beforeEach(() => {
  lab = new WebhookLab(bootedCluster({ workers: 0, addons: false }));
  lab.post('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
    metadata: { name: 'sites.example.com' },
    spec,
  });
  lab.run(3);
  convertWith((object) => object);
});

function convertWith(change: (object: KubeObject) => object, response: object = {}): void {
  lab.responders.set('convert', (review) => {
    const { objects, desiredAPIVersion: apiVersion } = review as unknown as {
      objects: KubeObject[];
      desiredAPIVersion: string;
    };
    return {
      result: { status: 'Success' },
      convertedObjects: objects.map((object) => change({ ...object, apiVersion })),
      ...response,
    };
  });
}

const create = (name: string) =>
  lab.post('/apis/example.com/v2/sites', { apiVersion: 'example.com/v2', kind: 'Site', metadata: { name } });
const registerForOldVersion = () =>
  lab.register('Mutating', 'old', {
    rules: [{ operations: ['CREATE'], apiGroups: ['*'], apiVersions: ['v1'], resources: ['sites'] }],
  });
const withMetadata = (fields: object) => (object: KubeObject) => ({
  ...object,
  metadata: { ...object.metadata, ...fields },
});

describe('a conversion webhook', () => {
  it('can change labels, and no other metadata', () => {
    convertWith(withMetadata({ labels: { converted: 'yes' }, finalizers: ['example.com/keep'] }));
    const { metadata } = create('labelled').body as KubeObject;
    expect([metadata.labels, metadata.finalizers]).toEqual([{ converted: 'yes' }, undefined]);
  });

  it.each([
    [{}, { result: { status: 'Failure', message: 'too old' } }, 'failed: too old'],
    [{}, { convertedObjects: [] }, 'returned 0 objects, expected 1'],
    [{ name: 'other' }, {}, 'returned invalid object: must have the same name: a != other'],
    [
      { labels: { a: 1 } },
      {},
      'returned invalid metadata: metadata.labels[a] must be a string, but is int64 in converted object',
    ],
  ])('fails the request with a wrong answer (%#)', (metadata, response, why) => {
    convertWith(withMetadata(metadata), response);
    expect(messageOf(create('a'))).toBe(`conversion webhook for example.com/v2, Kind=Site ${why}`);
    expect(lab.details.at(-1)).toMatchObject({ type: 'conversion', verdict: 'failed' });
  });

  it('converts an object for a mutating webhook of another version, and back', () => {
    lab.responders.set('old', ({ object }) =>
      patching({ op: 'add', path: '/spec', value: { seenAs: object?.apiVersion } }),
    );
    registerForOldVersion();
    expect(create('mutated').body).toMatchObject({ apiVersion: 'example.com/v2', spec: { seenAs: 'example.com/v1' } });
  });
});

describe('the patch of a mutating webhook', () => {
  beforeEach(registerForOldVersion);

  it('loses labels of the wrong type, and keeps the other metadata', () => {
    const labels = { op: 'add', path: '/metadata/labels', value: { a: 1 } };
    lab.responders.set('old', () => patching(labels, { op: 'add', path: '/metadata/annotations', value: { b: 'c' } }));
    const { metadata } = create('mistyped').body as KubeObject;
    expect([metadata.labels, metadata.annotations]).toEqual([undefined, { b: 'c' }]);
  });

  it('fails the request if it removes the apiVersion', () => {
    lab.responders.set('old', () => patching({ op: 'remove', path: '/apiVersion' }));
    expect(messageOf(create('untyped'))).toContain('/, Kind=Site is unstructured');
  });
});

it('a webhook for the scale of another version gets the resource in that version', () => {
  const rules = [{ operations: ['UPDATE'], apiGroups: ['*'], apiVersions: ['v1'], resources: ['sites/scale'] }];
  create('scaled');
  lab.register('Validating', 'scale', { rules });
  lab.patch('/apis/example.com/v2/sites/scaled/scale', { spec: { replicas: 2 } });
  const review = lab.calls.find(({ name }) => name === 'scale')?.review;
  expect(review).toMatchObject({
    kind: { kind: 'Scale' },
    resource: { version: 'v1' },
    requestResource: { version: 'v2' },
  });
});

describe('a paused cluster', () => {
  const user = { name: 'ann', groups: ['system:masters'] };
  const read = (version: string) =>
    lab.cluster.readAs({ method: 'GET', path: `/apis/example.com/${version}/sites`, user });
  const changeVersions = (...changes: readonly object[]): void => {
    const body = { spec: { versions: versions.map((version, at) => ({ ...version, ...changes[at] })) } };
    lab.patch('/apis/apiextensions.k8s.io/v1/customresourcedefinitions/sites.example.com', body);
    lab.run(1);
  };

  it('warns of a deprecated version', () => {
    changeVersions({ deprecated: true });
    expect(read('v1')).toMatchObject({
      code: 200,
      warnings: ['example.com/v1 Site is deprecated; use example.com/v2 Site'],
    });
  });

  it('answers no read that needs the conversion webhook, even in a new storage version', () => {
    create('stored');
    changeVersions({ storage: false }, { storage: true });
    expect(read('v2')).toBeUndefined();
  });
});
