// Tests that the same seed and inputs give the same history, and that a replay to an earlier time has the hash of that
// time.
import { describe, expect, test } from 'vitest';
import { packetAction } from './inputs/packet-action.ts';
import { type Cluster, createCluster, replay } from '../index.ts';
import { createRng } from '../base/sim/rng.ts';
import { bootedCluster } from '../testing/fixtures/boot.ts';
import { runChaos } from '../testing/soak/chaos.ts';
import { deploymentManifest, serviceManifest } from '../testing/fixtures/manifests.ts';

const HEADERS = { 'user-agent': 'kubectl' };

/** A container with random numbers, files and requests in an endless loop. */
const busyPod = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'busy' },
  spec: {
    containers: [
      {
        name: 'c',
        image: 'busybox',
        command: [
          'sh',
          '-c',
          'while true; do head -c 9 /dev/urandom | md5sum >> /tmp/sums; wget -qO- http://web; sleep 0.$((RANDOM % 9)); done',
        ],
      },
    ],
  },
};

/**
 * A typical session: apply, expose, scale, kill, restart, a packet, a busy container. Records the hash after each
 * event.
 */
function session(): { cluster: Cluster; moments: { eventCount: number; atUs: number; hash: string }[] } {
  const cluster = bootedCluster({ seed: 5, addons: true });
  const moments: { eventCount: number; atUs: number; hash: string }[] = [];
  const run = (ms: number): void => {
    const untilUs = cluster.nowUs + ms * 1000;
    for (let next = cluster.nextUs(); next !== undefined && next <= untilUs; next = cluster.nextUs()) {
      cluster.step();
      moments.push({ eventCount: cluster.eventCount, atUs: cluster.nowUs, hash: cluster.traceHash });
    }
    cluster.runUntil(untilUs);
  };
  const deployments = '/apis/apps/v1/namespaces/default/deployments';
  cluster.apply({
    type: 'api',
    request: { method: 'POST', path: deployments, headers: HEADERS, body: deploymentManifest('web', 3) },
  });
  cluster.apply({
    type: 'api',
    request: { method: 'POST', path: '/api/v1/namespaces/default/pods', headers: HEADERS, body: busyPod },
  });
  run(4_000);
  cluster.apply({
    type: 'api',
    request: {
      method: 'POST',
      path: '/api/v1/namespaces/default/services',
      headers: HEADERS,
      body: serviceManifest('web', 'LoadBalancer'),
    },
  });
  run(5_000);
  cluster.act(packetAction({ service: 'default/web' }));
  cluster.apply({ type: 'kill', process: 'kube-scheduler' });
  const headers = { ...HEADERS, 'content-type': 'application/merge-patch+json' };
  cluster.apply({
    type: 'api',
    request: { method: 'PATCH', path: `${deployments}/web`, headers, body: { spec: { replicas: 5 } } },
  });
  run(3_000);
  cluster.apply({ type: 'restart', process: 'kube-scheduler' });
  run(10_000);
  return { cluster, moments };
}

describe('a history', () => {
  test('is the same for the same seed and inputs', () => {
    const { cluster } = session();
    const again = session().cluster;
    expect(again.traceHash).toBe(cluster.traceHash);
    expect(again.revision).toBe(cluster.revision);
    expect(runChaos(3).traceHash).toBe(runChaos(3).traceHash);
    expect(runChaos(3).traceHash).not.toBe(runChaos(4).traceHash);
  });

  test('replayed to 20 random times has the original hashes', () => {
    const { cluster, moments } = session();
    expect(moments.length).toBeGreaterThan(1000);
    const rng = createRng(2026, 'instants');
    for (let i = 0; i < 20; i++) {
      const moment = moments[rng.below(moments.length)] as (typeof moments)[number];
      const back = replay(createCluster, { seed: 5 }, cluster.inputs, { eventCount: moment.eventCount });
      expect(back.nowUs).toBe(moment.atUs);
      expect(back.traceHash).toBe(moment.hash);
    }
  });

  test('changes when other inputs follow after a rewind, while the original can still be replayed', () => {
    const { cluster } = session();
    const log = cluster.inputs;
    const fork = replay(createCluster, { seed: 5 }, log.slice(0, 2), { timeUs: cluster.nowUs });
    expect(fork.traceHash).not.toBe(cluster.traceHash);
    expect(replay(createCluster, { seed: 5 }, log, { eventCount: cluster.eventCount }).traceHash).toBe(
      cluster.traceHash,
    );
  });
});
