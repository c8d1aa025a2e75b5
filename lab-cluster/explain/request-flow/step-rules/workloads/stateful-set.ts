// The StatefulSet controller creates or deletes pods in the order of their ordinals, or waits.
import { counted, listed } from '../../../../base/text/phrases.ts';
import {
  awaitedText,
  type StatefulAct,
  type StatefulFacts,
  statefulSetSynced,
} from '../../../../components/controllers/statefulset/statefulset-decisions.ts';
import { cell, code, countCell, nameOf } from '../../wording.ts';
import { countedAre, ownerOperation, podOperation, podWrites } from './pod-operations.ts';
import { changeSince, editWithoutRollout, onDelete } from './template-change.ts';
import { type Operation, defineWorkloadRule, type Pass, sibling } from './workload-rule.ts';
import { adviceSentence, safe } from '../../../../base/text/repair-harm.ts';

type StatefulPass = Pass<StatefulFacts>;

export const statefulSet = defineWorkloadRule({
  decision: statefulSetSynced,
  operations: (pass) => [
    ...editWithoutRollout(pass),
    ...onDelete(pass),
    ...pass.facts.acts.flatMap((act) => ('selector' in act ? ownerOperation(pass, act) : (waiting(pass, act) ?? []))),
    ...deletions(pass),
    ...creations(pass),
    ...partitioned(pass),
  ],
});

function creations(pass: StatefulPass): readonly Operation[] {
  const { wanted, pods, isOrdered, isOnDelete, outdated, partition, acts } = pass.facts;
  const created = acts.filter((act) => act.type === 'create');
  const [first] = created;
  if (first === undefined) return [];
  const operation = podOperation('create', podWrites(pass, 'create'));
  const claims = pass.writes.filter(
    ({ verb, object }) => verb === 'create' && object.startsWith('persistentvolumeclaims/'),
  );
  const isOne = created.length === 1;
  const isPartial = pods + created.length < wanted;
  const isAgain =
    isOne &&
    pass.tree.source.objectAt(sibling(pass, 'pods', first.pod.name), pass.tree.spans[0]?.startUs ?? 0) !== undefined;
  const kept = isOne ? first.keptClaim : undefined;
  const newClaims =
    claims.length === 0 ? '' : ` and ${isOne ? 'its' : 'their'} ${claims.length === 1 ? 'claim' : 'claims'}`;
  const notes = [
    !first.isUpdated &&
      partition > 0 &&
      `It gets the old template, because its ordinal is below the partition of ${partition}.`,
    isOnDelete && outdated > 0 && 'With OnDelete, the other pods keep the old template until you delete them.',
    isOrdered && isPartial && 'This StatefulSet creates one pod at a time, and waits until it is ready.',
  ];
  return [
    {
      ...operation,
      rule: `create ${isAgain} ${kept !== undefined} ${claims.length > 0}`,
      did: isAgain
        ? `${operation.did} again, with the same name${kept ? ` and its claim ${kept.name}` : ''}${isOnDelete && outdated > 0 ? ', from the new template' : ''}`
        : `${operation.did}${kept ? ` with its existing claim ${kept.name}` : newClaims}${isOne ? '' : ' at once'}`,
      because: isOne
        ? isOrdered && isPartial && !isAgain
          ? 'the lowest ordinal starts first'
          : undefined
        : 'podManagementPolicy is Parallel',
      cells: [
        countCell('Wanted', wanted, 'pod'),
        countCell('Have', pods, 'pod'),
        countCell(isPartial ? 'So it first creates' : 'So it creates', created.length, 'pod'),
      ],
      note: notes.find((note) => note !== false) ?? 'A StatefulSet’s pods keep their names and their claims.',
      preparations: claims
        .slice(0, 1)
        .map((write) => ({ write, labels: [`create claim ${nameOf(write.object)}`, 'create'] })),
      pace: orderOf(pass, 'create'),
    },
  ];
}

