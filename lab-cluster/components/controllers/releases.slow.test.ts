// Tests what the controllers of newer releases do, as a user sees it with kubectl.
import { WatchedRun } from '../../testing/soak/watched-run.ts';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { GateSwitches } from '../../api/shared/releases/release.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { podSpec, workload } from '../../testing/stories/workloads.ts';

type Shell = (script: string) => string;

/** The shell returns the output of the last line of a script. */
function shellOf(kubernetes: string, featureGates: GateSwitches = {}): Shell {
  const files = { 'adapter.yaml': readFileSync('walkthroughs/samples/metrics-adapter.yaml', 'utf8') };
  const runner = new ScriptRunner(bootedCluster({ kubernetes, featureGates, workers: 1 }), { files });
  return (script) => {
    const lines = script.split('\n');
    expect(runner.run(lines.slice(0, -1).join('\n')).stderr).toBe('');
    return runner.run(lines.at(-1) ?? '').output.trim();
  };
}

const apply = (apiVersion: string, kind: string, fields: object): string =>
  `echo '${JSON.stringify({ apiVersion, kind, metadata: { name: 'web' }, ...fields })}' | kubectl apply -f -`;
const get = (type: string, path: string): string => `kubectl get ${type} web -o jsonpath='${path}'`;
const condition = (type: string, name: string): string =>
  get(type, `{.status.conditions[?(@.type=="${name}")].reason}`);
const patch = (type: string, spec: object): string => `kubectl patch ${type} web -p '${JSON.stringify({ spec })}'`;

const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
const metric = { name: 'jobs' };
const external = { type: 'External', external: { metric, target: { type: 'AverageValue', averageValue: '100' } } };
const REPLICAS = get('deploy', '{.spec.replicas}');
const replicasAt = (jobs: number): string =>
  `kubectl -n kube-system exec deploy/metrics-adapter -- set-metric jobs ${jobs}; sleep 15\n${REPLICAS}`;

function autoscale(sh: Shell, spec: object): void {
  const behavior = { scaleUp: { tolerance: '0.01' }, scaleDown: { stabilizationWindowSeconds: 0, tolerance: '0.6' } };
  sh(`kubectl apply -f adapter.yaml; kubectl create deploy web --image=nginx; sleep 20
    ${apply('autoscaling/v2', 'HorizontalPodAutoscaler', { spec: { scaleTargetRef, maxReplicas: 9, metrics: [external], behavior, ...spec } })}; sleep 1\n`);
}

test.each([
  [false, ['1', '1', '1']],
  [true, ['2', '2', '1']],
])('an autoscaler uses its own tolerances only with their gate: %s', (HPAConfigurableTolerance, expected) => {
  const sh = shellOf('1.35', { HPAConfigurableTolerance });
  autoscale(sh, {});
  expect([105, 90, 70].map((jobs) => sh(replicasAt(jobs)))).toEqual(expected);
});

test('an autoscaler wakes a workload that it scaled to zero, but not one that the user did', () => {
  const sh = shellOf('1.37');
  autoscale(sh, { minReplicas: 0 });
  expect(sh(get('hpa', '{.status.observedGeneration} {.status.conditions[0].observedGeneration}'))).toBe('1 1');
  expect(sh('kubelab why hpa/web')).toContain('Check that a metrics adapter serves this metric');
  expect([sh(replicasAt(0)), sh(condition('hpa', 'ScaledToZero'))]).toEqual(['0', 'ScaledToZero']);
  expect(sh('kubelab why deploy/web')).not.toContain('turns autoscaling off');
  expect([sh(replicasAt(250)), sh(condition('hpa', 'ScaledToZero')), sh(replicasAt(0))]).toEqual([
    '3',
    'NotScaledToZero',
    '0',
  ]);
  expect(sh(`${patch('hpa', { minReplicas: 2 })}; sleep 1\n${REPLICAS}`)).toBe('2');
  expect(sh(`kubectl scale deploy web --replicas=0; ${patch('hpa', { minReplicas: 0 })}\n${replicasAt(250)}`)).toBe(
    '0',
  );
  expect(sh('kubelab why deploy/web')).toContain('turns autoscaling off');
});

test('before the condition ScaledToZero, the metric of an object wakes any workload', () => {
  const sh = shellOf('1.34', { HPAScaleToZero: true });
  const object = { metric, describedObject: scaleTargetRef, target: { type: 'Value', value: '100' } };
  autoscale(sh, { minReplicas: 0, metrics: [{ type: 'Object', object }] });
  expect([
    sh(`kubectl scale deploy web --replicas=0\n${replicasAt(95)}`),
    sh(condition('hpa', 'ScaledToZero')),
  ]).toEqual(['1', '']);
});

const IMAGES = "kubectl get pods -o jsonpath='{.items[*].spec.containers[0].image}' | sed s/nginx://g";
const rollOut = (tag: string): string => `kubectl set image sts/web c=nginx:${tag}; sleep 40\n${IMAGES}`;

