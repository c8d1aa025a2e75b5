// Answers `kubelab flow`: the actions so far, and the flow of one of them.
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import type { Flow, FlowStep } from '../../pictures/flow-types.ts';
import type { Cluster } from '../cluster-types.ts';
import type { ActionRow, ClusterPicture } from '../../explain/view-model/picture-types.ts';
import { latestAction } from './observe-actions.ts';
import { flowOf } from './observe-flow.ts';

/** Of each kind. */
const MAX_LISTED = 50;

/** Default: the latest action. */
export interface FlowChoice {
  readonly root?: SpanId;
  readonly isList?: boolean;
  /** Also asks for the cluster as it was at this step. 0 stands for the step that decided the action. */
  readonly stillOf?: number;
}

interface Still {
  readonly step: number;
  readonly picture: ClusterPicture;
}

export interface ChosenFlow {
  /** Newest first. */
  readonly actions: readonly ActionRow[];
  readonly chosen?: { readonly action: ActionRow; readonly flow: Flow; readonly still?: Still };
  readonly nowUs: Micros;
  readonly isBusy: boolean;
  /** The user's latest command read the paused cluster, so it is not among the actions. */
  readonly missesRead: boolean;
}

export function chosenFlow(cluster: Cluster, { root, isList, stillOf }: FlowChoice): ChosenFlow {
  const actions = cluster.actions(MAX_LISTED);
  const answer = {
    actions,
    nowUs: cluster.nowUs,
    isBusy: !cluster.idle,
    missesRead: missesRead(cluster, latestAction(actions)),
  };
  const action =
    root === undefined ? latestAction(actions) : cluster.actions(Infinity).find((each) => each.root === root);
  if (action === undefined || isList === true) return answer;
  const flow = flowOf(cluster, action.root, { hasEnded: true });
  const step = stillOf === 0 ? mainStep(flow) : flow.steps.find(({ number }) => number === stillOf);
  const still = step && { step: step.number, picture: cluster.picture(step.atUs) };
  return { ...answer, chosen: { action, flow, ...(still && { still }) } };
}

/**
 * The first failure, or else the last step with a special subject, or else the end. Almost any action on pods has a
 * rollout as its subject.
 */
function mainStep({ steps }: Flow): FlowStep | undefined {
  const failed = steps.find(({ isFailed }) => isFailed);
  return failed ?? steps.findLast(({ subject }) => subject !== undefined && subject.kind !== 'rollout') ?? steps.at(-1);
}

function missesRead({ pausedRead, inputs }: Cluster, latest: ActionRow | undefined): boolean {
  return (
    pausedRead !== undefined &&
    (latest === undefined || latest.startUs < pausedRead.atUs || inputs.length === pausedRead.inputs)
  );
}
