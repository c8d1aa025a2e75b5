// Finds the instances of a component that runs on several control-plane nodes, and says what they do together.
import type { ComponentRow } from '../../lab-cluster/index.ts';
import { apiLoadBalancer, apiServer } from '../../lab-cluster/explain/view-model/process-names.ts';

export { apiLoadBalancer, apiServer };

/** Empty if the component has a single process with its own name. */
export function instancesOf(components: readonly ComponentRow[], component: string): readonly ComponentRow[] {
  if (components.some(({ name }) => name === component)) {
    return [];
  }
  return components.filter(({ name }) => name.startsWith(`${component}/control-plane`));
}

/** The process that does the work of a component: the leader, or else one that runs. */
export function actingRow(components: readonly ComponentRow[], component: string): ComponentRow | undefined {
  const all = instancesOf(components, component);
  return (
    all.find(({ standing }) => standing === 'leader') ??
    all.find(({ up }) => up) ??
    all[0] ??
    components.find(({ name }) => name === component)
  );
}

/** For their clients, the API servers are also down without their load balancer. */
export function isComponentDown(components: readonly ComponentRow[], component: string): boolean {
  return (
    actingRow(components, component)?.up === false ||
    (component === apiServer && isComponentDown(components, apiLoadBalancer))
  );
}

export function standingOf({ up, standing }: ComponentRow): string {
  return !up
    ? 'down'
    : standing === 'standby'
      ? 'stands by'
      : standing === 'leader'
        ? 'leads'
        : (standing ?? 'running');
}

/** `control-plane leads, control-plane-2 stands by`. Empty for a single process. */
export function instancesText(components: readonly ComponentRow[], component: string): string {
  const each = instancesOf(components, component).map((row) => `${row.host} ${standingOf(row)}`);
  const balancer = isComponentDown(components, apiLoadBalancer)
    ? 'but their load balancer is down'
    : 'behind a load balancer';
  return (component === apiServer && each.length > 0 ? [...each, balancer] : each).join(', ');
}

/** Such a process runs in a static pod, so only its kubelet can start it. */
export function isStaticInstance(components: readonly ComponentRow[], process: string): boolean {
  return instancesOf(components, process.split('/')[0] ?? '').some(({ name }) => name === process);
}
