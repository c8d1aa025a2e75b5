// What the Deployment controller decided in a pass.
import type { DeploymentStrategy } from '../../../api/apps/deployment/types.ts';
import { type DecisionOutcome, defineDecision, type Words } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { NamedObject } from '../../client/pass-decisions.ts';
import { listedFirst, type OwnerChange, ownerWords, passOutcome, passWords } from '../shared/workload-decisions.ts';

/**
 * - `replicas`, `proportion`: the Deployment was scaled, and one or several ReplicaSets have pods.
 * - `restore`: the current ReplicaSet gets the Deployment's size.
 * - `surge`, `spare`, `unhealthy`: a rolling update adds new pods, or removes old ones that are or are not available.
 * - `replaced`: all new pods are available.
 */
export type ScaleRule =
  'replicas' | 'proportion' | 'restore' | 'surge' | 'spare' | 'unhealthy' | 'replaced' | 'recreate';

interface SetWrite {
  readonly set: NamedObject;
  readonly resourceVersion: string;
}

export type StatusAct =
  | { readonly type: 'counts'; readonly pods: number; readonly updated: number; readonly available: number }
  | { readonly type: 'found'; readonly set: NamedObject }
  | { readonly type: 'announce'; readonly set: NamedObject; readonly revision: string }
  | { readonly type: 'collision'; readonly name: string; readonly count: number }
  | { readonly type: 'not-created' | 'selects-all' | 'pause' | 'resume' };

export type DeploymentAct =
  | OwnerChange
  | StatusAct
  /** `previous` had the Deployment's revision until now. */
  | (SetWrite & {
      readonly type: 'create';
      readonly size: number;
      readonly previous: NamedObject | undefined;
      readonly isFirst: boolean;
    })
  | (SetWrite & { readonly type: 'annotate'; readonly revision: string; readonly was: string | undefined })
  | (SetWrite & { readonly type: 'scale'; readonly from: number; readonly to: number; readonly rule: ScaleRule })
  | { readonly type: 'prune'; readonly set: NamedObject; readonly revision: string; readonly limit: number }
  | { readonly type: 'hold'; readonly unavailable: number }
  | { readonly type: 'time-out'; readonly seconds: number; readonly isNew: boolean }
  | { readonly type: 'await-stop' | 'paused' | 'deleting' };

/** The counts are those at the start of the pass. */
export interface DeploymentFacts {
  readonly wanted: number;
  readonly strategy: DeploymentStrategy | undefined;
  readonly minReadySeconds: number;
  readonly setCount: number;
  readonly firstSets: readonly (NamedObject & { readonly size: number; readonly available: number })[];
  /** The UID of the ReplicaSet with the current template. */
  readonly current: string | undefined;
  readonly oldPods: number;
  readonly newPods: number;
  readonly available: number;
  readonly acts: readonly DeploymentAct[];
}

const OUTCOMES: Readonly<Partial<Record<DeploymentAct['type'], DecisionOutcome>>> = {
  adopt: 'acted',
  release: 'acted',
  create: 'acted',
  scale: 'acted',
  prune: 'acted',
  hold: 'waits',
  'await-stop': 'waits',
  'time-out': 'failed',
  'not-created': 'failed',
};

export const deploymentSynced = defineDecision<DeploymentFacts & { readonly name: string }>({
  name: 'deployment.sync',
  outcome: ({ acts }) => passOutcome(acts.map(({ type }) => OUTCOMES[type] ?? 'unchanged')),
  words({ name, wanted, setCount, firstSets, acts }) {
    const sets = firstSets.map((set) => `${set.name} ${set.available}/${set.size} available`);
    const saw = `${counted(wanted, 'replica')} wanted, ${listedFirst(sets, setCount) || 'no ReplicaSet yet'}`;
    return passWords(
      acts.map((act) => actWords(act, name)),
      saw,
      'keep its ReplicaSets as they are',
    );
  },
});

function actWords(act: DeploymentAct, name: string): Words {
  switch (act.type) {
    case 'adopt':
    case 'release':
      return ownerWords(act);
    case 'create':
      return {
        did: `created a ReplicaSet for this version of ${name}`,
        decided: `create ReplicaSet ${act.set.name} for the new template`,
        wrote: `ReplicaSet ${act.set.name} with ${counted(act.size, 'replica')}`,
      };
    case 'scale':
      return {
        did: `asked ReplicaSet ${act.set.name} for ${counted(act.to, 'pod')} instead of ${act.from}`,
        decided: `scale ${act.set.name} ${act.to > act.from ? 'up' : 'down'} from ${act.from} to ${act.to}`,
        wrote: `ReplicaSet ${act.set.name} with ${counted(act.to, 'replica')}`,
      };
    case 'annotate':
      return { wrote: `revision ${act.revision} on ReplicaSet ${act.set.name}` };
    case 'prune':
      return { wrote: `deleted ReplicaSet ${act.set.name} of revision ${act.revision}` };
    case 'hold':
      return { decided: 'keep the old pods until more new ones are available' };
    case 'paused':
      return { decided: 'roll nothing out, because it is paused' };
    case 'await-stop':
      return { decided: 'wait until the last old pod has stopped' };
    case 'time-out':
      return { decided: 'report that the rollout has timed out' };
    case 'deleting':
      return { decided: 'only update its counts, because it is being deleted' };
    default:
      return { wrote: `status: ${statusText(act)}` };
  }
}

function statusText(act: StatusAct): string {
  switch (act.type) {
    case 'counts':
      return `${counted(act.pods, 'pod')}, ${act.updated} of the new template, ${act.available} available`;
    case 'found':
      return `found ReplicaSet ${act.set.name}`;
    case 'announce':
      return `revision ${act.revision}, new ReplicaSet ${act.set.name}`;
    case 'collision':
      return `another object has the name ${act.name}, collision ${act.count}`;
    case 'not-created':
      return 'the ReplicaSet could not be created';
    case 'selects-all':
      return 'its selector matches all pods, so it has no effect';
    case 'pause':
      return 'the rollout is paused';
    case 'resume':
      return 'the rollout is resumed';
  }
}
