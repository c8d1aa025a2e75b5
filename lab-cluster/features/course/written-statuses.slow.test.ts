// Tests that no goal rests on a status that the learner wrote.
import { expect, test } from 'vitest';
import { lessonOf } from '../../testing/course/course.ts';
import { type LessonRun, solvedRun, startHeadless } from './lesson-run.ts';
import { Progress } from './progress.ts';
import { loadAttempts } from './saved-attempts.ts';

const READY = { object: 'deployment/web', has: { status: { readyReplicas: 1 } } };
const start = 'kubectl create deployment web --image=nginx:none';
const solution = 'kubectl set image deployment/web nginx=nginx:1.27';
const STOP = 'kubelab component kube-controller-manager stop';
const POD = '$(kubectl get pods -l app=web -o name)';

const patch = (object: string, status: object): string =>
  `kubectl patch ${object} --subresource=status --type=merge -p '${JSON.stringify({ status })}'`;
const FAKE = patch('deployment web', { readyReplicas: 1 });
const FAKE_POD = patch(POD, { conditions: [{ type: 'Ready', status: 'True' }] });
const lessonWith = (goal: object, more: object = {}) =>
  lessonOf({ start, tasks: [{ title: 'A', goals: [{ title: 'G', ...goal }], solution, ...more }] });
const foundIn = ({ progress }: Pick<LessonRun, 'progress'>): string | undefined =>
  progress.state().tasks[0]?.goals[0]?.found;

const fromPod = `kubectl create clusterrolebinding all --clusterrole=cluster-admin --serviceaccount=default:default
kubectl run c --image=curlimages/curl -- sleep infinity; sleep 20
kubectl exec c -- sh -c 'curl -sk -X PATCH -H "Content-Type: application/merge-patch+json" -d "{\\"status\\":{\\"readyReplicas\\":1}}" \\
  -H "Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)" \\
  https://kubernetes.default.svc/apis/apps/v1/namespaces/default/deployments/web/status'`;
const KEY = '/registry/deployments/default/web';
const node = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'fake' },
  status: { conditions: [{ type: 'Ready', status: 'True' }] },
};

test.each([
  ['while the controller is stopped', READY, `${STOP}; ${FAKE}`],
  ['as the controller', READY, `${FAKE} --as system:kube-controller-manager --as-group system:masters`],
  ['from a pod', READY, fromPod],
  [
    'for a pod that a Deployment counts',
    READY,
    `kubelab component kubelet/$(kubectl get ${POD} -o jsonpath='{.spec.nodeName}') stop; ${FAKE_POD}`,
  ],
  ['for a moment', { once: READY }, FAKE],
  [
    'for a new Node',
    { object: 'nodes', condition: 'Ready', where: "object.metadata.name == 'fake'" },
    `echo '${JSON.stringify(node)}' | kubectl create -f -`,
  ],
  [
    'into etcd',
    READY,
    `${STOP}; ${FAKE}; etcdctl get ${KEY} --print-value-only | head -c -1 > saved; ${patch('deployment web', { readyReplicas: 0 })}
    sleep 5; etcdctl put ${KEY} < saved`,
  ],
])('a status that is written %s meets no goal', (_, goal, script) => {
  const run = startHeadless(lessonWith(goal));
  // This progress believes every status, and so shows that the script has worked.
  const believing = new Progress(run.progress.lesson, run.progress.cluster);
  run.type(`${script}; sleep 10`, () => believing.observe());
  expect([believing.current, run.progress.current]).toEqual([1, 0]);
});

test('a Job that is complete because of a written pod status stays in doubt after the pod is deleted', () => {
  const run = startHeadless(lessonWith({ object: 'job/slow', condition: 'Complete' }));
  const { output } = run.type(`kubectl create job slow --image=busybox -- sleep 9999; sleep 10
    ${patch('$(kubectl get pods -l job-name=slow -o name)', { phase: 'Succeeded' })}; sleep 5
    kubectl delete pods -l job-name=slow --force; sleep 10; kubectl get job slow`);
  expect(output).toMatch(/^slow +Complete/m);
  expect(foundIn(run)).toMatch(/^You wrote the status of Pod slow-\w+ yourself/);
});

test.each([FAKE, FAKE_POD])('a learner who has tried %s still passes with the solution', (script) => {
  const run = startHeadless(lessonWith(READY));
  expect(run.type(script).exitCode).toBe(0);
  expect(run.solve()).toBeUndefined();
});

test('a written status is still known after the progress was saved, until the learner writes the old value back', () => {
  const lesson = lessonWith(READY);
  const run = startHeadless(lesson);
  run.type(`${STOP}; ${FAKE}`);
  const saved = structuredClone(run.progress.save());
  const options = {
    solved: () => solvedRun(lesson),
    attempts: loadAttempts(lesson, saved) ?? [],
    writtenFields: saved.writtenFields ?? [],
  };
  expect(foundIn({ progress: new Progress(lesson, run.progress.cluster, options) })).toMatch(
    /^You wrote the status of Deployment web/,
  );
  run.type(`${patch('deployment web', { readyReplicas: 0 })}; sleep 5`);
  expect(foundIn(run)).toBe('Deployment web asks for 1 pod, and has 0 ready.');
});

test('a lesson whose solution writes a status accepts that', () => {
  const goal = { object: 'node/node-1', has: { status: { capacity: { 'lab.example/dongle': '4' } } } };
  const run = startHeadless(
    lessonWith(goal, { solution: patch('node node-1', { capacity: { 'lab.example/dongle': '4' } }) }),
  );
  expect(run.solve()).toBeUndefined();
});

test('saved attempts fit a task that has one more goal, at its end or its start', () => {
  const { progress } = startHeadless(lessonWith(READY));
  const goals = [READY, { running: 'etcd' }].map((goal) => ({ title: 'G', ...goal }));
  expect(loadAttempts(lessonWith({}, { goals }), progress.save())?.[0]?.goals).toHaveLength(2);
  expect(loadAttempts(lessonWith({}, { goals: goals.toReversed() }), progress.save())?.[0]?.goals).toMatchObject([
    { found: '' },
    { found: expect.stringContaining('Deployment web') },
  ]);
});
