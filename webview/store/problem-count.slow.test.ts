// Tests that both pictures count the root causes that `kubelab why` lists. The tests of the Problems view compare the
// tree with it too.
import { beforeAll, expect, test } from 'vitest';
import type { Cluster } from '../../lab-cluster/cluster/cluster-types.ts';
import { ScriptRunner } from '../../lab-cluster/features/computer/script-runner.ts';
import { bootedCluster } from '../../lab-cluster/testing/fixtures/boot.ts';
import { MESSY_CLUSTER, MESSY_PROBLEMS } from '../../lab-cluster/testing/fixtures/messy-cluster.ts';
import { noticesOf, placeAmong } from '../stories/notices/notices.ts';
import { viewOf } from '../dev/cluster-state.ts';
import type { Tab } from '../protocol.ts';
import { plural } from './format.ts';
import type { ViewState } from './view-state.ts';

let cluster: Cluster;

beforeAll(() => {
  cluster = bootedCluster({ addons: true });
  const script = 'kubectl apply -f mess.yaml; sleep 90; kubelab component kube-controller-manager stop; sleep 5';
  new ScriptRunner(cluster, { files: { 'mess.yaml': MESSY_CLUSTER } }).run(script);
});

const diagramNow = () => cluster.diagrams.at(undefined, cluster.diagrams.basisAt(undefined, cluster.verdicts()));

function viewWith(tab: Tab): ViewState {
  const view = viewOf(cluster);
  return { ...view, tabs: { ...view.tabs, tab }, application: { diagram: diagramNow(), traffic: {}, isPast: false } };
}

test.each([
  ['cluster', 1],
  ['application', 2],
] as const)('the card of the %s picture numbers the root causes apart from its %i other notices', (tab, others) => {
  const notices = noticesOf(viewWith(tab));
  const places = notices.map((_, index) => placeAmong(notices, index));
  const numbered = (word: string, count: number, rest: string) =>
    Array.from({ length: count }, (_, index) => `${word} ${index + 1} of ${count}, and ${rest}`);
  expect(cluster.problemReport()?.problems).toHaveLength(MESSY_PROBLEMS);
  expect(places.toSorted()).toEqual([
    ...numbered('Notice', others, plural(MESSY_PROBLEMS, 'problem')),
    ...numbered('Problem', MESSY_PROBLEMS, plural(others, 'notice')),
  ]);
});

test('a folded namespace does not count the cross on a call that may never be made', () => {
  const { problems } = diagramNow();
  expect([problems.length, problems.filter(({ isUncounted }) => !isUncounted).length]).toEqual([
    MESSY_PROBLEMS + 1,
    MESSY_PROBLEMS,
  ]);
});
