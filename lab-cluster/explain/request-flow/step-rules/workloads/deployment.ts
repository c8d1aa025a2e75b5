// The Deployment controller creates, reuses, scales or deletes a ReplicaSet, or holds a rollout back.
import { rolloutBounds } from '../../../../api/apps/deployment/rollout-bounds.ts';
import { counted } from '../../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../../pictures/flow-types.ts';
import {
  type DeploymentAct,
  type DeploymentFacts,
  deploymentSynced,
} from '../../../../components/controllers/deployment/deployment-decisions.ts';
import type { Write } from '../../span-tree.ts';
import { cell, code, countCell, nameOf, say, strong } from '../../wording.ts';
import { atATime, countedAre, ownerOperation } from './pod-operations.ts';
import { changeSince, editedFields, editWithoutRollout } from './template-change.ts';
import {
  type Operation,
  defineWorkloadRule,
  type Description,
  type Pass,
  sibling,
  statusWrites,
} from './workload-rule.ts';
import { adviceSentence, safe } from '../../../../base/text/repair-harm.ts';

type DeploymentPass = Pass<DeploymentFacts>;
type ActOf<Type> = Extract<DeploymentAct, { readonly type: Type }>;

const OWN_SET = 'Each version of the pod template gets its own ReplicaSet.';

export const deployment = defineWorkloadRule({
  decision: deploymentSynced,
  operations: (pass) => [
    ...editWithoutRollout(pass),
    ...pauseOperations(pass),
    ...pass.facts.acts.flatMap((act) => operationOfAct(pass, act) ?? []),
  ],
});

function operationOfAct(pass: DeploymentPass, act: DeploymentAct): Operation | undefined {
  switch (act.type) {
    case 'adopt':
    case 'release':
      return ownerOperation(pass, act);
    case 'create':
      return creation(pass, act);
    case 'annotate':
      return act.was === undefined || act.was === act.revision ? undefined : reuse(pass, act);
    case 'scale':
      return scaling(pass, act);
    case 'prune':
      return pruning(pass, act);
    case 'hold':
      return holding(pass, act);
    case 'time-out':
      return act.isNew ? timeOut(pass, act) : undefined;
    default:
      return undefined;
  }
}

function creation(pass: DeploymentPass, act: ActOf<'create'>): Operation {
  const { facts, all } = pass;
  const writes = writesOf(pass, act);
  const first = (count: number): Description => ({
    did: `created ${count === 1 ? 'a ReplicaSet' : counted(count, 'ReplicaSet')}`,
    cells: [
      countCell('Wanted', count, 'ReplicaSet'),
      { title: 'Have', count: 0, value: [] },
      { title: 'So it creates', count, value: count === 1 ? code(nameOf(act.set.name)) : [] },
    ],
    note: OWN_SET,
    labels: [`create ${count === 1 ? 'ReplicaSet' : counted(count, 'ReplicaSet')}`, 'create'],
  });
  if (act.isFirst) return { ...first(1), rule: 'first', writes, sum: (acts) => first(acts.length) };
  const hasStopped = all.some(({ acts }) => acts.some((each) => each.type === 'scale' && each.rule === 'recreate'));
  const change =
    act.previous === undefined || isSetEdited(pass)
      ? 'none had the Deployment’s pod template'
      : changeSince(pass, sibling(pass, 'replicasets', act.previous.name));
  return {
    ...first(1),
    rule: 'up',
    writes,
    did: 'created a new ReplicaSet',
    because: hasStopped ? 'the last old pod has stopped' : change,
    cells: [
      cell('ReplicaSet', code(nameOf(act.set.name))),
      facts.oldPods > 0 ? boundCell(facts, 'maxSurge') : countCell('Wanted', facts.wanted, 'pod'),
      countCell('So it starts with', act.size, 'pod'),
    ],
  };
}

function reuse(pass: DeploymentPass, act: ActOf<'annotate'>): Operation {
  return {
    rule: 'reuse',
    writes: writesOf(pass, act),
    did: `reused the ReplicaSet of revision ${act.was}`,
    because: 'it has the same pod template',
    cells: [
      cell('ReplicaSet', code(nameOf(act.set.name))),
      countCell('It has', pass.facts.newPods, 'pod'),
      cell('So it sets', `revision: ${act.was} → ${act.revision}`),
    ],
    note: 'A rollback creates no ReplicaSet. The earlier one becomes the newest revision.',
    labels: [`set revision ${act.revision}`, 'update'],
  };
}

