// Tests the list of root causes through `kubelab why`, in a cluster with several independent problems.
import { beforeAll, describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { countedProblems } from '../../pictures/counted-problems.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const BROKEN = `
kubectl create namespace billing
kubectl create deployment typo --image=httpd:2.44
kubectl create deployment site -n billing --image=nginx:1.27
kubectl create deployment books -n billing --image=postgres:16
kubectl expose deployment books -n billing --port 5432
kubectl create deployment mailer -n billing --image=ghcr.io/acme/mailer:3
sleep 120`;

function started(script: string): {
  readonly runner: ScriptRunner;
  readonly cluster: ReturnType<typeof bootedCluster>;
} {
  const cluster = bootedCluster();
  const runner = new ScriptRunner(cluster);
  expect(runner.run(script)).toMatchObject({ exitCode: 0, stderr: '' });
  return { cluster, runner };
}

const problemsIn = (output: string): readonly string[] => output.match(/(?<=^✗ )\S+ \S+/gm) ?? [];

describe('with two independent problems', () => {
  let lab: ReturnType<typeof started>;
  beforeAll(() => void (lab = started(BROKEN)));

  test('each cause is listed once, and the one that breaks more objects comes first', () => {
    const { stdout, exitCode } = lab.runner.run('kubelab why');
    expect([problemsIn(stdout), exitCode]).toEqual([['Deployment billing/books', 'Deployment typo'], 0]);
    expect(stdout).toContain('This also affects Service billing/books.');
    expect(stdout).toContain('Only assumed to work: Deployment billing/mailer.');
  });

  test('it has as many problems as the screens count', () => {
    expect(lab.runner.run('kubelab why').stdout).toContain(
      `found ${countedProblems(lab.cluster.verdicts().problems).length} problems`,
    );
  });

  test.each(['namespace/billing', '-n billing'])('why %s lists only the problems of that namespace', (words) => {
    expect(problemsIn(lab.runner.run(`kubelab why ${words}`).stdout)).toEqual(['Deployment books']);
  });

  test('the answer about a namespace names each problem once', () => {
    expect(lab.runner.run('kubelab why namespace/billing').stdout.match(/Deployment books/g)).toHaveLength(1);
  });

  test('JSON has the same facts', () => {
    const books = { namespace: 'billing', name: 'books' };
    expect(JSON.parse(lab.runner.run('kubelab why -n billing --format json').stdout)).toMatchObject({
      problems: [
        {
          object: { kind: 'Deployment', ...books },
          cause: { name: 'start-condition', container: 'postgres' },
          affects: [{ kind: 'Service', ...books }],
          advice: expect.stringContaining('POSTGRES_PASSWORD'),
        },
      ],
      waiting: [],
      assumed: [{ name: 'mailer' }],
    });
  });

  test('JSON about one object names its verdict and the faulty field', () => {
    expect(JSON.parse(lab.runner.run('kubelab why deployment/typo --format json').stdout)).toMatchObject({
      verdict: 'broken',
      cause: {
        name: 'image-not-pulled',
        checked: [{ object: { kind: 'Pod' }, field: ['spec', 'containers', 0, 'image'], value: 'httpd:2.44' }],
      },
      place: {
        object: { kind: 'Deployment', name: 'typo' },
        field: ['spec', 'template', 'spec', 'containers', 0, 'image'],
      },
    });
  });

  test('a namespace that does not exist is an error, and not a list without problems', () => {
    expect(lab.runner.run('kubelab why -n biling')).toMatchObject({
      exitCode: 1,
      stderr: expect.stringContaining('Did you mean billing?'),
    });
  });
});

test('an object that was just created is listed as not working yet', () => {
  const { runner } = started('kubectl create service clusterip lonely --tcp 80');
  expect(runner.run('kubelab why').stdout).toBe(
    'kubelab found no broken object in this cluster.\nNot working yet: Service lonely.\n',
  );
});

test('a stopped component is named although no object is broken', () => {
  const { runner } = started('kubelab component kube-scheduler stop');
  expect(runner.run('kubelab why').stdout).toContain('Not running: kube-scheduler.');
});

test('a lost node comes first, and is the cause for the namespace of its pod', () => {
  const pinned = `--overrides='{"spec":{"nodeName":"node-1"}}'`;
  const { runner } = started(`${BROKEN}\nkubectl run pinned -n billing --image=nginx:1.27 ${pinned}\nsleep 20`);
  const { stdout } = runner.run('kubelab machine node-1 off >/dev/null; sleep 90; kubelab why -n billing');
  expect(problemsIn(stdout)[0]).toBe('Node node-1');
  expect(stdout).toMatch(/This also affects .*Pod pinned/);
  expect(stdout).not.toContain('Not running');
});

test('if two fields disagree, the list blames the one that was changed, and names the command', () => {
  const { runner } = started(`
kubectl create deployment menu --image=hashicorp/http-echo:1.0 -- /http-echo -listen=:8000
kubectl expose deployment menu --port 80 --target-port 8000
sleep 60
kubectl patch deployment menu --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command/1","value":"-listen=:9000"}]'
sleep 90`);
  expect(runner.run('kubelab why').stdout).toContain('worked until “kubectl patch deployment menu …”');
  expect(JSON.parse(runner.run('kubelab why --format json').stdout)).toMatchObject({
    problems: [{ object: { kind: 'Service' }, place: { object: { kind: 'Deployment', name: 'menu' } } }],
  });
});

test('a workload whose database has no Service is listed as a risk', () => {
  const { runner } = started(`
kubectl create deployment rota --image=ghcr.io/acme/rota:2 --port 8080
kubectl set env deployment/rota DB_HOST=shifts DB_PORT=5432
sleep 60`);
  expect(runner.run('kubelab why').stdout).toMatch(/^! Deployment rota may fail: .*shifts/m);
});

test('what fails for visitors comes before what is down, and a stuck rollout comes last', () => {
  const { runner } = started(`
kubectl create deployment aging --image=nginx:1.27; sleep 30; kubectl set image deployment/aging nginx=nginx:1.277
kubectl create deployment books --image=postgres:16
kubectl expose deployment books --port 5432
kubectl create service nodeport shop --tcp 80
sleep 120`);
  expect(problemsIn(runner.run('kubelab why').stdout)).toEqual([
    'Service shop',
    'Deployment books',
    'Deployment aging',
  ]);
});

test('a changed port that breaks a Service and its clients is one problem', () => {
  const { runner } = started(`
kubectl create deployment cache --image=redis:7
kubectl expose deployment cache --port 6379
kubectl create deployment rota --image=ghcr.io/acme/rota:2
kubectl set env deployment/rota REDIS_URL=redis://cache:6379
kubectl create deployment pinger --image=redis:7 -- sh -c 'while true; do redis-cli -h cache -p 6379 ping; sleep 5; done'
sleep 60
kubectl patch service cache --type=merge -p '{"spec":{"ports":[{"port":6380}]}}'
sleep 30`);
  const { stdout } = runner.run('kubelab why');
  expect(problemsIn(stdout)).toEqual(['Service cache']);
  expect(stdout).toContain('This also affects Deployment pinger.');
  expect(stdout).not.toContain('rota may fail');
});

test('a risk in another namespace is named with it', () => {
  const { runner } = started(`
kubectl create namespace staff
kubectl create deployment rota -n staff --image=ghcr.io/acme/rota:2 --port 8080
kubectl set env deployment/rota -n staff DB_HOST=shifts
sleep 60`);
  expect(runner.run('kubelab why').stdout).toContain('! In namespace staff, Deployment rota may fail');
  expect(runner.run('kubelab why -n staff').stdout).toContain('! Deployment rota may fail');
});
