// The commands and flags of the real kubeadm that this one lacks. testing/real-commands/ checks that none is forgotten.
import type { Gap } from '../../base/text/commands/gaps.ts';

export const kubeadmGaps: readonly Gap[] = [
  { commands: ['alpha'], advice: '"kubeadm --help" lists the commands that work' },
  {
    commands: ['config print reset-defaults', 'config print upgrade-defaults'],
    advice: 'pass flags to "kubeadm reset" and "kubeadm upgrade" instead of a file',
  },
  { commands: ['init phase bootstraptoken'], advice: 'write bootstrap-token' },
  { commands: ['init phase uploadconfig', 'upgrade apply phase uploadconfig'], advice: 'write upload-config' },
  { commands: ['reset phase cleanupnode'], advice: 'write cleanup-node' },
  { commands: ['reset phase pre-flight'], advice: 'write preflight' },
  { commands: ['join phase etcd-join'], advice: 'use "kubeadm join phase control-plane-join etcd"' },
  {
    commands: [
      'upgrade apply phase upload-config all',
      'upgrade apply phase upload-config kubeadm',
      'upgrade apply phase upload-config kubelet',
    ],
    advice: 'leave out the last word, to upload both configurations',
  },
  { commands: ['config'], flags: '--kubeconfig --allow-experimental-api', advice: 'leave it out' },
  {
    commands: ['config images list', 'token list', 'upgrade plan'],
    flags: '--allow-missing-template-keys --show-managed-fields',
    advice: 'leave it out',
  },
  {
    commands: ['init phase addon'],
    flags: '--print-manifest',
    advice: 'run the phase, and read its objects with "kubectl get -n kube-system -o yaml"',
  },
  {
    commands: ['init phase kubeconfig'],
    flags: '--kubeconfig-dir',
    advice: 'leave it out, and copy the files from /etc/kubernetes',
  },
];
