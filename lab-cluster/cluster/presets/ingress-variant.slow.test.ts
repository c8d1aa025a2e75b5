// Tests that an application answers through each ingress controller in each kind of cluster, after the offered repair
// and with the stand-in.
import { describe, expect, test } from 'vitest';
import { stepCommand } from '../../base/text/remedy.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { supplyNeeds } from '../../features/runner/supply.ts';
import type { ClusterOptions } from '../../index.ts';
import { needsOf } from '../../manifests/project/needs/needs.ts';
import { flowIngress, flowService, flowWorkload } from '../../manifests/project/needs/testing.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ClusterApi } from '../inputs/cluster-api.ts';
import type { LocalCluster, LocalNode } from './local-cluster.ts';

/** By the namespace of the controller that they get. */
const INGRESSES = {
  traefik: flowIngress('door', 'site'),
  'ingress-nginx': flowIngress('door', 'site', 'ingressClassName: nginx'),
};
const WAYS = Object.entries(INGRESSES).flatMap((pair) => ['repair', 'stand-in'].map((way) => [way, ...pair] as const));
const MAPPED = { ports: [{ containerPort: 80, hostPort: 80 }] };
const LABELLED = { labels: { 'ingress-ready': 'true' } };
const ADDRESS = '$(kubectl get ingress door -o jsonpath={.status.loadBalancer.ingress[0].ip})';
const NODE_PORT =
  '$(kubectl get nodes -o jsonpath={.items[0].status.addresses[0].address}):$(kubectl -n $CONTROLLER get svc -o jsonpath={.items[0].spec.ports[0].nodePort})';

function local(tool: LocalCluster['tool'], first: LocalNode, ...workers: readonly LocalNode[]): ClusterOptions {
  return { local: { tool, name: tool, runtime: 'containerd', controlPlanes: [first], workers } };
}

describe.each<readonly [string, ClusterOptions, string]>([
  ['a cloud', { workers: 1 }, ADDRESS],
  ['bare metal', { preset: 'kubeadm', workers: 1 }, NODE_PORT],
  ['minikube with two nodes', local('minikube', {}, {}), '$(minikube ip)'],
  ['kind without port mappings', local('kind', {}), NODE_PORT],
  ['kind with a mapped port', local('kind', MAPPED), 'localhost'],
  ['kind with a mapped port and the label', local('kind', { ...MAPPED, ...LABELLED }, {}), 'localhost'],
  ['kind with the mapped port on a worker without the label', local('kind', LABELLED, MAPPED), 'localhost'],
])('in %s', (_name, options, address) => {
  test.each(WAYS)('a request succeeds with the %s %s', async (way, controller, ingress) => {
    const application = [flowWorkload('site'), flowService('site'), ingress].join('\n---\n');
    const cluster = bootedCluster({ ...options, addons: true });
    const runner = new ScriptRunner(cluster, { files: { 'app.yaml': application } });
    const needs = needsOf({ manifests: readObjects(application).objects, namespace: 'default' });
    if (way === 'stand-in') expect(await supplyNeeds(new ClusterApi(cluster), needs, cluster)).toEqual([]);
    runner.run('kubectl apply -f app.yaml; sleep 5');
    const steps = way === 'repair' ? cluster.why('ingresses/default/door')?.remedy?.steps : [];
    for (const step of steps ?? []) expect(runner.run(stepCommand(step))).toMatchObject({ exitCode: 0 });
    expect(
      runner.run(`CONTROLLER=${controller}; sleep 60; curl -sS -m 5 -H 'Host: door.example.com' ${address}`).output,
    ).toContain('Welcome to nginx');
    expect(cluster.why('ingresses/default/door')).toMatchObject({ isProblem: false });
  });
});
