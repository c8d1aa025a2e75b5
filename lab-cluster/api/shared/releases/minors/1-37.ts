// What Kubernetes 1.37 changes.
import { defineMinor } from '../minor.ts';

export const minor37 = defineMinor({
  minor: '1.37',
  patch: 1,
  newestPatch: 3,
  isCompared: false,
  images: { etcd: '3.7.0-0', coredns: 'v1.14.6', pause: '3.10.2' },
  gates: {
    'beta on': `HPAScaleToZero MaxUnavailableStatefulSet`,
  },
  changes: [
    // API server
    // pods and nodes
    // controllers and scheduler
    // devices
    // kubeadm and flags
    // kubectl
  ],
});
