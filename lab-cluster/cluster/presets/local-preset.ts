// The clusters of minikube and kind. Both tools run kubeadm, so these are its presets with other names and with local
// storage.
import { kindStorage, localPathStorage, minikubeStorage } from '../../components/addons/local-storage.ts';
import { CONTROL_PLANE_ROLE } from '../../components/kubeadm/installed/cluster-objects.ts';
import type { ClusterOptions } from '../cluster-types.ts';
import { kubeadm } from './kubeadm.ts';
import type { LocalCluster } from './local-cluster.ts';
import type { Preset } from './preset.ts';
import { stacked } from './stacked.ts';

export function localPreset(local: LocalCluster): Preset {
  const { tool, name, controlPlanes, workers } = local;
  const base = controlPlanes.length === 1 ? kubeadm : { ...stacked, controlPlaneNodes: controlPlanes.length };
  const runsWorkloads = tool === 'minikube' || controlPlanes.length + workers.length === 1;
  // kind removes kubeadm's label from a cluster's only node, so that load balancers work there.
  const servesBalancers = tool === 'kind' && runsWorkloads;
  const labels = {
    ...(servesBalancers ? { [CONTROL_PLANE_ROLE]: '' } : base.controlPlane?.labels),
    ...(tool === 'minikube' && { 'minikube.k8s.io/name': name, 'minikube.k8s.io/primary': 'true' }),
  };
  return {
    ...base,
    local,
    addons: (release) => [...base.addons(release), tool === 'kind' ? kindStorage() : minikubeStorage()],
    ...(runsWorkloads && base.controlPlane && { controlPlane: { ...base.controlPlane, labels, taints: [] } }),
  };
}

export function withLocalPath(preset: Preset): Preset {
  return { ...preset, addons: (release) => [...preset.addons(release), localPathStorage()] };
}

/** The options that apply. The given ones keep the user's settings, for the time after `minikube delete`. */
export function withLocalShape(options: ClusterOptions, local: LocalCluster): ClusterOptions {
  return { ...options, workers: local.workers.length, runtime: local.runtime, standby: false };
}
