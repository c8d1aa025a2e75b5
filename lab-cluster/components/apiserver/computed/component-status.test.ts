// Tests of the deprecated kind ComponentStatus.
import { expect, it } from 'vitest';
import { serveHealth } from '../../../api/core/component-status/health-port.ts';
import type { ComponentStatus } from '../../../api/core/component-status/kind.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

it('lists which components are healthy, and warns that the kind is deprecated', () => {
  const lab = createApiLab();
  const answer = lab.get('/api/v1/componentstatuses');
  const items = (answer.body as unknown as ObjectList<ComponentStatus>).items;
  expect(items.map(({ metadata, conditions }) => [metadata.name, conditions?.[0]?.status])).toEqual([
    ['scheduler', 'False'],
    ['controller-manager', 'False'],
    ['etcd-0', 'True'],
  ]);
  expect(answer.warnings).toEqual(['v1 ComponentStatus is deprecated in v1.19+']);
  expect(lab.get('/api/v1/componentstatuses/nobody').code).toBe(404);
});

it('reports a component as healthy as long as its process runs', () => {
  const lab = createApiLab();
  lab.kernel.start(lab.controlPlane, { name: 'kube-scheduler', run: (sim) => serveHealth(sim, 'kube-scheduler') });
  const condition = (): unknown =>
    (lab.get('/api/v1/componentstatuses/scheduler').body as unknown as ComponentStatus).conditions?.[0];
  expect(condition()).toEqual({ type: 'Healthy', status: 'True', message: 'ok' });
  lab.kernel.kill('kube-scheduler');
  expect(condition()).toMatchObject({
    status: 'False',
    message: expect.stringContaining('connect: connection refused') as string,
  });
});
