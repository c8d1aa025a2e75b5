// Tests which texts in the terminal meet a goal with `printed`.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { lessonOf, problemsIn } from '../../testing/course/course.ts';
import { trialsOf } from './check-lesson.ts';
import { LessonRun, solvedRun, startHeadless } from './lesson-run.ts';
import { Progress } from './progress.ts';

const start = `kubectl create deployment web --image=traefik/whoami
kubectl expose deployment web --port=80 --type=LoadBalancer
kubectl run client --image=curlimages/curl -- sleep infinity
kubectl create secret generic key --from-literal=code=tulip
sleep 30`;
const ADDRESS = "$(kubectl get svc web -o jsonpath='{.status.loadBalancer.ingress[0].ip}')";

function describeGoal(printed: string, solution: string, cases: readonly (readonly [boolean, string])[]): void {
  describe(`the goal "${printed}" with the solution "${solution}"`, () => {
    const lesson = lessonOf({ start, tasks: [{ title: 'A', goals: [{ title: 'G', printed }], solution }] });
    let cluster: Cluster;
    beforeAll(() => void ({ cluster } = startHeadless(lesson).progress));

    test.each(cases)('is met (%s) by %s', (isMet, script) => {
      const progress = new Progress(lesson, cluster, { solved: () => solvedRun(lesson) });
      const { output } = new LessonRun(progress, {}).type(script);
      progress.stop();
      expect(output).toMatch(new RegExp(printed, 'm'));
      expect(progress.current === 1).toBe(isMet);
    });
  });
}

describeGoal('Hostname: web-', 'kubectl exec client -- curl -s web', [
  [true, `curl -s ${ADDRESS}`],
  [true, `wget -q ${ADDRESS}; cat index.html`],
  [true, 'page=$(kubectl exec client -- curl -s web); echo "$page"'],
  [true, `kubectl exec client -- sh -c 'curl -s web | grep "Hostname: web-"'`],
  [
    true,
    `kubectl exec client -- sh -c 'until [ "$(curl -s web)" != "Hostname: web-" ]; do sleep 1; done; curl -s web'`,
  ],
  [true, 'kubectl port-forward svc/web 8080:80 & sleep 2; curl -s localhost:8080; kill $!'],
  [false, 'echo Hostname: web-'],
  [false, 'kubectl exec client -- true; echo Hostname: web-'],
  [false, 'kubectl exec client -- echo Hostname: web-'],
  [false, 'echo Hostname: web- | kubectl exec -i client -- cat'],
  [false, "kubectl exec client -- sh -c 'echo Hostname: web- > /tmp/a'; kubectl exec client -- cat /tmp/a"],
  [false, 'ssh node-1 echo Hostname: web-'],
  [false, "kubectl get nodes | sed 's/.*/Hostname: web-/'"],
  [false, "kubectl get nodes -o jsonpath='Hostname: web-'"],
  [false, "kubectl get pod 'Hostname: web-'"],
  [false, 'echo Hostname: web- > a; kubectl create cm a --from-file=a; kubectl get cm a -o yaml'],
  [false, 'echo Hostname: web- > a; kubectl create cm b --from-file=a --dry-run=client -o yaml'],
  [false, "etcdctl put a 'Hostname: web-'; etcdctl get a"],
  [false, 'cp /bin/echo kubectl; ./kubectl Hostname: web-'],
]);

describeGoal('^tulip', "kubectl get secret key -o jsonpath='{.data.code}' | base64 -d", [
  [true, "kubectl get secrets -o json | jq -r '.items[0].data.code' | base64 -d"],
  [false, 'kubectl get pods >/dev/null; echo tulip'],
]);

describeGoal('^client .*10\\.244\\.', 'kubectl get pods -o wide', [
  [true, `kubectl get pod client -o json | jq -r '.metadata.name + " " + .status.podIP'`],
  [true, 'ip=$(kubectl get pod client -o jsonpath={.status.podIP}); echo "client has $ip"'],
  [false, 'kubectl get pods >/dev/null; echo client 10.244.0.1'],
  [false, 'kubectl get nodes -o yaml >/dev/null; echo client 10.244.0.0'],
  [false, "kubectl get pod client -o jsonpath='client 10.244.0.1'"],
]);

const LABEL = 'kubectl label --overwrite pod client tier=gold';
describeGoal('tier=gold', `${LABEL}; kubectl get pods --show-labels`, [
  [true, `${LABEL}; kubectl describe pod client`],
  [false, `${LABEL}; echo tier=gold`],
]);

const CRD = `echo '{"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"cats.lab.example"},
"spec":{"group":"lab.example","scope":"Cluster","names":{"plural":"cats","kind":"Cat"},"versions":[{"name":"v1","served":true,
"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}' | kubectl apply -f -; sleep 1`;
describeGoal('cats .*lab.example/v1', `${CRD}; kubectl api-resources`, [
  [true, `${CRD}; kubectl get crd >/dev/null; kubectl api-resources`],
]);

// The server adds the phase to the request, so the learner seems to have sent the word.
const CLAIM = `echo '{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"generateName":"data-"},
"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}' | kubectl create -f -`;
describeGoal('Pending', `${CLAIM}; kubectl describe pvc`, [
  [true, `${CLAIM}; kubectl get pvc`],
  [false, `${CLAIM}; echo Pending`],
  [false, 'kubectl create cm c --from-literal=a=Pending; kubectl get cm c -o yaml'],
]);

test('a lesson whose solution prints the text itself passes, and its check names the cheat as a warning', () => {
  const tasks = [{ title: 'A', goals: [{ title: 'G', printed: 'All is well' }], solution: 'bash check.sh' }];
  const trials = [...trialsOf(lessonOf({ tasks }, { 'files/check.sh': 'echo All is well' }))];
  expect(problemsIn(trials.filter(({ isWarning }) => isWarning !== true))).toEqual([]);
  expect(problemsIn(trials)).toEqual([
    expect.stringContaining('accepts the cheat "echo the expected text": the task passes'),
  ]);
});
