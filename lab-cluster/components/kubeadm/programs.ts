// kubeadm and the package tools of a node. Most clusters need none of them, so `load-kubeadm.ts` loads them on first
// use.
import { runPackageTool } from '../node/packages/tools/package-tools.ts';
import { runKubeadm } from './kubeadm.ts';

export const programs = { runKubeadm, runPackageTool } as const;
