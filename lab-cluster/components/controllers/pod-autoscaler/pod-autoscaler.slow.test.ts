// Tests horizontal pod autoscalers in a whole cluster: their limits, their conditions, and what follows when metrics
// are missing.
import { beforeEach, describe, expect, test } from 'vitest';
import type { HorizontalPodAutoscaler, MetricSpec } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { controllerLab, type ControllerLab } from '../../../testing/fixtures/controller-lab.ts';
import { deploymentManifest } from '../../../testing/fixtures/manifests.ts';

const deployments = '/apis/apps/v1/namespaces/default/deployments';
const autoscalers = '/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers';

describe('a HorizontalPodAutoscaler', () => {
  let lab: ControllerLab;

  function autoscale(
    name: string,
    metrics: readonly MetricSpec[],
    { kind = 'Deployment', target = name, minReplicas = 2 } = {},
  ): void {
    const spec = {
      scaleTargetRef: { apiVersion: 'apps/v1', kind, name: target },
      minReplicas,
      maxReplicas: 5,
      metrics,
    };
    lab.ask('POST', autoscalers, {
      apiVersion: 'autoscaling/v2',
      kind: 'HorizontalPodAutoscaler',
      metadata: { name },
      spec,
    });
  }

  const statusOf = (name: string) =>
    (lab.cluster.objectAt(`horizontalpodautoscalers/default/${name}`) as HorizontalPodAutoscaler | undefined)?.status;
  const conditionsOf = (name: string) =>
    (statusOf(name)?.conditions ?? []).map(({ type, status, reason }) => `${type}=${status} ${reason}`);
  const replicasOf = (name: string) =>
    (lab.cluster.objectAt(`deployments/default/${name}`) as Deployment | undefined)?.spec.replicas;

  beforeEach(() => {
    lab = controllerLab({ addons: true });
    const names = ['small', 'large', 'off', 'custom', 'shared'];
    const counts = [1, 7, 0, 3, 2];
    names.forEach((name, index) => lab.ask('POST', deployments, deploymentManifest(name, counts[index] ?? 1)));
    for (const name of ['small', 'large', 'off']) autoscale(name, []);
    const metric = { name: 'requests' };
    autoscale('custom', [{ type: 'Pods', pods: { metric, target: { type: 'AverageValue', averageValue: '10' } } }]);
    autoscale('shared', []);
    autoscale('rival', [], { target: 'shared' });
    autoscale('lost', [], { target: 'nothing' });
    autoscale('odd', [], { kind: 'Oddity' });
    lab.run(14);
  });

  test('looks at its workload for the first time after 15 s, and then keeps the limits', () => {
    expect([replicasOf('small'), replicasOf('large')]).toEqual([1, 7]);
    lab.run(3);
    expect([replicasOf('small'), replicasOf('large')]).toEqual([2, 5]);
    expect(conditionsOf('small')).toEqual(['AbleToScale=True SucceededRescale']);
    expect(statusOf('large')).toMatchObject({ currentReplicas: 7, desiredReplicas: 5, currentMetrics: null });
    expect(lab.events('small')).toContain('SuccessfulRescale');

    // It leaves a workload alone that is scaled to zero.
    expect(conditionsOf('off')).toEqual(['AbleToScale=True SucceededGetScale', 'ScalingActive=False ScalingDisabled']);
    expect(replicasOf('off')).toBe(0);

    // It says why it cannot find its workload.
    expect(conditionsOf('lost')).toEqual(['AbleToScale=False FailedGetScale']);
    expect(statusOf('lost')?.conditions?.[0]?.message).toContain('deployments.apps "nothing" not found');
    expect(statusOf('odd')?.conditions?.[0]?.message).toContain('no matches for kind "Oddity" in group "apps"');

    // It changes nothing without the API of its metric, and reports that.
    const text =
      'unable to get metric requests: unable to fetch metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered';
    expect(conditionsOf('custom')).toEqual([
      'AbleToScale=True SucceededGetScale',
      'ScalingActive=False FailedGetPodsMetric',
    ]);
    expect(statusOf('custom')?.conditions?.[1]?.message).toBe(
      `the HPA was unable to compute the replica count: ${text}`,
    );
    expect(lab.events('custom')).toEqual(
      expect.arrayContaining(['FailedGetPodsMetric', 'FailedComputeMetricsReplicas']),
    );
    expect(replicasOf('custom')).toBe(3);
  });

  test('does not share its pods with another one, and needs the API of metrics', () => {
    lab.run(18);
    const messages = ['shared', 'rival'].map(
      (name) => statusOf(name)?.conditions?.find(({ type }) => type === 'ScalingActive')?.message,
    );
    for (const message of messages)
      expect(message).toBe(
        'pods by selector app=shared are controlled by multiple HPAs: [default/rival default/shared]',
      );

    // It reports that there are no metrics if their APIService is deleted.
    lab.ask('DELETE', '/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.metrics.k8s.io');
    lab.run(16);
    const missing = 'the server could not find the requested resource (get pods.metrics.k8s.io)';
    expect(statusOf('small')?.conditions?.[1]?.message).toBe(
      `the HPA was unable to compute the replica count: failed to get cpu utilization: unable to get metrics for resource cpu: unable to fetch metrics from resource metrics API: ${missing}`,
    );

    // The cluster is idle between its looks.
    expect(lab.cluster.runToIdle(60_000_000)).toBe(true);
  });
});

