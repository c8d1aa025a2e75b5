// Completes the picture's rows of a highly available control plane: which instance leads, and which API servers get
// connections.
import type { Lease } from '../../api/coordination/lease/kind.ts';
import { backendsOf, LOAD_BALANCER } from '../../components/network/api-load-balancer.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { ComponentRow } from '../../explain/view-model/picture-types.ts';
import { API_SERVER } from '../wiring/control-plane-programs.ts';
import { instanceName, type Machines } from '../wiring/machines.ts';
import type { StoreObserver } from './observe-store.ts';

const REPLICATED = [API_SERVER, 'kube-controller-manager', 'kube-scheduler'];

/**
 * An instance has a row also while its container waits for a restart. Simplified: readiness is always the present one.
 */
export function withInstances(
  rows: readonly ComponentRow[],
  { machines, observer }: { readonly machines: Machines; readonly observer: StoreObserver },
  timeUs: Micros | undefined,
): readonly ComponentRow[] {
  const { loadBalancer, controlPlanes } = machines;
  if (loadBalancer === undefined && controlPlanes.length < 2) return rows;
  const ready =
    loadBalancer && backendsOf(loadBalancer).flatMap(({ process, isHealthy }) => (isHealthy ? [process] : []));
  const instances = REPLICATED.flatMap((component) => {
    const lease = observer.objectAt(`leases/kube-system/${component}`, timeUs) as Lease | undefined;
    return controlPlanes.map((machine): ComponentRow => {
      const name = instanceName(machines, component, machine);
      const row = rows.find((each) => each.name === name);
      if (row?.up !== true)
        return row ?? { name, host: machine.name, up: false, restarts: 0, watches: [], controllers: [] };
      if (component === API_SERVER && ready === undefined) return row;
      if (component === API_SERVER) return { ...row, standing: ready?.includes(name) ? 'ready' : 'not ready' };
      // A process that has lost its Lease starts again without watches, while the Lease may still name its machine.
      const leads =
        lease?.spec.holderIdentity?.startsWith(`${machine.name}_`) === true &&
        (timeUs !== undefined || row.watches.length > 0);
      return { ...row, standing: leads ? 'leader' : 'standby' };
    });
  });
  const others = rows.filter(({ name }) => !instances.some((instance) => instance.name === name));
  // The load balancer only passes on the watches of its clients.
  return [...instances, ...others.map((row) => (row.name === LOAD_BALANCER ? { ...row, watches: [] } : row))];
}
