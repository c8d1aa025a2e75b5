// A highly available cluster as kubeadm installs it: three control-plane nodes behind a load balancer, each with a
// member of etcd.
import { coredns } from '../../components/addons/coredns.ts';
import { kubeProxy } from '../../components/addons/kube-proxy.ts';
import { LOAD_BALANCER_ADDRESS } from '../wiring/machines.ts';
import { kubeadm } from './kubeadm.ts';
import type { Preset } from './preset.ts';

export const stacked: Preset = {
  ...kubeadm,
  name: 'stacked',
  summary: 'Like kubeadm, with three control-plane nodes behind a load balancer and etcd on each.',
  addons: (release) => [kubeProxy(release, LOAD_BALANCER_ADDRESS), coredns(release)],
  controlPlaneNodes: 3,
};
