// Tests that the picture blames a wrong Service, and not the healthy pods that call it.
import { expect, test } from 'vitest';
import { podState } from '../../pictures/legend/states.ts';
import { startScenario } from '../../testing/fixtures/request-scenarios.ts';
import { judgedPicture } from './judged-picture.ts';

const SETUP = `kubectl create deployment api --image=nginx; kubectl expose deployment api --port=80
kubectl create deployment front --image=busybox --replicas=2 -- sh -c 'while true; do wget -qO- -T2 api; sleep 3; done'
sleep 30`;

function callersAfter(command: string) {
  const { cluster, shell } = startScenario({ options: { seed: 1, workers: 1 }, setup: SETUP });
  shell.run(`${command}; sleep 60`);
  const { pods } = judgedPicture(cluster.picture(), cluster.verdicts());
  return {
    states: pods.filter(({ name }) => name.startsWith('front-')).map(podState),
    verdict: cluster.why('deployments/default/front')?.verdict,
  };
}

test('the callers of a Service without endpoints wait, and are not green', () => {
  expect(callersAfter('kubectl set selector service api app=apii')).toEqual({
    states: ['waiting', 'waiting'],
    verdict: 'broken',
  });
});

test('callers that have the wrong port themselves fail', () => {
  const command = ['sh', '-c', 'while true; do wget -qO- -T2 api:81; sleep 3; done'];
  const patch = [{ op: 'replace', path: '/spec/template/spec/containers/0/command', value: command }];
  expect(callersAfter(`kubectl patch deployment front --type=json -p '${JSON.stringify(patch)}'`)).toEqual({
    states: ['failing', 'failing'],
    verdict: 'broken',
  });
});
