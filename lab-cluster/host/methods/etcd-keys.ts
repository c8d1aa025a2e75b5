// Lists the keys and folders directly below a prefix in etcd.
import { listKeys } from '../../cluster/observe/etcd-keys.ts';
import { amount, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const etcdKeys = defineMethod({
  name: 'etcdKeys',
  params: { prefix: text, limit: amount },
  run: ({ cluster }, { prefix, limit }) => listKeys(cluster.parts.machines, prefix, limit),
});
