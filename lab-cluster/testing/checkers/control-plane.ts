// Checks a highly available control plane: at most one controller manager works at a time, and at the end all instances
// are back.
import type { Endpoints } from '../../api/core/endpoints/kind.ts';
import { openWatches } from '../../cluster/observe/collect-picture.ts';
import type { CheckerFactory, World } from './checker.ts';

export const controlPlane: CheckerFactory = () => ({
  name: 'the control plane has one leader and all its API servers',
  onChange: ({ object }, { cluster }) => {
    if (object !== 'leases/kube-system/kube-controller-manager' || cluster.parts.machines.loadBalancer === undefined)
      return [];
    // Only a manager that leads has informers.
    const working = [...openWatches(cluster.parts.kernel).keys()].filter((process) =>
      process.startsWith('kube-controller-manager/'),
    );
    return working.length > 1 ? [`${working.join(' and ')} run controllers at the same time`] : [];
  },
  onSettled: (world) =>
    world.cluster.parts.machines.loadBalancer === undefined ? [] : [...instances(world), ...addresses(world)],
});

function instances({ cluster }: World): string[] {
  const rows = cluster.picture().components;
  const broken = rows
    .filter(({ up, standing }) => !up || standing === 'not ready')
    .map(({ name }) => `${name} does not work`);
  const leaders = rows.filter(({ standing }) => standing === 'leader').length;
  return leaders === 2 ? broken : [...broken, `scheduler and controller manager have ${leaders} leaders`];
}

function addresses({ cluster }: World): string[] {
  const { subsets } = cluster.objectAt('endpoints/default/kubernetes') as Endpoints;
  const listed = (subsets?.[0]?.addresses ?? []).map(({ ip }) => ip).join();
  const running = cluster.parts.machines.controlPlanes
    .map(({ address }) => address)
    .sort()
    .join();
  return listed === running
    ? []
    : [`the Service kubernetes has the endpoints ${listed}, and API servers run at ${running}`];
}
