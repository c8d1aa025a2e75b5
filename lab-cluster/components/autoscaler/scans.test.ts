// Stories of the autoscaler's scans, with a provider that only counts machines.
import { expect } from 'vitest';
import type { ConfigMap } from '../../api/core/config-map/kind.ts';
import { controlledBy, requesting } from '../../testing/fixtures/plain-objects.ts';
import { ControlPlaneStory } from '../../testing/stories/control-plane-story.ts';
import { defineStories } from '../../testing/stories/story.ts';
import { webPod, workload } from '../../testing/stories/workloads.ts';
import { cloudAddress, type FleetRequest } from '../cloud/cloud-api.ts';
import { startAutoscaler } from './autoscaler.ts';

class AutoscalerStory extends ControlPlaneStory {
  readonly group = { machines: [] as string[], starting: [] as string[] };

  constructor() {
    super((sim) => startAutoscaler(sim, { minimum: 1, maximum: 3 }));
    this.kernel.start(this.lab.controlPlane, {
      name: 'cloud',
      run: (sim) =>
        sim.net.listen(cloudAddress, (exchange) => {
          this.#serve(exchange.request as FleetRequest);
          exchange.reply({ ok: true, group: structuredClone(this.group) }, exchange.ctx);
        }),
    });
  }

  addMachines(...names: string[]): void {
    this.group.starting = [];
    this.group.machines.push(...names);
    this.step(`${names.join(' and ')} join`, () => names.forEach((name) => this.addNode(name)));
  }

  addReplica(name: string, nodeName: string, cpu: string): void {
    this.create(`pods/${name}`, webPod(controlledBy('ReplicaSet', 'web'), { nodeName, ...requesting({ cpu }) }));
  }

  addPending(name: string, cpu: string, status: object = {}): void {
    this.step(`${name} asks for ${cpu} CPUs and is unschedulable`, () => {
      this.create(`pods/${name}`, webPod({}, requesting({ cpu })));
      this.setStatus(`pods/${name}`, {
        conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }],
        ...status,
      });
    });
  }

  #serve(request: FleetRequest): void {
    const { group } = this;
    if (request.do === 'grow-group') group.starting.push(`node-${group.machines.length + request.by}`);
    if (request.do === 'remove-machine') group.machines = group.machines.filter((name) => name !== request.machine);
    if (request.do !== 'get-group') this.log.add(`  the provider gets ${JSON.stringify(request)}`);
  }
}

const story = defineStories(import.meta.dirname, () => new AutoscalerStory());

story('grow', 'the autoscaler orders a machine once a pod is 2 s old, and keeps it for ten minutes', (s) => {
  s.addMachines('node-1');
  s.addReplica('first', 'node-1', '3');
  s.addPending('preempting', '3', { nominatedNodeName: 'node-1' });
  s.wait(6);
  s.addPending('second', '3');
  s.wait(30);
  s.addMachines('node-2');
  s.addPending('huge', '9');
  s.wait(10);
  s.step('the pending pods are deleted', () => ['second', 'huge'].forEach((name) => s.delete(`pods/${name}`)));
  s.wait(640);
  expect(s.group.machines).toEqual(['node-1']);
});

story('drain', 'the autoscaler removes empty nodes first, then drains one node at a time down to its minimum', (s) => {
  s.addMachines('node-1', 'node-2', 'node-3');
  s.addReplica('a', 'node-1', '1');
  s.addReplica('b', 'node-2', '1');
  s.wait(640);
  s.delete('pods/a', { gracePeriodSeconds: 0 });
  s.wait(700);
  expect(s.group.machines).toEqual(['node-2']);
});

story('blocked', 'the autoscaler keeps a node whose pod cannot be evicted, and removes its taint', (s) => {
  s.addMachines('node-1', 'node-2');
  s.addReplica('a', 'node-1', '1');
  s.addReplica('b', 'node-2', '2');
  s.startPod('pods/a');
  s.wait(606);
  s.create('poddisruptionbudgets/web', { spec: { minAvailable: 2, selector: workload().spec.selector } });
  s.wait(1500);
  expect(s.group.machines).toEqual(['node-1', 'node-2']);
  expect(s.get<ConfigMap>('configmaps/kube-system/cluster-autoscaler-status').data?.['status']).toContain(
    'NoCandidates',
  );
});
