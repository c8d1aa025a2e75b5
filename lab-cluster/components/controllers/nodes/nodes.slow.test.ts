// Tests the fields and events of nodes in a whole cluster, from their creation to their deletion.
import { describe, expect, test } from 'vitest';
import type { KubeEvent } from '../../../api/core/event/types.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import type { ObjectList } from '../../../api/shared/requests/request.ts';
import type { Cluster } from '../../../index.ts';
import { bootedCluster } from '../../../testing/fixtures/boot.ts';

const second = 1_000_000;

function ask(cluster: Cluster, method: 'POST' | 'DELETE', path: string, body?: unknown): void {
  cluster.apply({ type: 'api', request: { method, path, ...(body === undefined ? {} : { body }) } });
}

function run(cluster: Cluster, seconds: number): void {
  cluster.runUntil(cluster.nowUs + seconds * second);
}

/** The events of a node, as `source: reason ×count`. */
function eventsOf(cluster: Cluster, node: string): readonly string[] {
  const events = (
    cluster.read({ method: 'GET', path: '/api/v1/namespaces/default/events' }).body as ObjectList<KubeEvent>
  ).items;
  return events
    .filter(({ involvedObject }) => involvedObject.kind === 'Node' && involvedObject.name === node)
    .map(
      ({ source, reportingComponent, reason, count }) =>
        `${source?.component ?? reportingComponent}: ${reason}${(count ?? 1) > 1 ? ` ×${count}` : ''}`,
    )
    .sort();
}

function node(cluster: Cluster, name: string): KubeNode {
  return cluster.read({ method: 'GET', path: `/api/v1/nodes/${name}` }).body as KubeNode;
}

/** Runs to the middle between two checks of the node controller, which come every five seconds. */
function runBetweenChecks(cluster: Cluster): void {
  cluster.runUntil((Math.floor(cluster.nowUs / (5 * second)) + 1) * 5 * second + second / 2);
}

const extraNode = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'extra-node' } };

describe('a node', () => {
  test('has identifiers that survive a kubelet restart and differ from those of other nodes', () => {
    const cluster = bootedCluster();
    const before = node(cluster, 'node-1').status.nodeInfo;
    expect(before?.machineID).toMatch(/^[0-9a-f]{32}$/);
    expect(before?.systemUUID).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-a[0-9a-f]{3}-[0-9a-f]{12}$/);
    expect(before?.bootID).toMatch(/^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/);
    expect(node(cluster, 'node-2').status.nodeInfo?.machineID).not.toBe(before?.machineID);
    cluster.apply({ type: 'kill', process: 'kubelet/node-1' });
    cluster.apply({ type: 'restart', process: 'kubelet/node-1' });
    run(cluster, 10);
    expect(node(cluster, 'node-1').status.nodeInfo).toEqual(before);
  });

  test('has annotations for the kubelet’s cache time and for volumes that controllers attach', () => {
    expect(node(bootedCluster(), 'node-3').metadata.annotations).toEqual({
      'node.alpha.kubernetes.io/ttl': '0',
      'volumes.kubernetes.io/controller-managed-attach-detach': 'true',
    });
  });

  test('has a longer cache time in a larger cluster', () => {
    const cluster = bootedCluster();
    for (let i = 0; i < 98; i++)
      ask(cluster, 'POST', '/api/v1/nodes', { ...extraNode, metadata: { name: `extra-node-${i}` } });
    run(cluster, 20);
    const nodes = (cluster.read({ method: 'GET', path: '/api/v1/nodes' }).body as ObjectList<KubeNode>).items;
    expect(nodes).toHaveLength(101);
    expect(nodes.map(({ metadata }) => metadata.annotations?.['node.alpha.kubernetes.io/ttl'])).toContain('15');
  });

  test('has the same events at its start as in the recording of a real cluster', () => {
    const cluster = bootedCluster();
    run(cluster, 10);
    expect(eventsOf(cluster, 'node-1')).toEqual([
      'kube-proxy: Starting',
      'kubelet: NodeHasNoDiskPressure ×2',
      'kubelet: NodeHasSufficientMemory ×2',
      'kubelet: NodeHasSufficientPID ×2',
      'kubelet: NodeReady',
      'kubelet: Starting',
      'node-controller: RegisteredNode',
    ]);
    const events = (
      cluster.read({ method: 'GET', path: '/api/v1/namespaces/default/events' }).body as ObjectList<KubeEvent>
    ).items;
    expect(events.find(({ reason }) => reason === 'NodeReady')?.involvedObject).toEqual({
      kind: 'Node',
      name: 'node-1',
      uid: 'node-1',
    });
  });

  test('has an event at the next check after its creation, and another after its deletion', () => {
    const cluster = bootedCluster();
    runBetweenChecks(cluster);
    ask(cluster, 'POST', '/api/v1/nodes', extraNode);
    run(cluster, 6);
    expect(eventsOf(cluster, 'extra-node')).toEqual(['node-controller: RegisteredNode']);
    ask(cluster, 'DELETE', '/api/v1/nodes/extra-node');
    run(cluster, 6);
    expect(eventsOf(cluster, 'extra-node')).toEqual([
      'node-controller: RegisteredNode',
      'node-controller: RemovingNode',
    ]);
  });

  test('has no events if it is deleted before the next check', () => {
    const cluster = bootedCluster();
    runBetweenChecks(cluster);
    ask(cluster, 'POST', '/api/v1/nodes', extraNode);
    run(cluster, 1);
    ask(cluster, 'DELETE', '/api/v1/nodes/extra-node');
    run(cluster, 10);
    expect(eventsOf(cluster, 'extra-node')).toEqual([]);
  });
});
