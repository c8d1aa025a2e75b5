// Switches off the nodes or zones whose loss hurts most, one after the other.
import { type Domain, gather, nodeGroups } from '../run/placement.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import { servicesOf, underTraffic } from '../run/traffic.ts';
import { defineScenario } from './scenario.ts';

/** A node is NotReady after 50 s at most. Its pods would be replaced only 300 s later. */
export const OFF_SECONDS = 60;
/** A load balancer takes a node back after two health checks. */
const RETURN_SECONDS = 20;

export const nodeLoss = defineScenario({
  name: 'node-loss',
  series: 'nodes',
  summary: 'a node is off for a minute',
  play: (run) => losePower(run, 'node'),
});

export const zoneLoss = defineScenario({
  name: 'zone-loss',
  series: 'nodes',
  summary: 'a zone is off for a minute',
  play: (run) => losePower(run, 'zone'),
});

function losePower(run: RehearsalRun, domain: Domain): void {
  gather(run, domain);
  for (const nodes of victimsOf(run, domain)) {
    underTraffic(run, 'power-loss', () => switchOff(run, nodes));
    switchOn(run);
    run.settle();
  }
}

export function switchOff(run: RehearsalRun, machines: readonly string[]): void {
  for (const machine of machines) {
    run.cluster.apply({ type: 'machine', machine, change: 'switchOff' });
    run.deadNodes.add(machine);
  }
  run.wait(OFF_SECONDS);
}

export function switchOn(run: RehearsalRun): void {
  for (const machine of run.deadNodes) run.cluster.apply({ type: 'machine', machine, change: 'switchOn' });
  run.deadNodes.clear();
  run.wait(RETURN_SECONDS);
}

/** Each group that has all pods behind a Service, and further ones until every workload has lost a pod. */
function victimsOf(run: RehearsalRun, domain: Domain): ReadonlySet<readonly string[]> {
  const groups = nodeGroups(run, domain);
  const homes = run.workloads.map((workload) => {
    const pods = run.podsOf(workload);
    return {
      isServing: servicesOf(run, workload).length > 0,
      own: groups.filter((nodes) => pods.some(({ spec }) => nodes.includes(spec.nodeName ?? ''))),
    };
  });
  const victims = new Set(homes.flatMap(({ isServing, own }) => (isServing && own.length === 1 ? own : [])));
  for (const { own } of homes)
    if (own[0] !== undefined && !own.some((nodes) => victims.has(nodes))) victims.add(own[0]);
  return victims;
}
