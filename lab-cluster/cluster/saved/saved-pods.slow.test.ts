// Tests what containers keep through a reload: their restart counts, their last state and their newest logs.
import { describe, expect, test } from 'vitest';
import type { ContainerStatus, Pod } from '../../api/core/pod/types.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import type { Cluster } from '../../index.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { finishReload, resumed } from '../../testing/fixtures/reload.ts';
import { isSavedLog, saveLogs } from './saved-logs.ts';
import { EMPTY_DIR } from './saved-volumes.ts';

const OPTIONS = { seed: 3, workers: 1, addons: false };
const run = (cluster: Cluster, script: string): string => new ScriptRunner(cluster).run(script).output;
const statusOf = (cluster: Cluster): ContainerStatus | undefined =>
  (cluster.objectAt('pods/default/p') as Pod | undefined)?.status.containerStatuses?.[0];
const reloaded = (cluster: Cluster): Cluster => finishReload(resumed(cluster, OPTIONS));

function clusterAfter(script: string): Cluster {
  const cluster = bootedCluster(OPTIONS);
  run(cluster, script);
  return cluster;
}

const say = (text: string): string => `kubectl exec p -- sh -c 'echo ${text} >/proc/1/fd/1'`;
const RESTARTED = `kubectl run p --image=nginx; sleep 10; ${say('first run')}; kubectl exec p -- nginx -s stop; sleep 40; ${say('second run')}`;

test.each(['all', 'newest'] as const)(
  'a running container keeps its count at every instant, and then its last state (%s)',
  (extent) => {
    const before = clusterAfter(RESTARTED);
    const after = resumed(before, OPTIONS, before.save(undefined, extent));
    const counts = new Set<number | undefined>();
    finishReload(after, { onStep: () => counts.add(statusOf(after)?.restartCount ?? 1) });
    expect([...counts]).toEqual([1]);
    const { state, lastState } = statusOf(before) ?? {};
    expect(statusOf(after)).toMatchObject({ ready: true, restartCount: 1, state, lastState });
    expect(after.problemReport()?.problems).toEqual([]);
    run(after, 'kubectl exec p -- nginx -s stop; sleep 5');
    expect(statusOf(after)?.restartCount).toBe(2);
  },
);

test('a second reload in the middle of the first loses no restart', () => {
  const middle = resumed(clusterAfter(RESTARTED), OPTIONS);
  while (statusOf(middle)?.state?.waiting === undefined) middle.step();
  expect(statusOf(reloaded(middle))).toMatchObject({ ready: true, restartCount: 1 });
});

test('a crash loop goes on counting, and is still a problem', () => {
  const before = clusterAfter("kubectl run p --image=busybox -- sh -c 'echo no settings; exit 1'; sleep 100");
  const after = reloaded(before);
  run(after, 'sleep 5');
  expect(statusOf(after)?.restartCount).toBeGreaterThan(statusOf(before)?.restartCount ?? Infinity);
  expect(after.why('pods/default/p')?.text).toContain('no settings');
});

test('a container that worked before is counted as crashing if it still fails 15 seconds after the reload', () => {
  const command = "sh -c 'test $MODE = good || exit 1; sleep 9999'";
  const overrides = JSON.stringify([
    { op: 'add', path: '/spec/containers/0/envFrom', value: [{ configMapRef: { name: 'c' } }] },
  ]);
  const after = reloaded(
    clusterAfter(`kubectl create configmap c --from-literal=MODE=good
      kubectl run p --image=busybox --override-type=json --overrides='${overrides}' -- ${command}; sleep 10
      kubectl patch configmap c -p '{"data":{"MODE":"bad"}}'`),
  );
  run(after, 'sleep 20');
  expect(statusOf(after)?.restartCount).toBeGreaterThan(0);
  expect(after.problemReport()?.problems).toHaveLength(1);
});

test.each([
  ['Never', { restartCount: 0, state: { terminated: { exitCode: 1 } } }],
  ['Always', { restartCount: 1 }],
])('with the policy %s, a crash that the user causes right after a reload counts', (policy, expected) => {
  const command = "sh -c 'until test -f /tmp/x; do sleep 1; done; exit 1'";
  const after = reloaded(clusterAfter(`kubectl run p --image=busybox --restart=${policy} -- ${command}; sleep 10`));
  run(after, 'until kubectl exec p -- touch /tmp/x; do sleep 1; done; sleep 5');
  expect(statusOf(after)).toMatchObject(expected);
});