function scaling(pass: DeploymentPass, act: ActOf<'scale'>): Operation {
  const { facts } = pass;
  const { from, to, set } = act;
  const direction = to > from ? 'up' : 'down';
  const isAlone = facts.oldPods === 0;
  const age = isAlone ? '' : set.uid === facts.current ? 'new ' : 'old ';
  const isRolling = facts.strategy?.type !== 'Recreate' && act.rule !== 'replicas' && act.rule !== 'proportion';
  return {
    // After an undo, the "old" ReplicaSet is the younger one.
    did: `scaled ${age !== '' && isUndo(pass) ? `ReplicaSet ${nameOf(set.name)}` : `the ${age}ReplicaSet`} ${direction} to ${to}`,
    rule: isRolling ? direction : `${act.rule} ${direction}`,
    writes: writesOf(pass, act),
    cells: [
      countCell('Wanted', facts.wanted, 'pod'),
      isAlone ? cell('ReplicaSet', code(nameOf(set.name))) : haveCell(facts),
      cell('So it sets', say`${age}replicas: ${from} \u2192 ${strong(String(to))}`),
    ],
    labels: [`scale ReplicaSet to ${to}`, 'scale'],
    pace: isRolling ? paceOf(facts) : undefined,
    ...scalingReason(pass, act),
  };
}

function scalingReason(
  pass: DeploymentPass,
  { rule, set, from, to }: ActOf<'scale'>,
): Pick<Operation, 'because' | 'note'> {
  const { facts } = pass;
  const { wanted, available, minReadySeconds } = facts;
  const { maxSurge, maxUnavailable } = boundsOf(facts);
  const wish = `the Deployment wants ${counted(wanted, 'pod')}`;
  if (isSetEdited(pass) && facts.current !== undefined && pass.index === 0)
    return {
      because: `the Deployment owns it and wants ${counted(wanted, 'pod')}`,
      note: `It reverts changes to the size of its ReplicaSets. ${adviceSentence(safe('Scale the Deployment instead'))}`,
    };
  switch (rule) {
    case 'replicas':
    case 'restore':
      return {
        because: wish,
        note:
          facts.current === undefined
            ? 'It scales first. A new template is rolled out separately.'
            : 'It only changes a number. The ReplicaSet controller handles the pods.',
      };
    case 'proportion':
      return {
        because: `replicas changed to ${wanted} during a rollout`,
        note: 'It divides the change between its ReplicaSets in proportion to their sizes.',
      };
    case 'surge':
      return {
        because: `maxSurge allows ${counted(wanted + maxSurge, 'pod')} in all`,
        note: `A rollout adds only as many extra pods as maxSurge allows: ${boundText(facts, 'maxSurge')}.`,
      };
    case 'spare':
      return {
        because: `${countedAre(available, 'pod')} available and maxUnavailable is ${maxUnavailable}`,
        note:
          minReadySeconds > 0
            ? `A pod is available once it has been ready for ${minReadySeconds} s (minReadySeconds).`
            : `A rollout removes only as many pods as maxUnavailable allows: ${boundText(facts, 'maxUnavailable')}.`,
      };
    case 'unhealthy':
      return {
        because: `${countedAre(from - to, 'outdated pod')} not available`,
        note: 'Pods that are not available go first, because that costs no availability.',
      };
    case 'replaced':
      return { because: 'all new pods are available' };
    case 'recreate':
      return {
        because: 'the strategy is Recreate',
        note: `Since ${changeSince(pass, sibling(pass, 'replicasets', set.name))}, all old pods stop before new ones start.`,
      };
  }
}

function pruning(pass: DeploymentPass, { set, limit }: ActOf<'prune'>): Operation {
  const describe = (count: number): Description => ({
    did: `deleted ${counted(count, 'old ReplicaSet')}`,
    because: `revisionHistoryLimit is ${limit}`,
    cells: [countCell('It keeps', limit, 'old revision'), countCell('So it deletes', count, 'ReplicaSet')],
    note: 'You cannot roll back to a revision whose ReplicaSet is gone.',
    labels: [`delete ${counted(count, 'ReplicaSet')}`, 'delete'],
  });
  const writes = pass.writes.filter(({ object }) => object === sibling(pass, 'replicasets', set.name));
  return { ...describe(1), rule: `prune ${limit}`, writes, sum: (acts) => describe(acts.length) };
}

function holding(pass: DeploymentPass, { unavailable }: ActOf<'hold'>): Operation | undefined {
  const { facts } = pass;
  const atUs = unavailable > 0 && pass.writes.length === 0 ? pass.stalledUs() : undefined;
  if (atUs === undefined) return undefined;
  return {
    rule: 'hold',
    atUs,
    did: `kept ${counted(facts.oldPods, 'old pod')}`,
    because: `${countedAre(unavailable, 'new pod')} not available and maxUnavailable is ${boundsOf(facts).maxUnavailable}`,
    cells: [sizesCell(facts), boundCell(facts, 'maxSurge'), boundCell(facts, 'maxUnavailable')],
    note: `The rollout continues when a new pod ${facts.minReadySeconds > 0 ? `has been ready for ${facts.minReadySeconds} s (minReadySeconds)` : 'is ready'}.`,
    labels: ['wait for the new pods', 'wait'],
  };
}

