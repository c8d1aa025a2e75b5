// A cluster of a cloud provider, such as EKS, GKE or AKS: the provider runs the control plane, and gives load balancers
// and disks.
import { addons } from '../../components/addons/registry.ts';
import type { Preset } from './preset.ts';

export const managed: Preset = {
  name: 'managed',
  summary: 'Like a cloud cluster: the provider runs the control plane, load balancers and disks.',
  hasCloud: true,
  addons,
};
