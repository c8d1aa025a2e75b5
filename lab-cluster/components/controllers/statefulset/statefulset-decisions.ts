// What the StatefulSet controller decided in a pass.
import { type DecisionOutcome, defineDecision, type Words } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { NamedObject } from '../../client/pass-decisions.ts';
import { KEEP_PODS, type OwnerChange, ownerWords, passOutcome, passWords } from '../shared/workload-decisions.ts';

const DELETIONS = {
  failed: 'it failed',
  ended: 'it ended',
  surplus: 'fewer pods are wanted',
  outdated: 'the template changed',
};
export type Deletion = keyof typeof DELETIONS;
export type Awaited = 'stopped' | 'ready' | 'min-ready' | 'available';

export type StatefulAct =
  | OwnerChange
  | { readonly type: 'try-create' | 'await-claims'; readonly name: string }
  /** `keptClaim` existed before the pod. */
  | {
      readonly type: 'create';
      readonly pod: NamedObject;
      readonly keptClaim: NamedObject | undefined;
      readonly isUpdated: boolean;
    }
  | { readonly type: 'claim'; readonly claim: NamedObject }
  /** `revision` names the pod's ControllerRevision. */
  | {
      readonly type: 'delete';
      readonly pod: NamedObject;
      readonly why: Deletion;
      readonly revision: string | undefined;
      readonly isDone: boolean;
    }
  | { readonly type: 'await'; readonly pod: NamedObject; readonly until: Awaited }
  | { readonly type: 'hold'; readonly unavailable: number; readonly limit: number }
  | { readonly type: 'status'; readonly updated: number };

export interface StatefulFacts {
  readonly wanted: number;
  readonly pods: number;
  readonly ready: number;
  /** The pods with an earlier template. */
  readonly outdated: number;
  readonly isOrdered: boolean;
  readonly isOnDelete: boolean;
  readonly partition: number;
  readonly minReadySeconds: number;
  /** What happens to the claims of surplus pods. Undefined without claim templates. */
  readonly whenScaled: string | undefined;
  readonly isDeleting: boolean;
  readonly acts: readonly StatefulAct[];
}

const OUTCOMES: Readonly<Record<StatefulAct['type'], DecisionOutcome>> = {
  adopt: 'acted',
  release: 'acted',
  create: 'acted',
  claim: 'acted',
  delete: 'acted',
  'try-create': 'waits',
  'await-claims': 'waits',
  await: 'waits',
  hold: 'waits',
  status: 'unchanged',
};

export const statefulSetSynced = defineDecision<StatefulFacts>({
  name: 'statefulset.sync',
  outcome: ({ acts }) =>
    passOutcome(acts.map((act) => (act.type === 'delete' && !act.isDone ? 'waits' : OUTCOMES[act.type]))),
  words: (facts) =>
    passWords(
      facts.acts.map((act) => actWords(act, facts)),
      `${facts.wanted} wanted, ${counted(facts.pods, 'pod')}, ${facts.ready} ready`,
      facts.isDeleting ? 'only count its pods, because the StatefulSet is being deleted' : KEEP_PODS,
    ),
});

export function awaitedText(until: Awaited, { minReadySeconds }: StatefulFacts): string {
  return {
    stopped: 'has stopped',
    ready: 'is ready',
    'min-ready': `has been ready for ${minReadySeconds} s`,
    available: 'is available',
  }[until];
}

function actWords(act: StatefulAct, facts: StatefulFacts): Words {
  switch (act.type) {
    case 'adopt':
    case 'release':
      return ownerWords(act);
    case 'try-create':
      return { decided: `create ${act.name}` };
    case 'create':
      return { did: `created ${act.pod.name}`, wrote: `Pod ${act.pod.name}` };
    case 'claim':
      return { wrote: `PersistentVolumeClaim ${act.claim.name}` };
    case 'delete': {
      const [did, because] = [`deleted ${act.pod.name}`, DELETIONS[act.why]];
      return { decided: `delete ${act.pod.name}, because ${because}`, ...(act.isDone && { did, because, wrote: did }) };
    }
    case 'await-claims':
      return { decided: `wait until the claims of the earlier ${act.name} are deleted` };
    case 'await':
      return { decided: `wait until ${act.pod.name} ${awaitedText(act.until, facts)}` };
    case 'hold':
      return {
        decided: `wait, because it has ${counted(act.unavailable, 'unavailable pod')} and maxUnavailable is ${act.limit}`,
      };
    case 'status':
      return { wrote: `status: ${facts.ready} of ${facts.wanted} ready, ${act.updated} of the new template` };
  }
}
