// Tests the request flow with the remaining scenarios and actions, and while the cluster boots or runs on.
import { expect, test } from 'vitest';
import type { Flow } from '../../pictures/flow-types.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { testActions, testScenarios } from '../../testing/explanations/flow-tests.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { flowProblems } from '../../testing/fixtures/flow-problems.ts';
import { FLOW_SCENARIOS, playLean, playScenario, sampleFiles } from '../../testing/fixtures/flow-scenarios.ts';
import { flowText, phraseText } from '../../testing/fixtures/flow-text.ts';
import { flowOf } from '../../cluster/observe/observe-flow.ts';

const APPLY = 'kubectl apply -f first-app.yaml';
const sentences = ({ steps }: Flow): string[] => steps.map(({ sentence }) => phraseText(sentence));

testScenarios('slow');
testActions('slow');

test('a nominated pod that waits for its claim does not count as bound', () => {
  const { cluster, root } = playLean({
    action: FLOW_SCENARIOS['stateful-set']?.action ?? '',
    options: { kubernetes: 'latest' },
  });
  expect(flowText(flowOf(cluster, root))).toContain('It binds the pod to the node once the claim is ready.');
});

test('an apply during the boot has its ten steps and its verdict, and is never red while it runs', () => {
  const cluster = bootedCluster({ addons: true });
  const afterStep = (): void => {
    if (cluster.newestEpisode === 0 || cluster.eventCount % 20 !== 0) return;
    const partial = flowOf(cluster, cluster.newestEpisode);
    expect(flowProblems(cluster, partial)).toEqual([]);
    expect(flowText(partial)).not.toMatch(/\. ✗|kube-system|kube-dns|coredns/);
  };
  new ScriptRunner(cluster, { files: sampleFiles(), afterStep }).run(`${APPLY}; sleep 12`);
  const { steps, opening, isSample } = flowOf(cluster, cluster.newestEpisode);
  expect([opening, isSample]).toEqual([undefined, true]);
  expect(steps.map(({ name }) => name).join()).toBe(
    'kubectl,API server,etcd,Deployment,ReplicaSet,Scheduler,kubelet,Cloud,Endpoints,kube-proxy,Result',
  );
  expect(steps.flatMap(({ caveat, pictureCaveat }) => caveat ?? pictureCaveat ?? [])).toEqual([]);
  const pods = steps.map(({ atUs }) => cluster.picture(atUs).pods.filter(({ name }) => name.startsWith('web-')));
  expect(pods.map(({ length }) => length)).toEqual([0, 0, 0, 0, 3, 3, 3, 3, 3, 3, 3]);
  expect(pods.map((all) => all.filter(({ health }) => health === 'ready').length)).toEqual([
    0, 0, 0, 0, 0, 0, 3, 3, 3, 3, 3,
  ]);
});

test('later actions do not change a flow, and leave the history as it is', () => {
  const { cluster, root } = playScenario({ action: APPLY });
  const { traceHash } = cluster;
  const before = flowText(flowOf(cluster, root));
  expect(flowOf(cluster, root, { everyMessage: true }).steps).toEqual(flowOf(cluster, root).steps);
  expect(cluster.traceHash).toBe(traceHash);
  new ScriptRunner(cluster).run(
    'kubectl set image deploy/web nginx=ngnix; sleep 20; kubelab fault apply switch-off node-1; sleep 60; kubelab fault repair all; sleep 20; kubectl delete deploy web; sleep 700',
  );
  expect(flowText(flowOf(cluster, root))).toBe(before);
});

test('the flow around any span of a component has steps, with complete counts', () => {
  const { cluster } = playScenario({ action: APPLY });
  const spans = [false, true].flatMap((background) => cluster.spans(0, cluster.nowUs, 5000, background));
  const samples = new Map(spans.map((span) => [`${span.kind} ${span.component.split('/')[0]} ${span.verb}`, span.id]));
  for (const [name, id] of samples) {
    const flow = flowOf(cluster, id);
    expect(flow.steps.length, name).toBeGreaterThan(0);
    expect(flowProblems(cluster, flow), name).toEqual([]);
  }
  const decision = spans.find(({ kind, object }) => kind === 'decide' && object.includes('/web-'));
  expect(sentences(flowOf(cluster, decision?.id ?? 0))).toContain('The ReplicaSet controller created 3 pods.');
});

test('counts all pods of an action whose list of messages is cut', () => {
  const { cluster, root } = playScenario({ action: 'kubectl create deployment web --image=nginx --replicas=120' });
  const flow = flowOf(cluster, root, { everyMessage: true });
  expect(flow.isTruncated).toBe(true);
  expect(sentences(flow)).toContain('The ReplicaSet controller created 120 pods.');
  expect(flowOf(cluster, 1e9)).toMatchObject({ steps: [], isTruncated: true });
});
