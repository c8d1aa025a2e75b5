// Says why an object is in its state: one sentence, the facts behind it, and what the user can do. Undefined if it does
// not exist.
import { disclosureOf } from '../../cluster/observe/secrecy.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const why = defineMethod({
  name: 'why',
  /** `plural/namespace/name` or `plural/name`; also `etcd`, and `etcd/` with the name of a member. */
  params: { object: text },
  run: ({ cluster }, { object }) => disclosureOf(cluster).why(cluster, object),
});
