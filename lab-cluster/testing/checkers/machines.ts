// Checks at the end of a run that the machines do what the API says: the containers run, the disks are attached, and
// packets arrive.
import { isPodReady, isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Service } from '../../api/core/service/types.ts';
import { matchesSelector } from '../../api/shared/selectors/selector.ts';
import { clusterNetwork } from '../../cluster/wiring/cluster-network.ts';
import { routePacket } from '../../components/network/walk.ts';
import type { PacketSender } from '../../components/network/walk-types.ts';
import { containerTable } from '../../components/node/runtime/container-table.ts';
import { createRng } from '../../base/sim/rng.ts';
import { type CheckerFactory, objectsOf, type World } from './checker.ts';

export const machines: CheckerFactory = () => ({
  name: 'the machines do what the API says',
  onSettled: (world) => [...containers(world), ...disks(world), ...packets(world)],
});

function containers(world: World): string[] {
  const pods = objectsOf<Pod>(world, 'pods');
  return world.cluster.parts.machines.nodes.flatMap((machine) => {
    const running = [...containerTable(machine).containers.values()]
      .filter(({ state }) => state === 'running')
      .map(({ id }) => id);
    const reported = pods
      .filter(({ spec }) => spec.nodeName === machine.name)
      .flatMap(({ status }) => status.containerStatuses ?? [])
      .filter(({ state }) => state?.running !== undefined)
      .map(({ containerID = '' }) => containerID.slice(containerID.indexOf('//') + 2));
    const differing = [
      ...running.filter((id) => !reported.includes(id)),
      ...reported.filter((id) => !running.includes(id)),
    ];
    return differing.map(
      (id) => `${machine.name}: container ${id} ${running.includes(id) ? 'runs without a pod' : 'does not run'}`,
    );
  });
}

function disks(world: World): string[] {
  const used = objectsOf<Pod>(world, 'pods')
    .filter((pod) => !isPodTerminal(pod))
    .flatMap(({ spec }) =>
      (spec.volumes ?? []).filter(({ persistentVolumeClaim }) => persistentVolumeClaim !== undefined),
    ).length;
  const attached = objectsOf(world, 'volumeattachments').length;
  return attached === used ? [] : [`${attached} disks are attached, and pods use ${used}`];
}

/**
 * A Service answers every node and, through its load balancer, the internet. It answers none of them without a ready
 * pod.
 */
function packets(world: World): string[] {
  const { parts } = world.cluster;
  const rng = createRng(0, 'packets');
  const readyPods = objectsOf<Pod>(world, 'pods').filter(isPodReady);
  return objectsOf<Service>(world, 'services').flatMap(({ metadata, spec, status }) => {
    const port = spec.ports?.[0]?.port;
    if (metadata.namespace !== 'default' || spec.selector === undefined || port === undefined) return [];
    const hasPod = readyPods.some((pod) => matchesSelector({ matchLabels: spec.selector ?? {} }, pod.metadata.labels));
    const routes: { readonly from: PacketSender; readonly to: string }[] = [
      ...parts.machines.nodes.map(({ name }) => ({
        from: { kind: 'node', node: name } as const,
        to: spec.clusterIP ?? '',
      })),
      ...(status?.loadBalancer?.ingress ?? []).map(({ ip = '' }) => ({ from: { kind: 'internet' } as const, to: ip })),
    ];
    return routes
      .map((route) => routePacket(clusterNetwork(parts), { ...route, title: '', port, protocol: 'tcp' }, rng).walk)
      .filter(({ outcome }) => (outcome === 'answered') !== hasPod)
      .map(({ verdict }) => `service ${metadata.name}: ${verdict}`);
  });
}
