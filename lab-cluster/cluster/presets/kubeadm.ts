// A cluster on the user's own machines, as kubeadm installs it: the control plane is a node, and nothing gives load
// balancers or disks.
import { machineRelease } from '../../api/shared/releases/process-release.ts';
import { coredns } from '../../components/addons/coredns.ts';
import { kubeProxy } from '../../components/addons/kube-proxy.ts';
import { STATIC_POD_PATH } from '../../components/node/pod-volumes.ts';
import { presetConfiguration } from '../../components/kubeadm/installed/cluster-configuration.ts';
import { CONTROL_PLANE_LABELS, CONTROL_PLANE_TAINTS } from '../../components/kubeadm/installed/cluster-objects.ts';
import {
  controlPlaneImages,
  controlPlaneComponents,
  manifestOf,
} from '../../components/kubeadm/installed/control-plane-pods.ts';
import type { Preset } from './preset.ts';

export const kubeadm: Preset = {
  name: 'kubeadm',
  summary: 'Self-hosted: the control plane is a node. You install load balancers and storage.',
  hasCloud: false,
  addons: (release) => [kubeProxy(release), coredns(release)],
  controlPlane: {
    taints: CONTROL_PLANE_TAINTS,
    labels: CONTROL_PLANE_LABELS,
    files(machine, etcd) {
      const release = machineRelease(machine);
      const cluster = presetConfiguration(
        release,
        undefined,
        etcd.includes(machine) ? [] : etcd.map(({ address }) => address),
      );
      const components = controlPlaneComponents(cluster, machine, etcd, release);
      return Object.fromEntries(
        components.map((component) => [`${STATIC_POD_PATH}/${component.name}.yaml`, manifestOf(component)]),
      );
    },
    images: controlPlaneImages,
  },
};
