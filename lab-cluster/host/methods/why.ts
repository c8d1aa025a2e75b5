// Says why an object is in its state: one sentence, the facts behind it, and what the user can do. Undefined if it does not exist.
import { whyEtcd, whyMember, withEtcdProblem } from '../../lab/why-etcd.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const why = defineMethod({
  name: 'why',
  /** `plural/namespace/name` or `plural/name`; also `etcd`, and `etcd/` with the name of a member. */
  params: { object: text },
  run: ({ cluster }, { object }) => {
    if (object === 'etcd') return whyEtcd(cluster.parts);
    if (object.startsWith('etcd/')) return whyMember(cluster.parts, object.slice('etcd/'.length));
    const answer = cluster.why(object);
    return answer && withEtcdProblem(cluster.parts, answer);
  },
});
