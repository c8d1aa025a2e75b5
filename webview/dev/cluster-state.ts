// Builds the view's state from a simulated cluster, for tests without a worker.
import type { Cluster } from '../../lab-cluster/index.ts';
import { reduce } from '../store/reduce.ts';
import { initialState, type ViewState } from '../store/view-state.ts';
import { labState } from './scene.ts';

/** The state of the view for this cluster, with its newest request. */
export function viewOf(cluster: Cluster, spanLimit = 2000): ViewState {
  const lab = labState({
    timeUs: cluster.nowUs,
    revision: cluster.revision,
    newest: cluster.newestEpisode,
    idle: cluster.idle,
  });
  const episode = cluster.episode(cluster.newestEpisode, spanLimit);
  const withLab = reduce(initialState, { do: 'lab', state: lab });
  const withPicture = reduce(withLab, {
    do: 'picture',
    delta: { ...cluster.picture(), ...cluster.verdicts(), reset: true },
    cursor: { at: 'live' },
  });
  return reduce(withPicture, { do: 'episode', episode });
}