describe('an init container that has finished', () => {
  const SEED = 'mkdir /w/site && echo hi >> /w/site/page && echo seeded';
  const READ = 'kubectl exec p -c p -- cat /w/site/page; kubectl logs p -c seed';

  function clusterWith(fields: object): Cluster {
    const shared = { image: 'busybox', volumeMounts: [{ name: 'w', mountPath: '/w' }] };
    const spec = {
      initContainers: [{ ...shared, name: 'seed', command: ['sh', '-c', SEED], ...fields }],
      containers: [{ ...shared, name: 'p', command: ['sleep', '9999'] }],
      volumes: [{ name: 'w', emptyDir: {} }],
    };
    return clusterAfter(`kubectl run p --image=busybox --overrides='${JSON.stringify({ spec })}'; sleep 10`);
  }

  test('does not repeat its work, and keeps its status and log through two reloads', () => {
    const before = clusterWith({});
    const after = reloaded(reloaded(before));
    expect(run(after, `sleep 5; ${READ}`)).toBe('hi\nseeded\n');
    const [earlier, later] = [before, after].map(
      (cluster) => (cluster.objectAt('pods/default/p') as Pod).status.initContainerStatuses,
    );
    expect([later, statusOf(after)?.ready, after.problemReport()?.problems]).toEqual([earlier, true, []]);
  });

  test('runs again if the saved state lacks the files of its emptyDir', () => {
    const before = clusterWith({});
    const state = before.save(undefined, 'all') ?? expect.unreachable();
    const files = Object.fromEntries(Object.entries(state.files).filter(([name]) => !name.startsWith(EMPTY_DIR)));
    const after = finishReload(resumed(before, OPTIONS, { ...state, files, volumes: {} }));
    expect(run(after, `sleep 5; ${READ}`)).toBe('hi\nseeded\n');
  });

  test('runs again if it may have changed the kernel', () => {
    const after = reloaded(
      clusterWith({ command: ['sh', '-c', 'echo hi >> /w/runs'], securityContext: { privileged: true } }),
    );
    expect(run(after, 'sleep 5; kubectl exec p -c p -- cat /w/runs')).toBe('hi\nhi\n');
  });

  test('runs again after a real reboot of its node', () => {
    const after = reloaded(clusterWith({ command: ['sh', '-c', 'echo hi >> /w/runs'] }));
    run(after, 'sleep 5; kubelab fault apply switch-off node-1 --for 5s; sleep 40');
    expect(run(after, 'kubectl exec p -c p -- cat /w/runs')).toBe('hi\nhi\n');
  });
});

test('the log of a running container goes on, and --previous shows the run before its last restart, also after two reloads', () => {
  const after = reloaded(reloaded(clusterAfter(RESTARTED)));
  run(after, say('after the reloads'));
  expect(run(after, 'kubectl logs p | grep -e " run$" -e reloads')).toBe('second run\nafter the reloads\n');
  expect(run(after, 'kubectl logs p --previous | grep " run$"')).toBe('first run\n');
  expect(run(after, 'kubectl logs p --tail=1')).toBe('after the reloads\n');
});

test('a pod that has completed keeps the last 200 lines of its log', () => {
  const after = reloaded(clusterAfter('kubectl run p --image=busybox --restart=Never -- seq 5000; sleep 10'));
  expect(run(after, 'kubectl logs p | sed -n "1p;\\$p"')).toBe('4801\n5000\n');
});

test('a saved log has at most 16 KiB, even if that is a part of one line', () => {
  const cluster = clusterAfter(
    'kubectl run p --image=busybox --restart=Never -- sh -c \'seq 100000 | tr -d "\\n"\'; sleep 10',
  );
  const [log = ''] = Object.values(saveLogs(cluster.parts));
  expect(log).toContain('99999100000');
  expect(log.length).toBeLessThan(17 * 1024);
});

test('a cluster opens although its saved logs are damaged', () => {
  const before = clusterAfter(RESTARTED);
  const state = before.save(undefined, 'all') ?? expect.unreachable();
  const damaged = Object.keys(saveLogs(before.parts))
    .filter(isSavedLog)
    .map((name, index) => [name, index === 0 ? '{' : '[[null], 7]']);
  const after = finishReload(
    resumed(before, OPTIONS, { ...state, files: { ...state.files, ...Object.fromEntries(damaged) } }),
  );
  expect(run(after, 'kubectl logs p')).toContain('start worker process');
});
