// How long the programs of a cluster take to start.
import type { Sim } from '../../base/sim/sim.ts';

/**
 * How long each program starts before it does any work, in ms: it reads its files and connects. A real cluster takes
 * about 4 s in all.
 */
const STARTUP_MS = {
  etcd: 250,
  'kube-apiserver': 1_400,
  'kube-controller-manager': 600,
  'kube-scheduler': 500,
  'cloud-controller-manager': 400,
  'csi-controller': 400,
  'cluster-autoscaler': 400,
  containerd: 300,
  crio: 300,
  'cri-dockerd': 500,
  kubelet: 700,
  'kube-proxy': 300,
  'network-agent': 300,
} as const;

/** Calls `start` after the startup time of the program, unless the process is killed before that. */
export function program(name: keyof typeof STARTUP_MS, start: (sim: Sim) => void): (sim: Sim) => void {
  return (sim) => void sim.clock.after(STARTUP_MS[name] * 1000, false, () => start(sim));
}
