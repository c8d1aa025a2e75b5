// A highly available cluster with an external etcd: the control-plane nodes hold no data, and five members have
// machines of their own.
import type { Preset } from './preset.ts';
import { stacked } from './stacked.ts';

export const external: Preset = {
  ...stacked,
  name: 'external',
  summary: 'Like stacked, but etcd has five members on separate machines.',
  etcdMembers: 5,
};
