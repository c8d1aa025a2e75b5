// Tests how a DaemonSet counts changes of its template, and which rolling updates it accepts.
import { describe, expect, it } from 'vitest';
import { causesOf, container, refusalOf } from '../../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import type { Status } from '../../shared/errors/status.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { ApiResponse } from '../../shared/requests/request.ts';

const APPS = '/apis/apps/v1/namespaces/default';

const selector = { matchLabels: { a: 'b' } };
const template = (image = 'nginx'): object => ({ metadata: { labels: { a: 'b' } }, spec: container({ image }) });

describe('a DaemonSet', () => {
  it('counts changes of its template in an annotation that clients cannot change', () => {
    const lab = createApiLab();
    lab.post(`${APPS}/daemonsets`, { metadata: { name: 'd' }, spec: { selector, template: template() } });
    const patch = {
      spec: { template: template('nginx:2') },
      metadata: { annotations: { 'deprecated.daemonset.template.generation': '9' } },
    };
    const changed = lab.patch(`${APPS}/daemonsets/d`, patch, 'merge').body as KubeObject;
    expect(changed.metadata.annotations?.['deprecated.daemonset.template.generation']).toBe('2');
    expect(changed.metadata.generation).toBe(2);
  });

  it('needs a number as template generation, and each type of request reports another as its own error', () => {
    const lab = createApiLab();
    const withGeneration = (generation: string): object => ({
      apiVersion: 'apps/v1',
      kind: 'DaemonSet',
      metadata: { name: 'd', annotations: { 'deprecated.daemonset.template.generation': generation } },
    });
    const spec = { selector, template: template() };
    const problem = 'strconv.ParseInt: parsing "x": invalid syntax';
    const errorOf = ({ code, body }: ApiResponse): unknown => [code, (body as Status).message];
    const path = `${APPS}/daemonsets/d`;
    expect(errorOf(lab.post(`${APPS}/daemonsets`, { ...withGeneration('x'), spec }))).toEqual([
      400,
      `DaemonSet in version "v1" cannot be handled as a DaemonSet: ${problem}`,
    ]);
    expect(lab.post(`${APPS}/daemonsets`, { ...withGeneration('+7'), spec }).code).toBe(201);
    expect(errorOf(lab.patch(path, withGeneration('x'), 'merge'))).toEqual([422, expect.stringContaining(problem)]);
    expect(errorOf(lab.patch(path, withGeneration('x'), 'strategic'))).toEqual([500, problem]);
    const headers = { 'content-type': 'application/apply-patch+yaml' };
    const applied = lab.ask({
      method: 'PATCH',
      path,
      body: withGeneration('x'),
      headers,
      query: { fieldManager: 'a', force: 'true' },
    });
    expect(errorOf(applied)).toEqual([
      500,
      `failed to convert to unversioned (/d; apps/v1, Kind=DaemonSet): ${problem}`,
    ]);
  });

  it('needs exactly one of maxUnavailable and maxSurge to be greater than 0', () => {
    const lab = createApiLab();
    const rolling = (maxUnavailable: number, maxSurge: number): ApiResponse =>
      lab.post(`${APPS}/daemonsets`, {
        metadata: { name: 'd' },
        spec: {
          selector,
          template: template(),
          updateStrategy: { type: 'RollingUpdate', rollingUpdate: { maxUnavailable, maxSurge } },
        },
      });
    expect(refusalOf(rolling(0, 0))).toContain(
      'rollingUpdate.maxUnavailable: Required value: cannot be 0 when maxSurge is 0',
    );
    expect(refusalOf(rolling(1, 1))).toContain(
      'maxSurge: Invalid value: 1: may not be set when maxUnavailable is non-zero',
    );
  });

  it('reports a changed selector before all other errors', () => {
    const lab = createApiLab();
    lab.post(`${APPS}/daemonsets`, { metadata: { name: 'd' }, spec: { selector, template: template() } });
    const spec = { selector: { matchLabels: { a: 'c' } }, revisionHistoryLimit: -1 };
    expect(causesOf(lab.patch(`${APPS}/daemonsets/d`, { spec }, 'merge'))).toEqual([
      'spec.selector: Invalid value: {"matchLabels":{"a":"c"}}: field is immutable',
      'spec.template.metadata.labels: Invalid value: {"a":"b"}: `selector` does not match template `labels`',
      'spec.revisionHistoryLimit: Invalid value: -1: must be greater than or equal to 0',
    ]);
  });
});
