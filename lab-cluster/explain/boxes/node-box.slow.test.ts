// The box of a node in a live cluster, and what holds for it and for the loops after random actions.
import { expect, test } from 'vitest';
import { milliValue, wholeValue } from '../../api/shared/quantities/quantity.ts';
import { auditBox } from '../../pictures/inside/kit/testing.ts';
import { paintLanes } from '../../pictures/inside/lanes/paint-lanes.ts';
import { paintBox } from '../../pictures/inside/paint-box.ts';
import { tableMeasure as measure } from '../../pictures/table-measure.ts';
import { describeObject } from '../../clients/kubectl/describe/describe.ts';
import { MachineLab } from '../../testing/fixtures/machine-boxes.ts';
import { sampleRng } from '../../testing/slice.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { observeNode } from '../../cluster/observe/observe-machines.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';

function describedRequests(lab: MachineLab): readonly number[] {
  const { cluster } = lab;
  const reading = describeObject(lab.get('/api/v1/nodes/node-2'), {
    nowMs: cluster.dateMs,
    release: cluster.parts.store.release,
    showsEvents: false,
  });
  let step = reading.next();
  while (!step.done) step = reading.next(cluster.read(step.value));
  const [, cpu, memory] = /^ {2}cpu +(\S+) \(.*\n {2}memory +(\S+) \(/m.exec(step.value) ?? [];
  return [milliValue(cpu), wholeValue(memory)];
}

test('a node in the past has the network plugin of that time', () => {
  const cluster = bootedCluster({ preset: 'kubeadm', workers: 1 });
  const shell = new ScriptRunner(cluster);
  const moments = ['true', 'sed -i s/bridge/ptp/ /etc/cni/net.d/*', 'rm /etc/cni/net.d/*'].map((command) => {
    shell.run(`ssh node-1 '${command}'; sleep 30`);
    return cluster.nowUs;
  });
  expect(moments.map((atUs) => observeNode(cluster, { kind: 'node', name: 'node-1' }, atUs)?.plugin)).toEqual([
    'bridge',
    'ptp',
    undefined,
  ]);
});

test('a missing CNI program stops at step 2', () => {
  const lab = new MachineLab('node', 'node-2', { preset: 'kubeadm' });
  expect(new ScriptRunner(lab.cluster).run('ssh node-2 sudo rm -r /opt/cni/bin').exitCode).toBe(0);
  const { steps, lit, point, lanes } = lab.pod('new', '0', { nodeName: 'node-2' }).after(5).node();
  expect([lit, ...Object.values(steps)]).toEqual(['address', 'failed', 'failed', 'open', 'open']);
  expect(point.sentence).toContainEqual({ strong: 'The CNI plugin failed' });
  expect(point.note).toContain('/opt/cni/bin');
  expect(lanes.lanes[1]?.notes).toMatchObject([{ words: 'CNI ADD failed' }]);
});

test('the rules have the mode that kube-proxy had at the moment', () => {
  const lab = new MachineLab('node', 'node-2', { addons: true });
  const boxes = [lab.node()];
  for (const mode of ['ipvs', 'nftables']) {
    const data = {
      'config.conf': `apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: ${mode}\n`,
    };
    lab.patch('/api/v1/namespaces/kube-system/configmaps/kube-proxy', { data });
    lab.delete(
      `/api/v1/namespaces/kube-system/pods/${lab.node().pods.find(({ name }) => name.startsWith('kube-proxy'))?.name}`,
    );
    boxes.push(lab.after(15).node());
  }
  const modes = ['iptables', 'ipvs', 'nftables'].map((mode) => ({ rules: { mode } }));
  expect(boxes).toMatchObject(modes);
  expect(boxes.map(({ atUs }) => lab.node(atUs))).toMatchObject(modes);
});

test('after random actions, boxes fit any size, agree with kubectl and with their own past, and change no hash', () => {
  const rng = sampleRng('machine boxes');
  const pick = <T>(list: readonly T[]): T => list[rng.below(list.length)] as T;
  const options = { runtime: pick(['containerd', 'cri-o', 'docker'] as const) };
  const [lab, unobserved] = [new MachineLab('node', 'node-2', options), new MachineLab('node', 'node-2', options)];
  const addresses = [
    lab.address,
    { kind: 'scheduler', name: '' } as const,
    ...['deployment', 'replicaset', 'endpointslice'].map(
      (name) => ({ kind: 'controller', name: `${name}-controller` }) as const,
    ),
  ];
  const boxes = Array.from({ length: 16 }, (_, round) => {
    const [name, cpu, image] = [
      `${'w'.repeat(1 + rng.below(58))}-${round}`,
      pick(['0', '125m', '1', '9']),
      pick(['nginx:1.27', 'nginx:nope', 'busybox']),
    ];
    const [replicas, seconds] = [rng.below(25), pick([0.002, 0.008, 0.1, 1, 20])];
    const process = pick(['kubelet/node-2', 'kube-proxy/node-2', 'kube-scheduler', 'kube-controller-manager']);
    const fault = pick(['', '', '', 'kill', 'pause']);
    for (const each of [lab, unobserved]) {
      each.after(0.001).cluster.apply({ type: 'repair', id: 'all' });
      each.pod(name, cpu, {}, image).patch('/apis/apps/v1/namespaces/default/deployments/web', { spec: { replicas } });
      if (fault !== '' && each.cluster.parts.kernel.isRunning(process)) each.fault(fault, process);
      each.run(seconds);
    }
    return addresses.map((address) => {
      lab.address = address;
      const box = lab.box();
      if (box.kind === 'node') expect(box.capacity.map(({ requested }) => requested)).toEqual(describedRequests(lab));
      return box;
    });
  }).flat();
  expect(lab.after(5).cluster.traceHash).toBe(unobserved.after(5).cluster.traceHash);
  for (const box of boxes) {
    lab.address = box.address;
    const fields =
      box.kind === 'node'
        ? ['capacity', 'kubelet', 'proxy', 'runtime', 'steps', 'podCount']
        : ['standing', 'topic', 'queue', 'cache', 'write'];
    expect(lab.box(box.atUs), `${box.title} at ${box.atUs}`).toMatchObject(
      Object.fromEntries(Object.entries(box).filter(([field]) => fields.includes(field))),
    );
    for (const most of [1, 120, 900]) {
      const room = { width: 500 + rng.below(most), height: 190 + rng.below(most), measure };
      const painted = paintBox(box, room);
      expect([painted.width, painted.height]).toEqual([room.width, room.height]);
      const faults = [painted, paintLanes(box.lanes, { ...room, height: 88, hasAxis: true })].flatMap(auditBox);
      expect(faults, `${box.title} in ${room.width} × ${room.height}`).toEqual([]);
    }
  }
});
