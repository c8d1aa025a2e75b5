// Tests which changes a Job accepts, in its spec and in its status.
import { describe, expect, it } from 'vitest';
import { container, refusalOf } from '../../../testing/fixtures/admission-lab.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import type { ApiResponse } from '../../shared/requests/request.ts';
import type { Job } from './types.ts';

const BATCH = '/apis/batch/v1/namespaces/default';

const template = { spec: { ...container({ image: 'busybox' }), restartPolicy: 'Never' } };

describe('a Job', () => {
  const job = (spec: object): object => ({ metadata: { name: 'j' }, spec: { template, ...spec } });

  it('without labels of its own gets those of its template and the generated ones', () => {
    const lab = createApiLab();
    const labels = { app: 'x' };
    const labelsOf = (metadata: object): readonly string[] => {
      const body = { metadata, spec: { template: { ...template, metadata: { labels: { ...labels } } } } };
      return Object.keys((lab.post(`${BATCH}/jobs`, body).body as Job).metadata.labels ?? {}).sort();
    };
    expect(labelsOf({ name: 'a' })).toEqual([
      'app',
      'batch.kubernetes.io/controller-uid',
      'batch.kubernetes.io/job-name',
      'controller-uid',
      'job-name',
    ]);
    expect(labelsOf({ name: 'b', labels })).toEqual(['app']);
  });

  it('can change where its pods run only while it is suspended and has never started', () => {
    const lab = createApiLab();
    lab.post(`${BATCH}/jobs`, job({ suspend: true }));
    const elsewhere = { spec: { template: { spec: { nodeSelector: { disk: 'ssd' } } } } };
    expect(lab.patch(`${BATCH}/jobs/j`, elsewhere, 'merge').code).toBe(200);
    expect(lab.patch(`${BATCH}/jobs/j`, { spec: { suspend: false } }, 'merge').code).toBe(200);
    const again = { spec: { template: { spec: { nodeSelector: { disk: 'hdd' } } } } };
    expect(refusalOf(lab.patch(`${BATCH}/jobs/j`, again, 'merge'))).toMatch(
      /spec.template: Invalid value: .*: field is immutable/,
    );
  });

  it('rejects a status that makes a finished Job unfinished', () => {
    const lab = createApiLab();
    lab.post(`${BATCH}/jobs`, job({}));
    const times = { startTime: '2026-01-01T00:00:00Z', completionTime: '2026-01-01T00:00:05Z' };
    const conditions = [
      { type: 'SuccessCriteriaMet', status: 'True' },
      { type: 'Complete', status: 'True' },
    ];
    const report = (status: object): ApiResponse => lab.patch(`${BATCH}/jobs/j/status`, { status }, 'merge');
    expect(refusalOf(report({ conditions, succeeded: 1 }))).toContain(
      'status.completionTime: Required value: completionTime is required for Complete jobs',
    );
    expect(report({ conditions, succeeded: 1, ...times }).code).toBe(200);
    expect(refusalOf(report({ succeeded: 0 }))).toContain('cannot decrease the succeeded counter');
    expect(refusalOf(report({ conditions: [] }))).toContain('cannot disable the terminal Complete=True condition');
  });

  it('warns that deletion keeps its pods if the request sets no propagation policy', () => {
    const warned = (query: Record<string, string>): boolean => {
      const lab = createApiLab();
      lab.post(`${BATCH}/jobs`, job({}));
      return (lab.delete(`${BATCH}/jobs/j`, undefined, query).warnings ?? []).some((text) =>
        text.startsWith('child pods are preserved'),
      );
    };
    expect(warned({})).toBe(true);
    expect(warned({ propagationPolicy: 'Background' })).toBe(false);
    expect(warned({ propagationPolicy: 'Orphan' })).toBe(false);
    expect(warned({ orphanDependents: 'false' })).toBe(false);
  });

  it('can change its completions if it is indexed and parallelism changes with them', () => {
    const lab = createApiLab();
    lab.post(`${BATCH}/jobs`, job({ completionMode: 'Indexed', completions: 2, parallelism: 2 }));
    expect(lab.patch(`${BATCH}/jobs/j`, { spec: { completions: 3, parallelism: 3 } }, 'merge').code).toBe(200);
    const alone = lab.patch(`${BATCH}/jobs/j`, { spec: { completions: 4 } }, 'merge');
    expect(refusalOf(alone)).toContain('can only be modified in tandem with spec.parallelism');
  });
});
