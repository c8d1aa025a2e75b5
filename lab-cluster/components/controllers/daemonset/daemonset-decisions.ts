// What the DaemonSet controller decided in a pass.
import type { Taint } from '../../../api/core/node/types.ts';
import { type DecisionOutcome, defineDecision, type Words } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';
import { listed } from '../shared/trace-texts.ts';
import type { NamedObject } from '../../client/pass-decisions.ts';
import {
  batchOutcome,
  batchWords,
  KEEP_PODS,
  type OwnerChange,
  ownerWords,
  passOutcome,
  passWords,
  type PodBatch,
  WAIT_FOR_INFORMER,
} from '../shared/workload-decisions.ts';

const REMOVALS = {
  unfit: 'the node must not run any',
  duplicate: 'a node had more than one',
  surplus: 'a node had too many',
  failed: 'a failed pod must be replaced',
  ended: 'a pod that ended must be replaced',
  unready: 'the old pod is not ready and has a replacement',
  replaced: 'the replacement is available',
  'node-gone': 'the node does not exist any more',
  outdated: 'the template changed',
};
export type RemovalReason = keyof typeof REMOVALS;

/** What keeps the pods off a node: a taint, or a field of the template. */
export type Obstacle = Taint | 'nodeName' | 'nodeSelector' | 'nodeAffinity';

export type DaemonAct =
  | OwnerChange
  /** `node`, `hash` and `obstacle` are those of the first pod. */
  | {
      readonly type: 'create';
      readonly pods: PodBatch;
      readonly nodes: number;
      readonly node: string;
      readonly nodeUid: string | undefined;
      readonly isSurge: boolean;
    }
  | {
      readonly type: 'delete';
      readonly pods: PodBatch;
      readonly reasons: readonly RemovalReason[];
      readonly node: string;
      readonly nodeUid: string | undefined;
      readonly hash: string | undefined;
      readonly obstacle: Obstacle | undefined;
    }
  | { readonly type: 'hold'; readonly unavailable: number }
  | { readonly type: 'revision'; readonly object: NamedObject; readonly renumbered?: number }
  | { readonly type: 'status'; readonly ready: number; readonly updated: number };

export interface ExcludedNode {
  readonly node: string;
  readonly nodeUid: string | undefined;
  readonly obstacle: Obstacle;
  readonly keepsPod: boolean;
}

export interface DaemonFacts {
  readonly nodes: number;
  readonly suitable: number;
  readonly firstExcluded: readonly ExcludedNode[];
  readonly nodeSelector: Readonly<Record<string, string>> | undefined;
  readonly isOnDelete: boolean;
  readonly maxSurge: number;
  readonly maxUnavailable: number;
  readonly isSettled: boolean;
  readonly acts: readonly DaemonAct[];
}

export const daemonSetSynced = defineDecision<DaemonFacts>({
  name: 'daemonset.sync',
  outcome: ({ acts }) => passOutcome(acts.map(actOutcome)),
  words: ({ nodes, suitable, isSettled, acts }) =>
    passWords(
      acts.map((act) => actWords(act, suitable)),
      `${counted(suitable, 'suitable node')} of ${nodes}`,
      isSettled ? KEEP_PODS : WAIT_FOR_INFORMER,
    ),
});

export const daemonSetIgnored = defineDecision<'selects-all' | 'deleting'>({
  name: 'daemonset.ignore',
  outcome: () => 'unchanged',
  words: (why) =>
    why === 'deleting'
      ? { decided: 'do nothing, because the DaemonSet is being deleted' }
      : { saw: 'its selector matches all pods', decided: 'do nothing' },
});

export function removalText(reasons: readonly RemovalReason[]): string {
  return listed(reasons.map((reason) => REMOVALS[reason]));
}

function actOutcome(act: DaemonAct): DecisionOutcome {
  if ('pods' in act) return batchOutcome(act.pods);
  return ({ adopt: 'acted', release: 'acted', hold: 'waits', revision: 'unchanged', status: 'unchanged' } as const)[
    act.type
  ];
}

function actWords(act: DaemonAct, suitable: number): Words {
  switch (act.type) {
    case 'adopt':
    case 'release':
      return ownerWords(act);
    case 'create':
      return podWords(
        'create',
        act.pods,
        act.isSurge ? 'an old pod runs until its replacement is available' : `${counted(act.nodes, 'node')} had none`,
      );
    case 'delete':
      return podWords('delete', act.pods, removalText(act.reasons));
    case 'hold':
      return { decided: 'keep the old pods until more new ones are available' };
    case 'revision':
      return {
        wrote: `${act.renumbered === undefined ? '' : `revision ${act.renumbered} on `}ControllerRevision ${act.object.name}`,
      };
    case 'status':
      return { wrote: `status: ${act.ready} of ${suitable} ready, ${act.updated} of the new template` };
  }
}

function podWords(verb: 'create' | 'delete', pods: PodBatch, because: string): Words {
  return { ...batchWords(verb, pods, because), decided: `${verb} ${counted(pods.tried, 'pod')}, because ${because}` };
}
