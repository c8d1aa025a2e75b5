// Tests the flows of random actions against runs without the action, and with an unrelated one. KUBELAB_SEED chooses
// other actions.
import { expect, test } from 'vitest';
import { isPodReady } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { EndpointSlice } from '../../api/discovery/endpoint-slice/types.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { flowProblems } from '../../testing/fixtures/flow-problems.ts';
import { playScenario } from '../../testing/fixtures/flow-scenarios.ts';
import { flowText, phraseText } from '../../testing/fixtures/flow-text.ts';
import { flowUntruths } from '../../testing/fixtures/flow-truth.ts';
import { APPLICATION, MOUNTED_FILE, randomActions, UNRELATED } from '../../testing/fixtures/random-actions.ts';
import { sampleRng, sliceOf } from '../../testing/slice.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { flowOf } from '../../cluster/observe/observe-flow.ts';
import { shapeOf } from './wording.ts';

const SECONDS = 110;

/** A step tells a difference if it is about that application, and has these words. */
const TELLS = {
  replicas: /created|deleted|evict|repeated/,
  readiness: /ready|readiness|start|stop|deleted|evict/i,
  restarts: /restart|again/,
  endpoints: /EndpointSlice/,
  files: /\bfiles?\b/,
};

type State = Readonly<Record<keyof typeof TELLS, unknown>>;

function stateOf(cluster: Cluster, app: string): State {
  const { store } = cluster.parts;
  const pods = store.listAt<Pod>('pods').filter(({ metadata }) => metadata.name.startsWith(app));
  const slices = store.listAt<EndpointSlice>('endpointslices').filter(({ metadata }) => metadata.name.startsWith(app));
  const ready = slices.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.ready);
  return {
    replicas: pods.length,
    readiness: pods.filter(isPodReady).length,
    restarts: pods.some(({ status }) => status.containerStatuses?.some(({ restartCount }) => restartCount > 0)),
    endpoints: ready
      .map(({ addresses }) => addresses.join())
      .sort()
      .join(),
    files:
      app === 'web' && new ScriptRunner(cluster).run(`kubectl exec deploy/web -- cat ${MOUNTED_FILE}`).output === 'red',
  };
}

function run(kubernetes: string, action: string, afterwards = `sleep ${SECONDS}`): { cluster: Cluster; flow: Flow } {
  const { cluster, root } = playScenario({ options: { kubernetes }, setup: APPLICATION, action, seconds: 0 }, {});
  new ScriptRunner(cluster).run(afterwards);
  return { cluster, flow: flowOf(cluster, root) };
}

function statesOf(cluster: Cluster): ReadonlyMap<string, State> {
  return new Map(['db', 'queue', 'web'].map((app) => [app, stateOf(cluster, app)]));
}

function untold(
  { steps }: Flow,
  without: ReadonlyMap<string, State>,
  after: ReadonlyMap<string, State>,
): readonly string[] {
  return [...after].flatMap(([app, state]) => {
    const about = steps.filter(
      ({ objects, isVerdict }) => !isVerdict && objects.some((object) => object.includes(`/default/${app}`)),
    );
    const text = about.map(({ sentence, note = '' }) => `${phraseText(sentence)} ${note}`).join('\n');
    return (Object.keys(TELLS) as (keyof State)[])
      .filter((aspect) => state[aspect] !== without.get(app)?.[aspect] && !TELLS[aspect].test(text))
      .map((aspect) => `no step tells the ${aspect} of ${app}`);
  });
}

/** The unrelated action uses up random numbers, so generated names differ. */
function endingOf({ steps }: Flow): string | undefined {
  const last = steps.at(-1);
  return last?.isVerdict && `${last.name}: ${shapeOf(phraseText(last.sentence).replace(/[\w-]*…[\w-]*/g, '#'), [])}`;
}

for (const release of ['1.34', 'latest']) {
  const rng = sampleRng(`flow properties ${release}`);
  const cases = randomActions(rng).map(
    (action) => [action, UNRELATED[rng.below(UNRELATED.length)], 1 + rng.below(25)] as const,
  );
  let without: ReadonlyMap<string, State> | undefined;

  test.each(sliceOf(`flow actions ${release}`, cases, 9))(
    `on ${release}, the flow is true and complete: %s`,
    (action, other, delay) => {
      without ??= statesOf(run(release, 'kubectl get pods').cluster);
      const { cluster, flow } = run(release, action);
      const problems = [
        ...flowProblems(cluster, flow),
        ...flowUntruths(cluster, flow),
        ...untold(flow, without, statesOf(cluster)),
      ];
      expect.soft(problems, flowText(flow)).toEqual([]);
      const disturbed = run(release, action, `sleep ${delay}; ${other}; sleep ${SECONDS - delay}`);
      expect(endingOf(flow), flowText(flow)).toBeDefined();
      expect(endingOf(disturbed.flow), `after ${delay} s: ${other}`).toBe(endingOf(flow));
    },
  );
}
