// Tests what the lessons of the path `build` rely on, such as a reload and the order of kubeadm's phases.
import { expect, test } from 'vitest';
import { optionsOf, startHeadless } from '../lab-cluster/features/course/lesson-run.ts';
import { type SavedState, ScriptRunner } from '../lab-cluster/index.ts';
import { bootedCluster } from '../lab-cluster/testing/fixtures/boot.ts';
import { courseLesson, courseNames } from '../lab-cluster/testing/course/course.ts';

const names = courseNames(['lessons']).filter((name) => /\/\d+-build-/.test(name));

test('each lesson but the first continues the one before it', () => {
  const lessons = names.map(courseLesson);
  expect(lessons.map(({ continues }) => continues?.title)).toEqual([
    undefined,
    ...lessons.slice(0, -1).map(({ title }) => title),
  ]);
});

test('after a reload, every pod gets its address at the first try', () => {
  const lesson = courseLesson('lessons/88-build-load-balancer');
  const resume = startHeadless(lesson).progress.cluster.save() as SavedState;
  const shell = new ScriptRunner(bootedCluster({ ...optionsOf(lesson), resume }), {});
  expect(shell.run('sleep 10; kubectl get deployment shop').output).toContain('3/3');
  expect(shell.run('kubectl events -A').output).not.toContain('has no podCIDR');
});

test.each([
  ['node-3', 'kubectl and the kubelets use kube-apiserver, which keeps answering.', 0],
  ['control-plane', 'There is no load balancer that would move its clients', 1],
])(
  'with three control planes, the forecast for the loss of %s says what then happens',
  (machine, forecast, exitCode) => {
    const run = startHeadless(courseLesson('lessons/89-build-high-availability'));
    expect([run.solve(), run.solve(), run.solve()]).toEqual([undefined, undefined, undefined]);
    expect(run.type(`kubelab machine ${machine} off`).output).toContain(forecast);
    expect(run.type('sleep 30; kubectl get nodes').exitCode).toBe(exitCode);
  },
);

test('a running kubelet starts what kubeadm writes within five seconds', () => {
  const shell = new ScriptRunner(bootedCluster({ preset: 'bare', addons: true }), {});
  shell.run(`for phase in 'certs all' 'kubeconfig all' kubelet-start; do ssh control-plane kubeadm init phase $phase; done
    sleep 3; ssh control-plane kubeadm init phase etcd local; sleep 5`);
  expect(shell.run('ssh control-plane crictl ps').output).toContain('etcd');
});

// A real kubeadm and control plane 1.34 gave the same error and the same condition while the controller manager was
// stopped.
test('without a controller manager, no token is signed, and no request for a certificate is approved', () => {
  const run = startHeadless(courseLesson('lessons/84-build-nodes'));
  expect(run.solve()).toBeUndefined();
  const invite = 'ssh control-plane kubeadm token create --print-join-command';
  run.type(
    `${invite} > signed; sleep 2; ssh control-plane rm /etc/kubernetes/manifests/kube-controller-manager.yaml; sleep 30`,
  );
  expect(run.type(`ssh node-1 $(${invite})`).output).toContain(
    'could not find a JWS signature in the cluster-info ConfigMap',
  );
  expect(run.type('ssh node-2 $(cat signed)').exitCode).toBe(1);
  expect(run.type('kubectl get csr').output).toMatch(
    /kube-apiserver-client-kubelet +system:bootstrap:\w+ +<none> +Pending/,
  );
});

test("MetalLB's webhook lets a pool in only if the controller is ready and the range is valid", () => {
  const run = startHeadless(courseLesson('lessons/88-build-load-balancer'));
  expect(run.solve()).toBeUndefined();
  const early = run.type(`${run.progress.task?.solution}; kubectl apply -f pool.yaml`);
  expect(early.output).toContain('failed calling webhook "ipaddresspoolvalidationwebhook.metallb.io"');
  expect(run.type("sleep 30; sed 's/-10.0.250.20//' pool.yaml | kubectl apply -f -").output).toContain('invalid CIDR');
  const events = run.type('kubectl apply -f pool.yaml; sleep 2; kubectl events').output;
  expect(events).toMatch(/announcing from node "node-\d" with protocol "layer2"/);
});
