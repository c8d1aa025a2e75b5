// Tests that a snapshot starts with every kind of fault, and names what it lacks.
import { expect, test } from 'vitest';
import { finished } from '../../../manifests/validation/manifest-reader.ts';
import { TypedLab } from '../../../testing/sessions/typed-lab.ts';
import type { Cluster } from '../../cluster-types.ts';
import { faultKinds } from '../../faults/registry.ts';
import { repeatHistory } from '../reopen/repeat-history.ts';
import { missingList } from './missing.ts';
import { type Snapshot, takeSnapshot } from './snapshot.ts';
import { startSnapshot } from './start-snapshot.ts';

const restarted = ({ cluster, options }: TypedLab, change: Partial<Snapshot> = {}) =>
  finished(startSnapshot(options, { ...(JSON.parse(JSON.stringify(takeSnapshot(cluster))) as Snapshot), ...change }));
const faultsOf = ({ faults }: Cluster): string[] =>
  faults.active.map(({ kind, plan }) => `${kind.name}: ${plan.title}`).sort();
const processOf = ({ cluster }: TypedLab, start: string): string =>
  cluster.parts.kernel.processes().find(({ name }) => name.startsWith(start))?.name ?? '';

test.each(faultKinds)('$name on the control plane is active again, and can be repaired', async (kind) => {
  const lab = await TypedLab.start({ preset: 'kubeadm', workers: 1 });
  lab.type('kubelab fault backup early; kubectl create configmap late');
  if (kind.target === 'container') lab.type('kubectl run web --image=nginx:1.27; sleep 30');
  const targets = kind.targets(lab.cluster.faults.world);
  lab.cluster.apply({
    type: 'fault',
    order: { fault: kind.name, target: targets.find((name) => name === 'kube-apiserver') ?? targets[0] ?? '' },
  });
  const { cluster, missing } = restarted(lab);
  expect([missing, faultsOf(cluster), cluster.faults.active.length]).toEqual([[], faultsOf(lab.cluster), 1]);
  cluster.apply({ type: 'repair', id: 'all' });
  cluster.runUntil(cluster.nowUs + 30_000_000);
  expect([faultsOf(cluster), cluster.apiServer, cluster.objectAt('configmaps/default/late')?.kind]).toEqual([
    [],
    'up',
    'ConfigMap',
  ]);
});

test('keeps a paused pod on an unplugged node, and a large file, and names an impossible fault', async () => {
  const lab = await TypedLab.start({ workers: 1 });
  lab.type("sleep 5; ssh node-1 'head -c 9000000 /dev/zero > /tmp/large'");
  lab.type(`kubelab fault apply pause ${processOf(lab, 'coredns')}; kubelab fault apply unplug node-1`);
  const faults = [...(takeSnapshot(lab.cluster)?.faults ?? []), { fault: 'flood', title: 'the cellar is flooded' }];
  const { cluster, missing } = restarted(lab, { faults });
  expect(faultsOf(cluster)).toEqual(faultsOf(lab.cluster));
  expect(missingList(missing)).toBe('the fault “the cellar is flooded”');
  expect(cluster.save()?.volumes['node/node-1']?.find(([path]) => path === '/tmp/large')?.[6].length).toBe(9_000_000);
});

test('a pod that always pulls keeps running without a registry, or is named if another pod must keep failing', async () => {
  const lab = await TypedLab.start({ workers: 1 });
  lab.type('kubectl run always --image=nginx; sleep 20; kubelab fault apply stop-registry');
  const { cluster, missing } = restarted(lab);
  expect([missing, faultsOf(cluster)]).toEqual([[], faultsOf(lab.cluster)]);
  cluster.runUntil(cluster.nowUs + 20_000_000);
  expect(cluster.objectAt('pods/default/always')).toMatchObject({ status: { containerStatuses: [{ ready: true }] } });
  lab.type('kubectl run late --image=redis:7; sleep 10');
  expect(missingList(restarted(lab).missing)).toBe('the earlier result of the image pull of the pod “default/always”');
});

test('finds the faults that inputs leave active, also where pods have other names', async () => {
  const lab = await TypedLab.start({ workers: 1 });
  lab.wait(5);
  const pod = processOf(lab, 'coredns');
  const orders = [`pause ${pod}`, 'stop-dns', 'slow-disk node-1', 'stop-registry --for 1s', 'kill kubelet/node-1'];
  for (const order of orders) lab.type(`kubelab fault apply ${order}`);
  lab.type('kubelab fault repair 2; ssh node-1 sudo systemctl start kubelet; sleep 2');
  const found = finished(
    repeatHistory({
      release: '0.9.0',
      options: { ...lab.options, seed: 99 },
      inputs: lab.cluster.inputs,
      end: { atUs: lab.cluster.nowUs },
    }),
  ).faults;
  expect(found.map(({ fault, target }) => `${fault} ${target}`)).toEqual(['slow-disk node-1', `pause ${pod}`]);
});
