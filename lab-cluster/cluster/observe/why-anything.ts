// Answers "why?" for an object, for etcd or for one of its members. The lab method and the simulated shell share it.
import type { Pod } from '../../api/core/pod/types.ts';
import { counted, listed } from '../../base/text/phrases.ts';
import { inCluster } from '../../base/text/repair-harm.ts';
import { repairOf } from '../../explain/judge/wording/absent-component.ts';
import type { Why } from '../../explain/judge/why.ts';
import type { Cluster } from '../cluster-types.ts';
import { whyEtcd, whyMember, withEtcdProblem } from './why-etcd.ts';
import { whyRejected } from './why-rejected.ts';
import { componentTroubles } from './component-troubles.ts';
import { whyDeleted } from './why-deleted.ts';

/**
 * `subject`: `plural/namespace/name` or `plural/name`; also `etcd`, and `etcd/` with the name of a member. With
 * `rejected:` before an object, the answer is about the user's last write to it. With `deleted:`, it is about its end.
 * With `itself:`, the answer about a namespace leaves out the problems of its objects.
 */
export function whyAnything(cluster: Cluster, subject: string): Why | undefined {
  if (subject === 'etcd') return whyEtcd(cluster.parts);
  if (subject.startsWith('etcd/')) return whyMember(cluster.parts, subject.slice('etcd/'.length));
  if (subject.startsWith('rejected:')) {
    const object = subject.slice('rejected:'.length);
    return whyRejected(
      cluster.parts.kernel,
      object,
      cluster.parts.store.objectAt(object, undefined) === undefined ? 'absent' : 'stored',
    );
  }
  if (subject.startsWith('deleted:')) return whyDeleted(cluster.parts.kernel, subject.slice('deleted:'.length));
  const answer = cluster.why(subject.replace(/^itself:/, ''));
  if (answer === undefined) return undefined;
  const [plural, name = ''] = subject.split('/');
  const own = plural === 'namespaces' ? withProblemsInside(answer, name, cluster) : answer;
  return withServerProblem(cluster, withEtcdProblem(cluster.parts, own));
}

/** A namespace itself works while its objects are broken, but the user who asks about it wants to hear of them. */
function withProblemsInside(why: Why, namespace: string, cluster: Cluster): Why {
  const inside = cluster.problemReport(namespace)?.problems ?? [];
  if (inside.length === 0) return why;
  const names = new Set(inside.map(({ object }) => `${object.kind} ${object.name}`));
  const problemsInside = `kubelab found ${counted(inside.length, 'problem')} affecting it, at ${listed([...names])}.`;
  return { ...why, steps: [problemsInside, ...why.steps] };
}

/** While the only API server or its etcd is down, the stored state of every object is stale. */
function withServerProblem({ parts: { kernel, machines, store } }: Cluster, why: Why): Why {
  if (machines.loadBalancer !== undefined) return why;
  const systemPods = store
    .listAt<Pod>('pods', undefined)
    .filter(({ metadata }) => metadata.namespace === 'kube-system');
  const trouble = componentTroubles(kernel, systemPods).find(
    ({ component }) => component === 'etcd' || component === 'kube-apiserver',
  );
  if (trouble === undefined || why.cause?.object.name === `${trouble.component}-${trouble.node}`) return why;
  const step = `${trouble.component} on ${trouble.node} ${trouble.state}: ${trouble.problem}. So the stored state of this object may be stale.`;
  const repair = inCluster(repairOf(trouble));
  return { ...why, steps: [step, ...why.steps], next: repair.text, repair };
}
