// Switches off the nodes or zones whose loss hurts most, one after the other.
import { type Domain, gather, nodeGroups } from './placement.ts';
import type { Run } from './run.ts';
import { servicesOf, underTraffic } from './traffic.ts';

/** A node is NotReady after 50 s at most. Its pods would be replaced only 300 s later. */
const OFF_SECONDS = 60;
/** A load balancer takes a node back after two health checks. */
const RETURN_SECONDS = 20;

export async function losePower(run: Run, domain: Domain): Promise<void> {
  await gather(run, domain);
  for (const nodes of victimsOf(run, domain)) {
    await underTraffic(run, 'power-loss', () => {
      for (const machine of nodes) {
        run.cluster.apply({ type: 'machine', machine, change: 'switchOff' });
        run.deadNodes.add(machine);
      }
      run.wait(OFF_SECONDS);
    });
    for (const machine of nodes) run.cluster.apply({ type: 'machine', machine, change: 'switchOn' });
    run.deadNodes.clear();
    run.wait(RETURN_SECONDS);
    run.settle();
  }
}

/** Each group that has all pods behind a Service, and further ones until every workload has lost a pod. */
function victimsOf(run: Run, domain: Domain): ReadonlySet<readonly string[]> {
  const groups = nodeGroups(run, domain);
  const homes = run.workloads.map((workload) => {
    const pods = run.podsOf(workload);
    return {
      isServing: servicesOf(run, workload).length > 0,
      own: groups.filter((nodes) => pods.some(({ spec }) => nodes.includes(spec.nodeName ?? ''))),
    };
  });
  const victims = new Set(homes.flatMap(({ isServing, own }) => (isServing && own.length === 1 ? own : [])));
  for (const { own } of homes) if (own[0] !== undefined && !own.some((nodes) => victims.has(nodes))) victims.add(own[0]);
  return victims;
}
