// The data that the development page shows instead of a cluster: pictures, a request and explanations, hand-written or
// recorded.
import type { ClusterPicture, Episode, Explanation, Micros, PacketWalk } from '../../lab-cluster/index.ts';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import type { Application, Timeline } from '../store/view-data.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';

export interface Scene {
  readonly lab: LabState | null;
  readonly live: ClusterPicture | undefined;
  /** Pictures of earlier instants, oldest first. An instant without a picture has that of the instant before it. */
  readonly pasts: readonly { readonly timeUs: Micros; readonly picture: ClusterPicture }[];
  readonly episode: Episode | undefined;
  readonly timeline: Timeline;
  /** The keys are `span N` or `object NAME`. */
  readonly explanations: Readonly<Record<string, Explanation>>;
  readonly application?: Omit<Application, 'isPast'>;
  readonly walk?: PacketWalk;
  readonly flow?: Flow;
}

export function labState(part: Partial<LabState>): LabState {
  return {
    phase: 'running',
    paused: false,
    speed: 1,
    idle: true,
    timeUs: 0,
    dateMs: 0,
    revision: 0,
    newest: 0,
    waiting: [],
    failure: '',
    boot: [],
    ...part,
  };
}
