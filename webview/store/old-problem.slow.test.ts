// Tests in a simulated cluster what the card offers beside a problem that is older than the user's action.
import { expect, test } from 'vitest';
import { boxOf } from '../../lab-cluster/cluster/observe/observe-box.ts';
import { flowOf } from '../../lab-cluster/cluster/observe/observe-flow.ts';
import { ScriptRunner } from '../../lab-cluster/features/computer/script-runner.ts';
import { bootedCluster } from '../../lab-cluster/testing/fixtures/boot.ts';
import { viewOf } from '../dev/cluster-state.ts';
import { noticesOf } from '../stories/notices/notices.ts';
import { boxOfStep } from './opened-box.ts';
import { captionOf, boxOfCard } from './subject.ts';

test('the card of an old problem opens its pod and replays the newest action, whose steps open their own subjects', () => {
  const cluster = bootedCluster();
  new ScriptRunner(
    cluster,
  ).run(`kubectl run old --image=nginx:nope; kubectl create deployment web --image=nginx --replicas=3
    kubectl expose deployment web --port=80; sleep 60; kubectl scale deployment web --replicas=4; sleep 20`);
  const flow = flowOf(cluster, cluster.newestEpisode);
  const view = { ...viewOf(cluster), flow };
  expect(captionOf(view)).toMatchObject({
    tone: 'bad',
    links: [{ label: 'What if?' }, { label: 'Replay your action', do: 'replay', root: flow.root }],
  });
  expect(captionOf(view).note, 'the card tells only one story').toBeUndefined();
  expect(boxOfCard(view)).toEqual({ kind: 'pod', name: 'default/old' });
  const opened = (actor: string) => {
    const step = flow.steps.find(({ actors: [{ name, part }] }) => (name ?? part) === actor);
    const address = step && boxOfStep(step);
    return address && boxOf(cluster, address, step.atUs);
  };
  expect(opened('ReplicaSet controller')).toMatchObject({ compare: { tally: { want: 4, have: 3 } } });
  expect(opened('proxy')).toMatchObject({
    point: { badge: 'proxy' },
    rules: { example: { service: 'default/web', endpoints: 4 } },
  });
});

test('the card of a stuck rollout says that the old pods are still ready', () => {
  const cluster = bootedCluster();
  new ScriptRunner(cluster).run(`kubectl create deployment web --image=nginx --replicas=3; sleep 20
    kubectl set image deployment/web nginx=nginx:1.977; sleep 30`);
  expect(captionOf(viewOf(cluster)).text).toMatch(/cannot start: .* It still has 3 ready pods\.$/);
});

test('the stopped component on which the newest action is stuck is listed beside an old problem', () => {
  const cluster = bootedCluster();
  new ScriptRunner(
    cluster,
  ).run(`kubectl run old --image=nginx:nope; sleep 30; kubelab fault apply kill kube-scheduler; sleep 5
    kubectl create deployment web --image=nginx; sleep 30`);
  const flow = flowOf(cluster, cluster.newestEpisode);
  const actions = [{ root: flow.root, title: flow.title, startUs: flow.startUs }];
  const notices = noticesOf({ ...viewOf(cluster), flow, actions }).map(({ text }) => text);
  expect(notices).toEqual([
    expect.stringContaining('**old**'),
    expect.stringContaining('**Scheduler**'),
    expect.stringContaining('**web** is pending'),
  ]);
});
