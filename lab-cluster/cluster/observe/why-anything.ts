// Answers "why?" for an object, for etcd or for one of its members. The lab method and the simulated shell share it.
import type { Why } from '../view/why/why.ts';
import type { Cluster } from '../cluster-types.ts';
import { whyEtcd, whyMember, withEtcdProblem } from './why-etcd.ts';

/** `subject`: `plural/namespace/name` or `plural/name`; also `etcd`, and `etcd/` with the name of a member. */
export function whyAnything(cluster: Cluster, subject: string): Why | undefined {
  if (subject === 'etcd') return whyEtcd(cluster.parts);
  if (subject.startsWith('etcd/')) return whyMember(cluster.parts, subject.slice('etcd/'.length));
  const answer = cluster.why(subject);
  return answer && withEtcdProblem(cluster.parts, answer);
}