function deletions(pass: StatefulPass): readonly Operation[] {
  const { wanted, pods, outdated, whenScaled, acts } = pass.facts;
  const deleted = acts.filter((act) => act.type === 'delete');
  return [...new Map(deleted.map((act) => [act.why, act])).values()].map(({ why, revision = '' }): Operation => {
    const objects = new Set(deleted.filter((act) => act.why === why).map(({ pod }) => sibling(pass, 'pods', pod.name)));
    const writes = podWrites(pass, 'delete').filter(({ object }) => objects.has(object));
    const operation = { ...podOperation('delete', writes), rule: why, pace: orderOf(pass, 'delete') };
    const isOne = writes.length === 1;
    const result = (gap: number) =>
      countCell(gap > writes.length ? 'So it first deletes' : 'So it deletes', writes.length, 'pod');
    if (why === 'outdated')
      return {
        ...operation,
        because: changeSince(pass, sibling(pass, 'controllerrevisions', revision)),
        cells: [countCell('With the old template', outdated, 'pod'), result(outdated)],
        note: 'An update goes from the highest ordinal down, and waits until each new pod is ready.',
      };
    if (why !== 'surplus')
      return {
        ...operation,
        because: `${isOne ? 'it' : 'they'} ${why}`,
        note: 'A replacement needs the name, so the old pod must go first.',
      };
    const claims =
      whenScaled === 'Delete'
        ? ' Its claims go too, because whenScaled is Delete.'
        : ' Its claims stay, and a later pod of that name gets them.';
    return {
      ...operation,
      did: `${operation.did}, the highest ordinal${isOne ? '' : 's'}${whenScaled === 'Retain' ? `, but kept ${isOne ? 'its' : 'their'} storage` : ''}`,
      cells: [countCell('Wanted', wanted, 'pod'), countCell('Have', pods, 'pod'), result(pods - wanted)],
      note: `The pod with the highest ordinal goes first.${whenScaled === undefined ? '' : claims}`,
    };
  });
}

/** The pods of the later rounds. Only the last pass that acts needs them. */
function orderOf({ all, facts, index }: StatefulPass, type: 'create' | 'delete'): string | undefined {
  if (!facts.isOrdered || all.findLastIndex(({ acts }) => acts.some((act) => act.type === type)) !== index)
    return undefined;
  const names = [
    ...new Set(all.flatMap(({ acts }) => acts.flatMap((act) => (act.type === type ? act.pod.name : [])))),
  ].slice(1);
  return names.length > 1 ? `in order: ${listed(names, 3)}` : names[0];
}

function waiting(pass: StatefulPass, act: StatefulAct): Operation | undefined {
  const { facts } = pass;
  const hasWork = facts.pods !== facts.wanted || (!facts.isOnDelete && facts.outdated > facts.partition);
  const atUs =
    hasWork && (act.type === 'hold' || (act.type === 'await' && act.until !== 'stopped'))
      ? pass.stalledUs()
      : undefined;
  if (atUs === undefined) return undefined;
  const operation = {
    rule: 'wait',
    atUs,
    cells: [countCell('Wanted', facts.wanted, 'pod'), countCell('Ready', facts.ready, 'pod')],
    labels: ['wait'],
  };
  if (act.type === 'hold')
    return {
      ...operation,
      did: 'replaced no more pods',
      because: `${countedAre(act.unavailable, 'pod')} not available and maxUnavailable is ${act.limit}`,
    };
  if (act.type !== 'await') return undefined;
  const state = awaitedText(act.until, facts);
  return {
    ...operation,
    did: `${facts.pods < facts.wanted ? 'creates' : facts.pods > facts.wanted ? 'deletes' : 'replaces'} no further pod until ${act.pod.name} ${state}`,
    cells: [...operation.cells, cell('Waits until', [...code(act.pod.name), ` ${state}`])],
    note:
      facts.outdated > 0
        ? adviceSentence(safe('If that pod is broken, correct the template and then delete the pod'))
        : 'With the policy OrderedReady, one pod that is not ready blocks all later ones.',
  };
}

function partitioned({ facts, all, index, tree, span }: StatefulPass): readonly Operation[] {
  const { partition, outdated, pods, wanted, ready } = facts;
  if (
    index < all.length - 1 ||
    outdated === 0 ||
    outdated > partition ||
    pods !== wanted ||
    ready < wanted ||
    tree.outcome(span) !== 'unchanged'
  )
    return [];
  return [
    {
      rule: 'partition',
      did: `left ${counted(outdated, 'pod')} on the old template`,
      because: `the partition is ${partition}`,
      cells: [countCell('New template', pods - outdated, 'pod'), countCell('Old template', outdated, 'pod')],
      note: `Only pods from ordinal ${partition} up are updated. ${adviceSentence(safe('Lower the partition to continue'))}`,
      labels: ['stop at the partition', 'stop'],
    },
  ];
}
