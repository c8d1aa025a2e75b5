// Describes one key of etcd as YAML: its revisions, its lease and its value.
import { describeKey } from '../../cluster/observe/etcd-keys.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const etcdValue = defineMethod({
  name: 'etcdValue',
  params: { key: text },
  run: ({ cluster }, { key }) => ({ yaml: describeKey(cluster.parts.machines, key) }),
});
