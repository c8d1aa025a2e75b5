// Tests the steps that matter with traces of real simulated clusters.
import { beforeEach, describe, expect, it } from 'vitest';
import type { Cluster, Input } from '../../lab-cluster/index.ts';
import { bootedCluster } from '../../lab-cluster/testing/fixtures/boot.ts';
import { deploymentManifest, serviceManifest } from '../../lab-cluster/testing/fixtures/manifests.ts';
import { buildTrace } from './build-trace.ts';
import { allSteps, shownStep, mainSteps } from './request-steps.ts';

const deployments = '/apis/apps/v1/namespaces/default/deployments';
const patch = { 'content-type': 'application/merge-patch+json' };

function create(path: string, body: unknown): Input {
  return { type: 'api', request: { method: 'POST', path, body } };
}

function change(path: string, body: unknown): Input {
  return { type: 'api', request: { method: 'PATCH', path, headers: patch, body } };
}

describe('the steps that matter', () => {
  let cluster: Cluster;
  beforeEach(() => {
    cluster = bootedCluster();
  });

  /** The cluster runs until an end time, so that background work such as a missing heartbeat has an effect too. */
  function traceOf(input: Input, untilSeconds?: number) {
    cluster.apply(input);
    if (untilSeconds === undefined) {
      cluster.runToIdle(60_000_000);
    } else {
      cluster.runUntil(cluster.nowUs + untilSeconds * 1_000_000);
    }
    return buildTrace(cluster.episode(cluster.newestEpisode, 2000));
  }

  const actors = (input: Input, untilSeconds?: number) =>
    mainSteps(traceOf(input, untilSeconds)).map(({ number, component }) => `${number} ${component.replace(/node-\d/, 'NODE')}`);

  function runWeb(): void {
    traceOf(create(deployments, deploymentManifest('web', 3)));
    traceOf(create('/api/v1/namespaces/default/services', serviceManifest('web')));
  }

  it('include a webhook after the component whose request it was asked about, also if the call fails', () => {
    const path = '/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations';
    const webhook = (resource: string, failurePolicy: string) => ({
      name: `${resource}.example.com`,
      clientConfig: { service: { namespace: 'default', name: 'absent' } },
      rules: [{ operations: ['CREATE'], apiGroups: ['*'], apiVersions: ['v1'], resources: [resource] }],
      failurePolicy,
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
    });
    traceOf(create(path, { metadata: { name: 'checks' }, webhooks: [webhook('pods', 'Ignore'), webhook('secrets', 'Fail')] }));
    expect(actors(create(deployments, deploymentManifest('checked', 2)))).toEqual([
      '1 kubectl',
      '2 deployment-controller',
      '3 replicaset-controller',
      '4 webhook/pods.example.com',
      '5 kube-scheduler',
      '6 kubelet/NODE',
    ]);
    const refused = actors(create('/api/v1/namespaces/default/secrets', { metadata: { name: 'key' } }));
    expect(refused).toEqual(['1 kubectl', '2 webhook/secrets.example.com', '3 kube-apiserver']);
  });

  it('of a new Deployment lead from the request to a running container', () => {
    const trace = traceOf(create(deployments, deploymentManifest('web', 3)));
    const found = mainSteps(trace);
    expect(found.map(({ component }) => component.replace(/node-\d/, 'NODE'))).toEqual([
      'kubectl',
      'deployment-controller',
      'replicaset-controller',
      'kube-scheduler',
      'kubelet/NODE',
    ]);
    expect(trace.steps.length).toBeGreaterThan(30);
  });

  it('of a Service lead to the rules on the nodes', () => {
    traceOf(create(deployments, deploymentManifest('web', 3)));
    expect(actors(create('/api/v1/namespaces/default/services', serviceManifest('web')))).toEqual([
      '1 kubectl',
      '2 endpointslice-controller',
      '3 kube-proxy/NODE',
    ]);
  });

  it('of an object without a controller end at the API server', () => {
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'settings' } };
    expect(actors(create('/api/v1/namespaces/default/configmaps', body))).toEqual(['1 kubectl', '2 kube-apiserver']);
  });

  it('of a refused request end with the refusal', () => {
    expect(actors(create(deployments, deploymentManifest('Web', 1)))).toEqual(['1 kubectl', '2 kube-apiserver']);
  });

  it('of scaling up end with the new pod, not with the Service that sends traffic to it', () => {
    runWeb();
    expect(actors(change(`${deployments}/web`, { spec: { replicas: 5 } }))).toEqual([
      '1 kubectl',
      '2 deployment-controller',
      '3 replicaset-controller',
      '4 kube-scheduler',
      '5 kubelet/NODE',
    ]);
  });

  it('of scaling down end with the stopped container', () => {
    runWeb();
    expect(actors(change(`${deployments}/web`, { spec: { replicas: 2 } }))).toEqual([
      '1 kubectl',
      '2 deployment-controller',
      '3 replicaset-controller',
      '4 kubelet/NODE',
    ]);
  });

  it('of deleting a pod lead to its replacement', () => {
    runWeb();
    const pod = cluster.picture().pods.find(({ workload }) => workload.endsWith('/web'));
    const path = `/api/v1/namespaces/default/pods/${pod?.name}`;
    expect(actors({ type: 'api', request: { method: 'DELETE', path } })).toEqual([
      '1 kubectl',
      '2 replicaset-controller',
      '3 kube-scheduler',
      '4 kubelet/NODE',
    ]);
  });

  it('of killing a kubelet include the pods that replace those of its node', () => {
    runWeb();
    const node = cluster.picture().pods.find(({ workload }) => workload.endsWith('/web'))?.node ?? '';
    expect(actors({ type: 'kill', process: `kubelet/${node}` }, 400)).toEqual([
      '1 outside',
      '2 node-lifecycle-controller',
      '3 taint-eviction-controller',
      '4 replicaset-controller',
      '5 kube-scheduler',
      '6 kubelet/NODE',
    ]);
  });

  it('are steps of the trace, in the order of their instants', () => {
    const trace = traceOf(create(deployments, deploymentManifest('api', 2)));
    const found = mainSteps(trace);
    const instants = found.map(({ atUs }) => atUs);
    expect(instants).toEqual([...instants].sort((a, b) => a - b));
    expect(found.every(({ step, steps }) => steps[0] === step && trace.steps[step - 1]?.number === step)).toBe(true);
  });

  it('include the steps between them', () => {
    const trace = traceOf(create(deployments, deploymentManifest('cache', 1)));
    const found = mainSteps(trace);
    expect(trace.steps.map(({ number }) => shownStep(found, number)?.number)).not.toContain(undefined);
    expect(trace.steps.map(({ number }) => shownStep(allSteps(trace), number)?.number)).toEqual(trace.steps.map(({ number }) => number));
  });
});
