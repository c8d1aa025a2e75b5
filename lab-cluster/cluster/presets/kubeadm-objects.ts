// The objects that kubeadm has left in the cluster of a preset. The API server creates them as an add-on.
import type { Release } from '../../api/shared/releases/release.ts';
import type { Addon } from '../../components/addons/addon.ts';
import { API_PORT, presetConfiguration } from '../../components/kubeadm/installed/cluster-configuration.ts';
import {
  clusterInfoObjects,
  configurationObjects,
  joiningRights,
  kubeletObjects,
} from '../../components/kubeadm/installed/cluster-objects.ts';
import { clusterPkiOf } from '../../components/kubeadm/pki/cluster-pki.ts';
import { kubeletConfiguration } from '../../components/node/kubelet/startup/installed-configuration.ts';
import { runtimeOf } from '../../components/node/runtime/products/registry.ts';
import type { Machines } from '../wiring/machines.ts';

export function kubeadmObjects(machines: Machines, release: Release): Addon {
  return {
    name: 'kubeadm',
    // The certificate takes time, and a cluster that has these objects needs none.
    get objects() {
      const { controlPlane, loadBalancer, etcd, laptop } = machines;
      const external = etcd.includes(controlPlane) ? [] : etcd.map(({ address }) => address);
      const server = `https://${(loadBalancer ?? controlPlane).address}:${API_PORT}`;
      return [
        ...configurationObjects(presetConfiguration(release, loadBalancer?.address, external)),
        ...kubeletObjects(
          kubeletConfiguration({ socket: runtimeOf(controlPlane).socket, featureGates: release.switches }),
        ),
        ...joiningRights(release),
        ...clusterInfoObjects(server, clusterPkiOf(laptop).authority('ca').certificate),
      ];
    },
  };
}
