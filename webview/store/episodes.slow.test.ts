// Tests which later actions close the path of a request.
import { expect, test } from 'vitest';
import { completeWalk } from '../../lab-cluster/cluster/observe/observe-request.ts';
import { startScenario } from '../../lab-cluster/testing/fixtures/request-scenarios.ts';
import { reduce } from './reduce.ts';
import { initialState } from './view-state.ts';

test('the path of a test pod stays open when --rm deletes that pod', () => {
  const { cluster, shell } = startScenario({ setup: 'kubectl run web --image=nginx --port=80 --expose' });
  let state = initialState;
  cluster.onPacket((walk) => (state = reduce(state, { do: 'packetSeen', walk: completeWalk(cluster, walk) })));
  const subjectAfter = (command: string): string => {
    shell.run(command);
    state = reduce(state, { do: 'episode', episode: cluster.episode(cluster.newestEpisode, 100) });
    return state.subject.kind;
  };
  const commands = [
    'true',
    'kubectl run test --rm -i --restart=Never --image=busybox -- wget -qO- web',
    'kubectl delete pod web',
  ];
  expect(commands.map(subjectAfter)).toEqual(['cluster-now', 'packet', 'cluster-now']);
});
