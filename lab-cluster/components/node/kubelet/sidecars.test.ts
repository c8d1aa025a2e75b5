// Tests in whole clusters when sidecars start and end: init containers that restart always.
import { expect, test } from 'vitest';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';
import { ClusterClient } from '../../../testing/fixtures/cluster-client.ts';

const PODS = '/api/v1/namespaces/default/pods';
const EVENTS = '/api/v1/namespaces/default/events';

const sidecar = (name: string, more: object = {}): object => ({
  name,
  image: 'busybox',
  restartPolicy: 'Always',
  command: ['sleep', '9999'],
  ...more,
});

function eventsOf(client: ClusterClient, reason: string): readonly string[] {
  const events = client.list<KubeEvent>(EVENTS).filter((event) => event.reason === reason);
  return events.map(({ involvedObject }) => /\{(.+)\}/.exec(involvedObject.fieldPath ?? '')?.[1] ?? '');
}

test('sidecars start before the containers, wait for their startup probes, and end after them in reverse order', () => {
  const client = new ClusterClient(bootedCluster());
  const startupProbe = { exec: { command: ['test', '-e', '/tmp/ready'] }, periodSeconds: 5, failureThreshold: 60 };
  const slow = sidecar('slow', { command: ['sh', '-c', 'sleep 15; touch /tmp/ready; sleep 9999'], startupProbe });
  const terminationGracePeriodSeconds = 2;
  const containers = [{ name: 'main', image: 'nginx:1.27' }];
  client.post(PODS, {
    metadata: { name: 'p' },
    spec: { terminationGracePeriodSeconds, initContainers: [slow, sidecar('second')], containers },
  });
  client.run(12);
  expect(eventsOf(client, 'Started')).toEqual(['slow']);
  expect(client.get<Pod>(`${PODS}/p`).status.phase).toBe('Pending');
  client.run(20);
  expect(eventsOf(client, 'Started')).toEqual(['slow', 'second', 'main']);
  expect(client.get<Pod>(`${PODS}/p`).status.conditions?.find(({ type }) => type === 'Ready')?.status).toBe('True');
  client.delete(`${PODS}/p`);
  client.run(15);
  expect(eventsOf(client, 'Killing')).toEqual(['main', 'second', 'slow']);
});

test('a Job is complete when its containers have ended, although a sidecar still runs', () => {
  const client = new ClusterClient(bootedCluster());
  const containers = [{ name: 'main', image: 'busybox', command: ['sleep', '3'] }];
  const spec = {
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 1,
    initContainers: [sidecar('proxy')],
    containers,
  };
  client.post('/apis/batch/v1/namespaces/default/jobs', { metadata: { name: 'work' }, spec: { template: { spec } } });
  client.run(40);
  const [pod] = client.list<Pod>(PODS);
  expect(pod?.status.phase).toBe('Succeeded');
  expect(client.get('/apis/batch/v1/namespaces/default/jobs/work')).toMatchObject({ status: { succeeded: 1 } });
});

test.each(['1.34', '1.37'])(
  'in %s a sidecar in a crash loop leaves its pod Running, and a main container still restarts',
  (kubernetes) => {
    const client = new ClusterClient(bootedCluster({ kubernetes }));
    const initContainers = [sidecar('side', { command: ['sh', '-c', 'sleep 8; exit 1'] })];
    const containers = [{ name: 'main', image: 'busybox', command: ['sleep', '260'] }];
    client.post(PODS, { metadata: { name: 'p' }, spec: { initContainers, containers } });
    client.run(330);
    const { status } = client.get<Pod>(`${PODS}/p`);
    expect(status).toMatchObject({
      phase: 'Running',
      initContainerStatuses: [{ state: { waiting: { reason: 'CrashLoopBackOff' } } }],
      containerStatuses: [{ ready: true, restartCount: 1 }],
    });
    expect(status.conditions?.find(({ type }) => type === 'Initialized')?.status).toBe('True');
  },
);

test('the event of a killed sidecar calls it an init container', () => {
  const client = new ClusterClient(bootedCluster());
  const initContainers = [sidecar('side', { startupProbe: { exec: { command: ['false'] }, periodSeconds: 1 } })];
  client.post(PODS, {
    metadata: { name: 'p' },
    spec: { initContainers, containers: [{ name: 'main', image: 'nginx:1.27' }] },
  });
  client.run(15);
  expect(client.list<KubeEvent>(EVENTS).map(({ message }) => message)).toContain(
    'Init container side failed startup probe',
  );
});
