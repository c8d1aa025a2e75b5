// Tests that a load moves the autoscaler of a plain nginx, and that it is an ordinary input.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { PodBoxLab } from '../../testing/fixtures/pod-boxes.ts';
import { createCluster } from '../create-cluster.ts';
import { replay } from '../time/replay.ts';
import { outcomeWithoutChange, runningTraffic, trafficAction } from './traffic-action.ts';
import { loadOn, moreLoad } from './workload-load.ts';

const WEB = 'deployments/default/web';
const OPTIONS = { addons: true, workers: 2, timing: { startMs: 500, stopMs: 100, rulesLagMs: 0, balancerLagMs: 0 } };

test('a load scales nginx up, doubles, replays, outlasts a restart, and ends', () => {
  const lab = new PodBoxLab(OPTIONS);
  const { cluster } = lab;
  const replicasAfter = (seconds: number) =>
    lab.run(`sleep ${seconds}; kubectl get deploy web -o jsonpath={.spec.replicas}`);
  lab.run(`kubectl create deploy web --image=nginx:1.27 --replicas=2; kubectl set resources deploy web --requests=cpu=200m
    kubectl autoscale deploy web --min=2 --max=10 --cpu-percent=50`);
  expect(replicasAfter(60)).toBe('2');
  cluster.act(trafficAction(moreLoad(cluster.parts, WEB)));
  expect(replicasAfter(120)).toBe('4');
  expect(lab.run('kubectl top pods --no-headers').match(/ 9[01]m /g)).toHaveLength(4);
  const firstUs = cluster.nowUs - 1;
  cluster.act(trafficAction(moreLoad(cluster.parts, WEB)));
  // Seven pods use 103m each, which is within the autoscaler's tolerance.
  expect(replicasAfter(120)).toMatch(/^[78]$/);
  expect([firstUs, undefined].map((atUs) => loadOn(cluster.parts.machines, WEB, atUs)?.perSecond)).toEqual([72, 144]);
  const end = { eventCount: cluster.eventCount, atUs: cluster.nowUs };
  expect(replay(createCluster, OPTIONS, cluster.inputs, end).traceHash).toBe(cluster.traceHash);
  const resume = cluster.save();
  expect(resume && runningTraffic(bootedCluster({ ...OPTIONS, resume }).parts)).toEqual([
    {
      target: WEB,
      text: 'The ready pods of web share 144 requests a second. Each is assumed to cost 5 ms of CPU time.',
    },
  ]);
  for (const wrong of [{ cpuMs: 0 }, { perSecond: 1e9 }, { target: 'nodes/node-1' }, { target: `${WEB}2` }])
    expect(outcomeWithoutChange(cluster.parts, { ...moreLoad(cluster.parts, WEB), ...wrong })?.isRejected).toBe(true);
  cluster.act(trafficAction({ action: 'stop' }));
  expect(replicasAfter(400)).toBe('2');
});
