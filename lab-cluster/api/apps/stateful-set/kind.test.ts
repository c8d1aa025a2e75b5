// Tests the validation of new and changed StatefulSets.
import { describe, expect, it } from 'vitest';
import { causesOf, container, refusalOf } from '../../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import type { StatefulSet } from './types.ts';

const APPS = '/apis/apps/v1/namespaces/default';

const selector = { matchLabels: { a: 'b' } };
const template = (image = 'nginx'): object => ({ metadata: { labels: { a: 'b' } }, spec: container({ image }) });

const lab = createApiLab();

describe('a StatefulSet', () => {
  const set = (more: object): object => ({
    metadata: { name: 's' },
    spec: {
      selector: { matchLabels: { a: 'b' } },
      template: { metadata: { labels: { a: 'b' } }, spec: container() },
      ...more,
    },
  });

  it('rejects a service name with dots, and lists errors in claim templates before errors in counts', () => {
    const claims = [{ metadata: { name: 'd' }, spec: { resources: { requests: { storage: '1Gi' } } } }];
    const answer = lab.post(
      `${APPS}/statefulsets`,
      set({ serviceName: 'a.b', replicas: -1, volumeClaimTemplates: claims }),
    );
    expect(causesOf(answer)).toEqual([
      'spec.volumeClaimTemplates[0].spec.accessModes: Required value: at least 1 access mode is required',
      'spec.replicas: Invalid value: -1: must be greater than or equal to 0',
      'spec.serviceName: Invalid value: "a.b": must not contain dots',
    ]);
  });

  it('prints an empty service name, which the client that created it does not own', () => {
    const { body } = lab.post(
      `${APPS}/statefulsets`,
      { ...set({ serviceName: '' }), metadata: { name: 'unnamed' } },
      { dryRun: 'All' },
    );
    const { metadata, spec } = body as StatefulSet;
    expect(spec.serviceName).toBe('');
    expect(JSON.stringify(metadata.managedFields)).not.toContain('f:serviceName');
  });

  it('rejects a change of an immutable field without validating the new value', () => {
    lab.post(`${APPS}/statefulsets`, set({ serviceName: 'ok' }));
    expect(causesOf(lab.patch(`${APPS}/statefulsets/s`, { spec: { serviceName: 'a.b' } }, 'merge'))).toEqual([
      expect.stringMatching(/^spec: Forbidden: updates to statefulset spec for fields other than/) as string,
    ]);
  });

  it('can change its replicas but not its service name', () => {
    const spec = { serviceName: 's', selector, template: template() };
    expect(lab.post(`${APPS}/statefulsets`, { metadata: { name: 'existing' }, spec }).code).toBe(201);
    expect(lab.patch(`${APPS}/statefulsets/existing`, { spec: { replicas: 3 } }, 'merge').code).toBe(200);
    expect(refusalOf(lab.patch(`${APPS}/statefulsets/existing`, { spec: { serviceName: 't' } }, 'merge'))).toMatch(
      /spec: Forbidden: updates to statefulset spec for fields other than 'replicas'/,
    );
  });

  it('rejects a name with dots', () => {
    const refused = lab.post(`${APPS}/statefulsets`, {
      metadata: { name: 'a.b' },
      spec: { selector, template: template() },
    });
    expect(refusalOf(refused)).toContain('metadata.name: Invalid value: "a.b": must not contain dots');
  });
});