function timeOut(pass: DeploymentPass, { seconds }: ActOf<'time-out'>): Operation {
  return {
    rule: 'time-out',
    writes: statusWrites(pass),
    isFailed: true,
    did: 'reported ProgressDeadlineExceeded',
    because: `the rollout made no progress for ${seconds} s`,
    cells: [
      cell('progressDeadlineSeconds', String(seconds)),
      sizesCell(pass.facts),
      cell('Progressing', 'False', 'failed'),
    ],
    note: 'It only reports this. Kubernetes does not roll back by itself.',
    labels: ['report the timeout', 'status'],
  };
}

function pauseOperations(pass: DeploymentPass): readonly Operation[] {
  const { facts } = pass;
  const fields = editedFields(pass);
  const isPaused = facts.acts.some(({ type }) => type === 'paused' || type === 'pause');
  const operation = {
    rule: 'pause',
    atUs: pass.span.startUs,
    cells: [cell('paused', String(isPaused)), countCell('With an old template', facts.oldPods, 'pod')],
  };
  if (isPaused && (fields.includes('template') || pass.edit?.verb === 'create'))
    return [
      {
        ...operation,
        did: 'rolled nothing out',
        because: 'the Deployment is paused',
        note: 'After kubectl rollout resume, all changes roll out together.',
        labels: ['no rollout'],
      },
    ];
  if (!fields.includes('paused')) return [];
  if (isPaused)
    return [
      {
        ...operation,
        did: 'put rollouts on hold',
        because: 'the Deployment is paused',
        note: 'The pods keep running, and scaling still works. Changes to the template wait.',
        labels: ['pause'],
      },
    ];
  if (facts.current !== undefined && facts.oldPods === 0)
    return [
      {
        ...operation,
        did: 'had nothing to resume',
        because: 'all pods have the current template',
        labels: ['no rollout'],
      },
    ];
  return [
    {
      ...operation,
      did: 'resumed the rollout',
      because: 'the Deployment is no longer paused',
      note: 'All changes made during the pause become one revision.',
      labels: ['resume'],
    },
  ];
}

function writesOf(
  { writes }: DeploymentPass,
  { resourceVersion }: { readonly resourceVersion: string },
): readonly Write[] {
  return writes.filter(({ commit }) => commit.revision === Number(resourceVersion));
}

function isSetEdited({ tree }: DeploymentPass): boolean {
  return tree.spans[0]?.object.startsWith('replicasets/') === true;
}

function isUndo({ all }: DeploymentPass): boolean {
  return all.some(({ acts }) => acts.some((act) => act.type === 'annotate' && act.was !== act.revision));
}

function haveCell({ oldPods, newPods }: DeploymentFacts): EvidenceCell {
  return { title: 'Have', count: oldPods + newPods, value: [`(${oldPods} old, ${newPods} new)`] };
}

/** In a stalled rollout, a ReplicaSet may be unable to create the pods that it wants. */
function sizesCell(facts: DeploymentFacts): EvidenceCell {
  return { ...haveCell(facts), title: 'ReplicaSets want' };
}

type Bound = 'maxSurge' | 'maxUnavailable';

function boundsOf({ strategy, wanted }: DeploymentFacts): Readonly<Record<Bound, number>> {
  const { surge, unavailable } = rolloutBounds(strategy, wanted);
  return { maxSurge: surge, maxUnavailable: unavailable };
}

function boundText(facts: DeploymentFacts, bound: Bound): string {
  const given = facts.strategy?.rollingUpdate?.[bound];
  const pods = boundsOf(facts)[bound];
  if (typeof given !== 'string') return String(pods);
  const excess = pods * 100 - Number.parseInt(given, 10) * facts.wanted;
  return `${pods} (${given} of ${facts.wanted}${excess === 0 ? '' : `, rounded ${excess > 0 ? 'up' : 'down'}`})`;
}

function boundCell(facts: DeploymentFacts, bound: Bound): EvidenceCell {
  return cell(bound, boundText(facts, bound));
}

function paceOf(facts: DeploymentFacts): string {
  const { maxSurge, maxUnavailable } = boundsOf(facts);
  if (facts.minReadySeconds > 0)
    return `${atATime(maxSurge + maxUnavailable)}, each ready for ${facts.minReadySeconds} s (minReadySeconds)`;
  return `${atATime(maxSurge + maxUnavailable)} (maxSurge ${maxSurge}, maxUnavailable ${maxUnavailable})`;
}
