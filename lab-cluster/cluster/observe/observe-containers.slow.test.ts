// Tests that verdicts follow what a container has recorded, whatever its log says.
import { beforeAll, expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';

const PODS = [
  ['jar', 'eclipse-temurin:21', 'java -jar /app.jar >/tmp/log 2>&1', /only assumed/],
  ['quiet', 'python:3.12', 'pip install x >/dev/null 2>&1; sleep 9999', /only assumed/],
  ['late', 'python:3.12', 'sleep 70; pip install x; sleep 9999', /only assumed/],
  ['fails', 'python:3.12', 'pip install x >/dev/null 2>&1 && sleep 9999', /may be right.*Python Package Index/],
  ['follows', 'python:3.12', 'pip install flask 2>/dev/null; flask run', /may be right/],
  ['script', 'gcr.io/google-samples/cassandra:v13', 'cqlsh 2>/dev/null; sleep 9999', /only assumed.*CQL/],
  ['echo', 'busybox:1.36', 'echo kubelab does not simulate tea; sleep 9999', /is running and ready/],
  ['imitates', 'busybox:1.36', 'echo kubelab does not simulate tea; exit 1', /keeps restarting.*tea”\.?$/m],
  ['visited', 'python:3.12', 'sleep 9999', /is running and ready/],
] as const;

let runner: ScriptRunner;
beforeAll(() => {
  runner = new ScriptRunner(bootedCluster({ addons: false, workers: 1 }));
  for (const [name, image, script] of PODS)
    runner.run(`kubectl run ${name} --image=${image} --command -- sh -c '${script}'`);
  runner.run('sleep 200; kubectl exec visited -- sh -c "pip install x; true"');
});

test.each(PODS)('the pod %s of %s, which runs %s, gets its verdict', (name, _image, _script, expected) => {
  expect(runner.run(`kubelab why pod/${name}`).output).toMatch(expected);
});
