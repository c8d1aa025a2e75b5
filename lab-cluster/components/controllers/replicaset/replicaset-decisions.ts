// What the controller of a ReplicaSet or ReplicationController decided in a pass.
import { type DecisionOutcome, defineDecision, type Words } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';
import {
  batchOutcome,
  batchWords,
  missingText,
  type OwnerChange,
  ownerWords,
  passOutcome,
  passWords,
  type PodBatch,
  WAIT_FOR_INFORMER,
} from '../shared/workload-decisions.ts';

export type ReplicaAct = OwnerChange | { readonly type: 'create' | 'delete'; readonly pods: PodBatch };

export interface ReplicaFacts {
  readonly kind: string;
  readonly wanted: number;
  readonly active: number;
  readonly ready: number;
  /** `unsettled`: the informer lacks its last writes. `unclaimed`: an adoption or release failed. */
  readonly state: 'settled' | 'unsettled' | 'unclaimed' | 'deleting';
  readonly wroteStatus: boolean;
  readonly acts: readonly ReplicaAct[];
}

export const replicasSynced = defineDecision<ReplicaFacts>({
  name: 'replicaset.sync',
  outcome: ({ acts }) =>
    passOutcome(acts.map((act): DecisionOutcome => ('pods' in act ? batchOutcome(act.pods) : 'acted'))),
  words({ kind, wanted, active, ready, state, wroteStatus, acts }) {
    const otherwise = {
      settled: 'change nothing, because the number of pods is right',
      unsettled: WAIT_FOR_INFORMER,
      unclaimed: '',
      deleting: `create no pods, because the ${kind} is being deleted`,
    };
    const status = wroteStatus ? [{ wrote: `status with ${counted(active, 'replica')}, ${ready} ready` }] : [];
    const saw = `${wanted} wanted, ${counted(active, 'active pod')}, ${ready} ready`;
    return passWords([...acts.map((act) => actWords(act, wanted)), ...status], saw, otherwise[state]);
  },
});

function actWords(act: ReplicaAct, wanted: number): Words {
  switch (act.type) {
    case 'adopt':
    case 'release':
      return ownerWords(act);
    case 'create':
      return batchWords('create', act.pods, missingText(act.pods.tried));
    case 'delete':
      return {
        ...batchWords('delete', act.pods, `${wanted} ${wanted === 1 ? 'is' : 'are'} wanted`),
        decided: `delete ${counted(act.pods.tried, 'surplus pod')}`,
      };
  }
}
