// Tests that one command is one action, under the user's name for it, also after a replay.
import { beforeAll, describe, expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { bootToIdle } from '../boot-to-idle.ts';
import type { Cluster, Input } from '../cluster-types.ts';
import { createCluster } from '../create-cluster.ts';
import { requestAction } from '../inputs/request-action.ts';
import { replay } from '../time/replay.ts';
import { inputEntry, inputIn } from '../time/session-format.ts';
import { parseTaggedJson, taggedJson } from '../time/session-json.ts';
import { flowOf } from './observe-flow.ts';

const OPTIONS = { addons: false };
const OLD = '{apiVersion: apps/v1beta2, kind: Deployment, metadata: {name: old}}';
const settings = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`;
const files = {
  'shop/a.yaml': settings('a'),
  'shop/b.yaml': settings('b'),
  'old.yaml': OLD,
  'mixed.yaml': `${settings('c')}---\n${OLD}`,
};

let cluster: Cluster;
let shell: ScriptRunner;
beforeAll(() => {
  cluster = createCluster(OPTIONS);
  bootToIdle(cluster);
  shell = new ScriptRunner(cluster, { files, hasStartTime: true });
});

function addedBy(act: () => unknown) {
  const before = new Set(cluster.actions(100).map(({ root }) => root));
  act();
  shell.run('sleep 8');
  return cluster.actions(100).filter(({ root, kind }) => !before.has(root) && kind !== 'cluster');
}

describe('in one cluster', { shuffle: false }, () => {
  test.each([
    ['kubectl create deployment web --image=nginx:1.27 --replicas=3', 'change create Deployment web'],
    ['kubectl set image deploy/web nginx=nginx:1.28', 'change set image web'],
    ['kubectl set image deploy/web nginx=nginx:1.28', 'read set image deploy/web'],
    ['kubectl -n default rollout undo deploy web', 'change rollout undo web'],
    ['kubectl expose deploy web --port=80', 'change expose deploy web'],
    ['kubectl apply -f shop/', 'change apply shop/'],
    ['kubectl apply -f shop/', 'read apply shop/'],
    ['kubectl replace --force -f shop/a.yaml', 'change replace --force shop/a.yaml'],
    ['kubectl delete -f shop/ --dry-run=server', 'change delete --dry-run shop/'],
    ['kubectl create configmap d --dry-run=server', 'change create ConfigMap d (dry run)'],
    ['kubectl delete pods -l app=web', 'change delete 3 pods'],
    ['kubectl drain node-1 --ignore-daemonsets', 'change drain node-1'],
    ['kubectl run once --rm -i --restart=Never --image=busybox -- echo hunter2', 'change run once'],
    ['kubectl exec deploy/web -- false hunter2', 'change exec deploy/web'],
    ['ssh node-2 echo hunter2', 'change ssh node-2'],
    ['scp old.yaml mixed.yaml node-2:/tmp', 'change scp node-2'],
    ['minikube addons enable metrics-server', 'change minikube addons enable metrics-server'],
    ['helm create app; helm install shop ./app --set password=hunter2', 'change helm install shop'],
    ['helm install shop ./app', 'refused helm install shop'],
    ['kubectl get pod absent', 'read get pod absent'],
    ['kubectl scale deploy web --replicas=1 --as=jo', 'refused scale deploy web'],
    ['kubectl set image deploy/absent a=b', 'refused set image deploy/absent'],
    ['kubectl scale deploy web --replica=1', 'refused scale deploy web'],
    ['kubectl gte pods', 'refused gte pods'],
    ['kubectl apply -f old.yaml', 'refused apply old.yaml'],
    ['kubectl create secret generic db --from-literal=password=hunter2', 'change create Secret db'],
    ['kubectl create secret generic db --from-literal hunter2', 'refused create secret generic db'],
    ['kubectl create secret generic --from-literal=password= hunter2 db', 'refused create secret generic'],
    [`kubectl patch secret db -p '{"stringData":{"a":"hunter2"'`, 'change patch Secret db'],
    [`kubectl patch secret db -p 'stringData: [hunter2'`, 'refused patch secret db'],
    ['kubectl exec deploy/web mysql -phunter2', 'refused exec deploy/web'],
    ["echo 'word: *hunter2' | kubectl apply -f -", 'refused apply'],
    ["echo 'word: !!int hunter2' | kubectl apply -f -", 'refused apply'],
    ['kubectl get pods --token hunter2', 'read get pods'],
    ['kubectl apply -f "https://jo:hunter2@example.com/a.yaml?key=hunter2"', 'refused apply a.yaml'],
  ])('%s is one action: %s', (line, expected) => {
    const added = addedBy(() => shell.run(line));
    expect(added.map(({ kind, title }) => `${kind} ${title}`)).toEqual([expected]);
    const flow = flowOf(cluster, added[0]?.root ?? 0);
    expect([flow.title, flow.steps.length > 0]).toEqual([added[0]?.title, true]);
    if (added[0]?.kind === 'refused') expect(JSON.stringify(flow)).not.toContain('hunter2');
  });

  test('a command that prints, waits or edits the kubeconfig is no action', () => {
    const lines =
      'kubectl label deploy web a=b --dry-run=client; kubectl config use-context no; kubectl wait --for=delete deploy/web --timeout=1s';
    expect(addedBy(() => shell.run(lines))).toEqual([]);
  });

  test('keeps the error of a file that kubectl sent only in part', () => {
    const [action] = addedBy(() => shell.run('kubectl apply -f mixed.yaml'));
    expect(cluster.userAction(action?.root ?? 0)).toMatchObject({
      objects: ['configmaps/default/c'],
      error: expect.stringContaining('apps/v1beta2'),
    });
  });

  test.each([
    ['stock', { 'kubectl-command': 'kubectl apply', 'kubectl-session': '0f8f-4c' }, 'apply 2 configmaps'],
    ['simulated', { 'kubelab-action': '7||2||web.yaml' }, 'create web.yaml'],
  ])('joins the writes of a %s kubectl around those of another client', (name, headers, title) => {
    const path = '/api/v1/namespaces/default/configmaps';
    const added = addedBy(() => {
      for (const [index, own] of [headers, { 'kubelab-action': '' }, headers].entries())
        cluster.apply({
          type: 'api',
          request: { method: 'POST', path, headers: own, body: { metadata: { name: `${name}-${index}` } } },
        });
    });
    expect(added.map((action) => action.title)).toEqual([`create ConfigMap ${name}-1`, title]);
  });

  test('takes the name of a new object from the answer', () => {
    const [action] = addedBy(() =>
      shell.run("echo '{apiVersion: v1, kind: ConfigMap, metadata: {generateName: new-}}' | kubectl create -f -"),
    );
    expect(action?.title).toMatch(/^create ConfigMap new-\w{5}$/);
  });

  test('ignores a damaged note', () => {
    expect(addedBy(() => cluster.apply({ type: 'action-end', mark: null, error: 7 } as unknown as Input))).toEqual([]);
  });

  test('a saved history has the same names, and the same hash without them', () => {
    const replayed = (text: string) =>
      replay(createCluster, OPTIONS, (parseTaggedJson(text) as unknown[]).map(inputIn), {
        eventCount: cluster.eventCount,
        atUs: cluster.nowUs,
      });
    expect(replayed(taggedJson(cluster.inputs.map(inputEntry))).actions(100)).toEqual(cluster.actions(100));
    const sent = taggedJson(cluster.inputs.filter(({ input }) => input.type !== 'action-end').map(inputEntry));
    expect(replayed(sent.replace(/,"kubelab-action":"[^"]*"/g, '')).traceHash).toBe(cluster.traceHash);
  });
});

test('a write that the API server refuses is marked, and an accepted one is not', () => {
  const own = createCluster(OPTIONS);
  bootToIdle(own);
  new ScriptRunner(own, { files }).run('for name in fine fine Bad_Name; do kubectl create configmap $name; done');
  expect(own.actions(10).flatMap(({ kind, isRefused = false }) => (kind === 'change' ? isRefused : []))).toEqual([
    true,
    true,
    false,
  ]);
});

test('a request in flight is marked as a request, so it doesn’t count as a change', () => {
  shell.run('kubectl run far --image=nginx --port=80; kubectl expose pod far --type=NodePort; sleep 20');
  const before = cluster.newestEpisode;
  cluster.act(requestAction({ service: 'default/far' }));
  while (cluster.newestEpisode === before) cluster.step();
  expect(cluster.actions(1)[0]).toMatchObject({ kind: 'change', isRequest: true });
});
