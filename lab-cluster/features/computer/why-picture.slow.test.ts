// Tests `kubelab why --picture` in the simulated terminal.
import { expect, test } from 'vitest';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { ScriptRunner } from './script-runner.ts';

test('draws each kind of box, and writes nothing for other objects, over other files, or in a drill', () => {
  const cluster = bootedCluster();
  const shell = new ScriptRunner(cluster, { files: { 'app.yaml': 'kind: Pod' } });
  const type = (line: string) => shell.run(line).output;
  type('kubectl create deployment web --image=nginx; kubectl run old --image=nginx; sleep 20; kubectl delete pod old');
  const titles = {
    'deploy/web': 'Deployment web',
    'pod/old': 'Pod old',
    'node/node-1': 'node-1',
    'controller/replicaset': 'ReplicaSet',
    'controller/scheduler': 'Scheduler',
  };
  for (const [object, title] of Object.entries(titles)) {
    expect(type(`kubelab why ${object} --picture a.svg`)).toContain(`\nWrote the picture of ${title}`);
    expect(shell.readFile('a.svg')).toContain(`<title id="title">${title}`);
  }
  expect(type('kubelab why service/kubernetes --picture b.svg')).toMatch(/^error: --picture draws a pod/);
  expect(type('kubelab why pod/none --picture b.svg')).toMatch(/^error: .*not found/);
  expect(type('kubelab why controller/none --picture b.svg; echo $?')).toMatch(
    /^There is no controller "none".*\n1\n$/,
  );
  expect(type('kubelab why deploy/web --picture app.yaml')).toMatch(/^error: /);
  cluster.faults.hidesCauses = true;
  expect(type('kubelab why deploy/web --picture b.svg')).toMatch(/^error: drills and mock exams/);
  expect(type('ls')).not.toContain('b.svg');
});
