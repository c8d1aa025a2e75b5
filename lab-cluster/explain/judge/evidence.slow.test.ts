// Tests in whole clusters that a cause rests on its own evidence, and that the advice for a lack of room lets the
// rollout finish.
import { describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { yamlOf } from '../../testing/fixtures/rule-pairs.ts';
import type { Why } from './why.ts';

function start(options: Parameters<typeof bootedCluster>[0] = {}) {
  const cluster = bootedCluster(options);
  const runner = new ScriptRunner(cluster);
  const run = (script: string): string => {
    const { exitCode, output } = runner.run(script);
    expect(exitCode, `${script}\n${output}`).toBe(0);
    return output;
  };
  const apply = (...manifests: readonly string[]): string => run(`kubectl apply -f - <<'END'\n${yamlOf(manifests)}END`);
  return { cluster, run, apply, why: (key: string) => cluster.why(key) as Why };
}

describe('a failing probe', () => {
  const answerFor = (probes: string): Why => {
    const { apply, run, why } = start();
    apply(`Pod blog image: nginx:1.27, ${probes}`);
    run('sleep 200');
    return why('pods/default/blog');
  };

  test('is not explained by the mistake of another probe', () => {
    const { text, steps, cause } = answerFor(
      'livenessProbe: {httpGet: {path: /ping, port: 80}, periodSeconds: 4}, readinessProbe: {tcpSocket: {port: 7070}}',
    );
    expect(text).toMatch(/Liveness probe failed.*the server has no page \/ping/i);
    expect(cause?.mistake).toBeUndefined();
    expect(steps.join()).toContain('port 7070');
  });

  test('is explained by a mistake that several probes repeat', () => {
    const { cause } = answerFor('livenessProbe: {httpGet: {port: 7070}}, readinessProbe: {tcpSocket: {port: 7070}}');
    expect(cause?.mistake?.name).toBe('probe-misses-container');
  });

  test('is not blamed on timeoutSeconds if its own command reports a timeout', () => {
    const { text } = answerFor('readinessProbe: {exec: {command: [sh, -c, "echo connection timed out; exit 1"]}}');
    expect(text).toContain('connection timed out');
    expect(text).not.toContain('timeoutSeconds');
  });

  test('is blamed on timeoutSeconds if the kubelet stops a command that has a variable', () => {
    const { text } = answerFor('readinessProbe: {exec: {command: [sh, -c, "sleep 5; echo $HOME"]}}');
    expect(text).toContain('takes longer than timeoutSeconds');
  });
});

describe('a pending pod', () => {
  const term = '{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: export}}}';
  const apart = `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [${term}]}}`;

  test('names the pod whose anti-affinity keeps it out, also after much other work', () => {
    const { cluster, apply, run, why } = start({ workers: 1 });
    apply(`Pod till ${apart}`);
    run('sleep 10');
    apply(`Pod export ${apart}`);
    run('sleep 10');
    const earlierUs = cluster.nowUs;
    const reason = 'The anti-affinity of pod till rules out node-1';
    run(
      'for round in 1 2 3 4 5 6; do kubectl create deployment busy --image=nginx --replicas=80; sleep 20; kubectl delete deployment busy; sleep 20; done',
    );
    expect(why('pods/default/export').steps[0]).toContain(reason);
    expect(cluster.why('pods/default/export', earlierUs)?.steps[0]).toContain(reason);
  });

  test('is not explained by a mistake in a field that the scheduler did not refuse', () => {
    const { apply, run, why } = start({ workers: 1 });
    run('kubectl taint node node-1 team=data:NoSchedule');
    apply('Pod export resources: {limits: {memory: 512m}}');
    run('sleep 10');
    const { cause, next } = why('pods/default/export');
    expect([cause?.name, cause?.mistake]).toEqual(['unschedulable', undefined]);
    expect(next).toContain('Add a toleration');
  });

  test.each([
    ['has no network plugin', 'mv /etc/cni/net.d /etc/cni/old', /no network plugin/],
    ['has no container runtime', 'systemctl stop containerd', /container runtime is down/],
    ['has no kubelet', 'systemctl stop kubelet', /the kubelet on node-1/],
  ])('has the cause of its node, which %s', (_, command, says) => {
    const { apply, run, why } = start({ workers: 1 });
    run(`ssh node-1 sudo ${command}; sleep 90`);
    apply('Deployment export');
    run('sleep 30');
    const { text, next, cause } = why('deployments/default/export');
    expect(text).toMatch(says);
    expect(cause).toEqual(why('nodes/node-1').cause);
    expect(next).not.toMatch(/toleration|taint/);
  });
});

describe('the advice for a lack of room', () => {
  const requests = (amounts: string): string => `resources: {requests: {${amounts}}}`;
  const RECREATE = 'strategy: {type: Recreate}';

  test.each([
    ['Deployment', 1, 'replicas: 2', 'cpu: 1', 'cpu: 2500m', '1.5 CPUs'],
    ['Deployment', 1, `replicas: 2, ${RECREATE}`, 'cpu: 1', 'cpu: 3', '2 CPUs'],
    ['Deployment', 3, 'replicas: 5', 'cpu: 1500m', 'cpu: 3', '2 CPUs'],
    ['Deployment', 2, 'replicas: 3', undefined, 'cpu: 3', '1 CPU'],
    ['Deployment', 2, 'replicas: 2', 'memory: 1Gi', 'memory: 100Gi', 'of memory'],
    ['StatefulSet', 2, 'replicas: 3', 'cpu: 1', 'cpu: 5', '2 CPUs'],
  ])('finishes a %s on %i nodes with %s, from %s to %s', (kind, workers, fields, before, after, amount) => {
    const { apply, run, why } = start({ workers });
    for (const amounts of [before ?? [], after].flat()) {
      apply(`${kind} billing ${fields}, ${requests(amounts)}`);
      run('sleep 60');
    }
    const key = `${kind.toLowerCase()}s/default/billing`;
    const { next, repair } = why(key);
    expect(next).toMatch(new RegExp(`^Request at most .*${amount} for container`));
    run(repair?.command ?? 'false');
    run(`kubectl rollout status ${kind.toLowerCase()}/billing --timeout=300s && sleep 40`);
    expect(why(key).verdict, why(key).text).toBe('works');
  });

  test('suggests 500m for a request of 500 CPUs', () => {
    const { apply, run, why } = start({ workers: 1 });
    apply(`Deployment billing replicas: 2, ${requests('cpu: 500')}`);
    run('sleep 60');
    const { next, repair } = why('deployments/default/billing');
    expect([next, repair?.command]).toEqual([
      expect.stringContaining('Request 500m for container'),
      expect.stringContaining('cpu=500m'),
    ]);
  });

  test('leaves the button to a rollback, if an earlier revision has worked', () => {
    const { apply, run, why } = start({ workers: 1 });
    const labelAfter = (amounts: string): string | undefined => {
      apply(`Deployment billing ${requests(amounts)}`);
      run('sleep 60');
      return why('deployments/default/billing').remedy?.label;
    };
    expect(['cpu: 5', 'cpu: 1', 'cpu: 6'].map(labelAfter)).toEqual([
      'Request 4 CPUs',
      undefined,
      'Roll back to revision 2',
    ]);
  });

  test('is to stop an old pod first if the old pods fill the nodes', () => {
    const { apply, run, why } = start({ workers: 1 });
    apply(`Deployment billing replicas: 2, ${requests('cpu: 2')}`);
    run('sleep 30; kubectl rollout restart deployment/billing; sleep 30');
    expect(why('deployments/default/billing').next).toBe('Set strategy.rollingUpdate.maxUnavailable to 1');
  });
});
