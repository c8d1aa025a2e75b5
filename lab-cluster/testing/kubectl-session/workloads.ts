// Part of the session: rollouts of DaemonSets and StatefulSets, and a ReplicationController.
import { fails, ok, type Step } from './step.ts';

const manifest = (kind: string, name: string, spec: string): string => `apiVersion: apps/v1
kind: ${kind}
metadata: {name: ${name}, namespace: shop}
spec:
  ${spec}
  selector: {matchLabels: {app: ${name}}}
  template:
    metadata: {labels: {app: ${name}}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: c, image: "nginx:1.26"}]
`;

const replicationController = `apiVersion: v1
kind: ReplicationController
metadata: {name: old, namespace: shop}
spec:
  replicas: 1
  template:
    metadata: {labels: {app: old}}
    spec: {containers: [{name: c, image: "nginx:1.26"}]}
`;

/** Updates the workload, rolls it back and restarts it. */
function rollout(resource: string, name: string, title: string, done: RegExp): readonly Step[] {
  const object = `${resource}/${name} -n shop`;
  const status = ok(`rollout status ${object} --timeout=60s`, done);
  return [
    status,
    ok(`set image ${object} c=nginx:1.27`, / image updated$/m),
    status,
    ok(`rollout history ${object}`, [new RegExp(`^${title} *$`, 'm'), /^1 +<none>$/m, /^2 +<none>$/m]),
    ok(`rollout history ${object} --revision=1`, /Image:\s+nginx:1\.26/),
    ok(`rollout undo ${object}`, / rolled back$/m),
    status,
    ok(`get ${object} -o jsonpath='{.spec.template.spec.containers[0].image}'`, /^nginx:1\.26$/),
    ok(`rollout history ${object}`, [/^2 +<none>$/m, /^3 +<none>$/m]),
    ok(`rollout restart ${object}`, / restarted$/m),
    status,
  ];
}

export const workloadSteps: readonly Step[] = [
  ok('apply -f -', /^daemonset\.apps\/agent created$/m, {
    input: manifest('DaemonSet', 'agent', 'minReadySeconds: 0'),
  }),
  ...rollout('ds', 'agent', 'daemonset\\.apps/agent', /daemon set "agent" successfully rolled out/),
  ok('describe ds agent -n shop', [
    /^Number of Nodes Scheduled with Available Pods: 3$/m,
    /SuccessfulCreate .*daemonset-controller/,
  ]),
  fails(
    'drain node-1',
    /cannot delete DaemonSet-managed Pods \(use --ignore-daemonsets to ignore\): (kube-system\/kube-proxy-\w+, )?shop\/agent-/,
  ),
  ok('uncordon node-1', /^node\/node-1 uncordoned$/m),
  ok('apply -f -', /^statefulset\.apps\/db created$/m, { input: manifest('StatefulSet', 'db', 'replicas: 2') }),
  ...rollout('sts', 'db', 'statefulset\\.apps/db', /partitioned roll out complete: 2 new pods have been updated/),
  ok('get pod db-1 -n shop -L apps.kubernetes.io/pod-index', /^db-1 +1\/1 +Running .* 1$/m),
  ok('scale sts/db -n shop --replicas=1', /^statefulset\.apps\/db scaled$/m),
  ok('wait pod/db-1 -n shop --for=delete --timeout=60s', /^(pod\/db-1 condition met)?$/m),
  ok('apply -f -', /^replicationcontroller\/old created$/m, { input: replicationController }),
  ok(
    "wait rc/old -n shop --for=jsonpath='{.status.readyReplicas}'=1 --timeout=60s",
    /^replicationcontroller\/old condition met$/m,
  ),
  ok('delete ds/agent sts/db rc/old -n shop', [
    /daemonset\.apps "agent" deleted/,
    /replicationcontroller "old" deleted/,
  ]),
];