test('an autoscaler adds pods while clients use much CPU, and removes them five minutes after that', () => {
  const lab = controllerLab({ addons: true });
  const labels = { run: 'php-apache' };
  const container = {
    name: 'c',
    image: 'registry.k8s.io/hpa-example',
    ports: [{ containerPort: 80 }],
    resources: { requests: { cpu: '200m' } },
  };
  const metadata = { name: 'php-apache' };
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [container] } },
  };
  lab.ask('POST', deployments, { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec });
  lab.ask('POST', '/api/v1/namespaces/default/services', {
    metadata,
    spec: { ports: [{ port: 80 }], selector: labels },
  });
  const target = { type: 'Utilization', averageUtilization: 50 };
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'php-apache' };
  const metrics = [{ type: 'Resource', resource: { name: 'cpu', target } }];
  lab.ask('POST', autoscalers, { metadata, spec: { scaleTargetRef, minReplicas: 1, maxReplicas: 10, metrics } });
  const replicas = (): number =>
    (lab.cluster.objectAt('deployments/default/php-apache') as Deployment).spec.replicas ?? 0;
  lab.run(60);
  expect(replicas()).toBe(1);

  const command = ['/bin/sh', '-c', 'while sleep 0.01; do wget -q -O- http://php-apache; done'];
  const load = {
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 1,
    containers: [{ name: 'c', image: 'busybox:1.28', command }],
  };
  lab.ask('POST', '/api/v1/namespaces/default/pods', { metadata: { name: 'load-generator' }, spec: load });
  lab.run(120);
  const most = replicas();
  expect(most).toBeGreaterThanOrEqual(3);
  const born = (one: KubeObject): string =>
    one.metadata.name.startsWith('php-apache') ? one.metadata.creationTimestamp : '';
  const [pod] = lab
    .list('/api/v1/namespaces/default/pods')
    .toSorted((one, other) => (born(one) < born(other) ? 1 : -1));
  const { reasons } = lab.cluster.explain({ object: `pods/default/${pod?.metadata.name}` });
  expect(reasons.map(({ text }) => text).join('\n')).toMatch(
    /pod autoscaler scaled php-apache from \d to \d, because CPU is at \d+% and the target is 50%/,
  );

  lab.ask('DELETE', '/api/v1/namespaces/default/pods/load-generator');
  lab.run(240);
  expect(replicas()).toBe(most);
  lab.run(150);
  expect(replicas()).toBe(1);
});
