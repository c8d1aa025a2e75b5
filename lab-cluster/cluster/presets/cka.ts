// The cluster that many collections of CKA and CKAD exercises assume. In their labs, the user types on the control
// plane. Our terminal stays on the user's computer, because nodes can't download files. Only its connections start on
// the control plane.
import { kubeadm } from './kubeadm.ts';
import type { Preset } from './preset.ts';

export const cka: Preset = {
  ...kubeadm,
  name: 'cka',
  summary: 'Like kubeadm, as many CKA courses have it: controlplane, node01 and local-path storage.',
  workers: 1,
  names: { controlPlane: 'controlplane', worker: (number) => `node${String(number).padStart(2, '0')}` },
  hasLocalPath: true,
  connectsFromControlPlane: true,
};
