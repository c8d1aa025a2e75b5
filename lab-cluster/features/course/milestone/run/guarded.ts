// The step `guarded`: only the named tiers can connect to a tier. The other pods try, and so do two strangers.
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { NetworkPolicy } from '../../../../api/networking/network-policy/kind.ts';
import { keyOf } from '../../../../api/shared/object/object.ts';
import { type Labels, matchesSelector } from '../../../../api/shared/selectors/selector.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import type { StepOf } from '../requirement.ts';
import { answerTo } from './customers.ts';
import type { Member, MilestoneRun } from './milestone-run.ts';
import { FOLLOW_SECONDS, wouldConnect } from './ports.ts';
import { Unmet } from './unmet.ts';

/** Every cluster has it. */
const OTHER_NAMESPACE = 'kube-public';
const AMOUNTS = { cpu: '10m', memory: '16Mi' };
/** It passes a quota, and the Pod Security level `restricted`. */
const STRANGER = {
  securityContext: { runAsNonRoot: true, runAsUser: 65_535, seccompProfile: { type: 'RuntimeDefault' } },
  containers: [
    {
      name: 'stranger',
      image: 'registry.k8s.io/pause:3.10',
      resources: { limits: AMOUNTS },
      securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
    },
  ],
};

export function guarded(run: MilestoneRun, { tiers, except }: StepOf<'guarded'>): void {
  run.assumptions.add('The network plugin enforces NetworkPolicies. Some real ones ignore them.');
  const [targets, allowed] = [run.membersOf(tiers), run.membersOf(except)];
  const others = run.workloads.filter(({ object }) => ![...targets, ...allowed].some((each) => each.object === object));
  const [near, far] = [
    addStranger(run, run.namespace, {}),
    addStranger(run, OTHER_NAMESPACE, allowed[0]?.labels ?? {}),
  ];
  const hasStarted = (pod: Pod): boolean => isPodReady((run.store.objectAt(run.keyOf(pod)) as Pod | undefined) ?? pod);
  run.waitUntil(() => [near, far].every(hasStarted));
  if (![near, far].every(hasStarted)) throw new Unmet('The pods with which the check tests the network did not start.');
  run.wait(FOLLOW_SECONDS);
  const senders = [
    ...others.flatMap((other) =>
      run.stayingPods([other]).map((pod) => ({ pod, who: `A pod of ${titleOf(other.object)}` })),
    ),
    { pod: near, who: 'A new pod without labels' },
    { pod: far, who: 'A pod in another namespace, with the labels of an allowed one,' },
  ];
  const tries = targets.flatMap((target) =>
    run.stayingPods([target]).flatMap((to) =>
      senders.map(({ pod, who }) => ({
        target,
        who,
        order: { fromPod: keyOf(pod), toPod: keyOf(to), port: target.tier.port },
      })),
    ),
  );
  const breach = tries.find(({ order }) => wouldConnect(run, order));
  const moment = breach && answerTo(run, { ...breach.order, asksServer: true }).moment;
  for (const pod of [near, far]) run.delete(pod);
  if (breach === undefined) return;
  const guards = run.store
    .listAt<NetworkPolicy>('networkpolicies')
    .filter((policy) => isGuarding(policy, breach.target));
  const reason =
    guards.length === 0
      ? 'No NetworkPolicy of the type Ingress selects its pods'
      : `A rule of ${guards.map(titleOf).join(' or ')} admits that pod`;
  throw new Unmet(
    `${breach.who} can connect to port ${breach.order.port} of ${titleOf(breach.target.object)}. ${reason}.`,
    { moment },
  );
}

function isGuarding({ metadata, spec }: NetworkPolicy, { object, labels }: Member): boolean {
  return (
    metadata.namespace === object.metadata.namespace &&
    spec.policyTypes?.includes('Ingress') === true &&
    matchesSelector(spec.podSelector ?? {}, labels)
  );
}

function addStranger(run: MilestoneRun, namespace: string, labels: Labels): Pod {
  const body = { apiVersion: 'v1', kind: 'Pod', metadata: { generateName: 'stranger-', labels }, spec: STRANGER };
  return run.send({ method: 'POST', path: `/api/v1/namespaces/${namespace}/pods`, body }) as Pod;
}