test.each([
  ['1.36', false, 'Parallel', { maxUnavailable: 2 }, 'nginx nginx nginx bad', '1.28 1.28 1.28 1.28'],
  ['1.36', true, 'Parallel', { maxUnavailable: 2 }, 'nginx nginx bad bad', 'nginx nginx bad bad'],
  ['1.37', true, 'Parallel', { maxUnavailable: '70%', partition: 1 }, 'nginx nginx bad bad', 'nginx 1.28 1.28 1.28'],
  ['1.37', true, 'OrderedReady', { maxUnavailable: 2 }, 'nginx nginx bad', 'nginx nginx bad'],
])(
  'a StatefulSet gets a broken image, then a good one: %s, gate %s, %s, %j',
  (minor, isOn, podManagementPolicy, rollingUpdate, broken, repaired) => {
    const sh = shellOf(minor, { MaxUnavailableStatefulSet: isOn });
    sh(
      `${apply('apps/v1', 'StatefulSet', workload({ replicas: 4, podManagementPolicy, updateStrategy: { rollingUpdate } }))}; sleep 30\n`,
    );
    expect(sh(rollOut('bad'))).toBe(broken);
    expect(sh('kubelab why sts/web').includes('allows only 2 unavailable pods')).toBe(
      isOn && podManagementPolicy === 'Parallel',
    );
    expect(sh(rollOut('1.28'))).toBe(repaired);
    expect(sh('kubectl events --for sts/web')).toContain('Delete Pod web-3 in StatefulSet web successful');
  },
);

test.each(['Parallel', 'OrderedReady'])(
  'the invariants hold while a %s StatefulSet replaces several pods at once',
  (podManagementPolicy) => {
    const run = new WatchedRun(bootedCluster({ kubernetes: '1.37', workers: 1 }));
    const runner = new ScriptRunner(run.cluster);
    const set = workload({
      replicas: 3,
      podManagementPolicy,
      updateStrategy: { rollingUpdate: { maxUnavailable: 2 } },
    });
    for (const step of [apply('apps/v1', 'StatefulSet', set), 'kubectl set image sts/web c=nginx:1.28']) {
      runner.run(step);
      run.converge(120_000_000);
    }
    expect(runner.run(IMAGES).output).toBe('1.28 1.28 1.28');
  },
);

test('a resumed Job starts its pods with the resources and placement that it got while suspended', () => {
  const sh = shellOf('1.36');
  const spec = {
    nodeSelector: { disk: 'fast' },
    containers: [{ name: 'web', resources: { requests: { cpu: '200m' } } }],
  };
  const changes = [{ suspend: true }, { template: { spec } }, { suspend: false }].map(
    (change) => `sleep 10; ${patch('job', change)}`,
  );
  const shown = "sleep 5; kubectl get pods -o jsonpath='{.items[*].spec.nodeSelector.disk} {.items[*].spec..cpu}'";
  expect(sh(['kubectl create job web --image=nginx', ...changes, shown].join('\n'))).toBe('fast 200m');
});

test.each([
  ['1.34', { terminating: '', hasStartTime: true, unused: ['', '', '', ''], onDelete: '1/' }],
  [
    '1.37',
    {
      terminating: '1 0',
      hasStartTime: false,
      unused: ['', 'PodUsingPVC', 'PodUsingPVC', 'NoPodsUsingPVC'],
      onDelete: '1/1',
    },
  ],
])('workloads and claims report their state in %s', (minor, expected) => {
  const sh = shellOf(minor);
  const count = get('deploy', '{.status.terminatingReplicas} ');
  const terminating =
    sh(`kubectl create deploy web --image=busybox -- sleep 999; sleep 10; kubectl scale deploy web --replicas=0
    sleep 1; ${count}; sleep 35; ${count}`);
  const startTime = sh(
    `kubectl create job web --image=nginx; sleep 5; ${patch('job', { suspend: true })}; sleep 5\n${get('job', '{.status.startTime}')}`,
  );
  const size = (storage: string): object => ({ accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } });
  const unused = [
    apply('v1', 'PersistentVolumeClaim', { spec: size('1Gi') }),
    apply('v1', 'Pod', { spec: podSpec({ volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'web' } }] }) }),
    patch('pvc', size('2Gi')),
    'kubectl delete pod web',
  ].map((step) => sh(`${step}; sleep 15\n${condition('pvc', 'Unused')}`));
  const onDelete =
    sh(`${apply('apps/v1', 'StatefulSet', workload({ minReadySeconds: 5, updateStrategy: { type: 'OnDelete' } }))}
    sleep 5; kubectl set env sts/web A=1; kubectl delete pod web-0; sleep 15
    ${get('sts', '{.status.availableReplicas}/{.status.currentReplicas}')}`);
  expect({ terminating, hasStartTime: startTime !== '', unused, onDelete }).toEqual(expected);
});
