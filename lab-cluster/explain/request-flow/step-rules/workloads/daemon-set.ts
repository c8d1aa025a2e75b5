// The DaemonSet controller keeps one pod on each node that suits its template.
import { selectorText } from '../../../../api/shared/selectors/selector.ts';
import { counted } from '../../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../../pictures/flow-types.ts';
import {
  type DaemonAct,
  type DaemonFacts,
  daemonSetSynced,
  type Obstacle,
  removalText,
} from '../../../../components/controllers/daemonset/daemonset-decisions.ts';
import { cell } from '../../wording.ts';
import { atATime, countedAre, ownerOperation, podOperation, podWrites } from './pod-operations.ts';
import { changeSince, editWithoutRollout, onDelete } from './template-change.ts';
import { type Operation, defineWorkloadRule, type Pass, sibling } from './workload-rule.ts';

type DaemonPass = Pass<DaemonFacts>;

export const daemonSet = defineWorkloadRule({
  decision: daemonSetSynced,
  operations: (pass) => [
    ...editWithoutRollout(pass),
    ...onDelete(pass),
    ...exclusions(pass),
    ...pass.facts.acts.flatMap((act) => operationOfAct(pass, act) ?? []),
  ],
});

function operationOfAct(pass: DaemonPass, act: DaemonAct): Operation | undefined {
  const { facts } = pass;
  switch (act.type) {
    case 'adopt':
    case 'release':
      return ownerOperation(pass, act);
    case 'create':
      return creation(pass, act);
    case 'delete':
      return deletion(pass, act);
    case 'hold': {
      const atUs = pass.stalledUs();
      const because = `${countedAre(act.unavailable, 'pod')} not available and maxUnavailable is ${facts.maxUnavailable}`;
      return atUs === undefined
        ? undefined
        : { rule: 'hold', atUs, did: 'replaced no more pods', because, cells: [nodesCell(facts)], labels: ['wait'] };
    }
    case 'revision':
    case 'status':
      return undefined;
  }
}

function creation(
  pass: DaemonPass,
  { nodes, node, isSurge }: Extract<DaemonAct, { readonly type: 'create' }>,
): Operation {
  const { facts } = pass;
  const operation = podOperation('create', podWrites(pass, 'create'));
  const cells = [nodesCell(facts), ...operation.cells];
  if (isSurge)
    return {
      ...operation,
      cells,
      because: `the template changed and maxSurge is ${facts.maxSurge}`,
      note: 'The old pod runs until its replacement is available.',
      pace: atATime(facts.maxSurge),
    };
  const labels = labelsText(facts);
  return {
    ...operation,
    cells,
    because: `${nodes === 1 ? node : counted(nodes, 'node')} ${labels && `${nodes === 1 ? 'matches' : 'match'} ${labels} and `}had none`,
    note: 'A DaemonSet has no replicas field. It runs one pod on each suitable node.',
  };
}

function deletion(
  pass: DaemonPass,
  { reasons, node, hash, obstacle, pods }: Extract<DaemonAct, { readonly type: 'delete' }>,
): Operation {
  const { facts, span } = pass;
  const operation = { ...podOperation('delete', podWrites(pass, 'delete')), rule: reasons.join() };
  if (operation.rule === 'outdated')
    return {
      ...operation,
      because: changeSince(pass, sibling(pass, 'controllerrevisions', `${span.object.split('/')[2]}-${hash}`)),
      cells: [nodesCell(facts), cell('maxUnavailable', String(facts.maxUnavailable)), ...operation.cells],
      note: 'On each node, the old pod stops before the new one starts.',
      pace: `${atATime(facts.maxUnavailable)} (maxUnavailable ${facts.maxUnavailable})`,
    };
  const cells = [nodesCell(facts), ...operation.cells];
  if (operation.rule !== 'unfit' || obstacle === undefined)
    return { ...operation, cells, because: removalText(reasons) };
  const reason = `${node} ${obstacleText(obstacle, facts)}`;
  return { ...operation, cells, because: pods.count === 1 ? reason : `their nodes no longer suit: ${reason}` };
}

/** The nodes that get no pod of a new DaemonSet, and a pod that stays on a node that the user has tainted. */
function exclusions({ tree, span, facts, edit }: DaemonPass): readonly Operation[] {
  const { firstExcluded, nodes, suitable } = facts;
  const [first] = firstExcluded;
  if (first === undefined) return [];
  const operation = { cells: [nodesCell(facts)], atUs: span.startUs };
  if (edit?.verb === 'create') {
    const reason = obstacleText(first.obstacle, facts);
    return [
      {
        ...operation,
        rule: 'skip',
        did:
          nodes - suitable === 1
            ? `skipped ${first.node}`
            : `skipped ${suitable === 0 ? 'all ' : ''}${nodes - suitable} nodes, such as ${first.node}`,
        because: `it ${reason}`,
        note:
          typeof first.obstacle === 'string'
            ? 'A node gets its pod as soon as it matches.'
            : 'To run there too, the template needs a toleration.',
        labels: [`skip ${counted(nodes - suitable, 'node')}`, 'skip'],
      },
    ];
  }
  const tainted = firstExcluded.find(
    ({ node, keepsPod }) => keepsPod && tree.userWrites().some(({ object }) => object === `nodes/${node}`),
  );
  return tainted === undefined
    ? []
    : [
        {
          ...operation,
          rule: 'keep',
          did: `kept its pod on ${tainted.node}`,
          because: 'a NoSchedule taint only stops new pods',
          labels: ['keep the pod', 'keep'],
        },
      ];
}

function obstacleText(obstacle: Obstacle, facts: DaemonFacts): string {
  if (typeof obstacle !== 'string') return `has the taint ${obstacle.key}:${obstacle.effect}`;
  return `does not match the ${obstacle}${obstacle === 'nodeSelector' ? ` ${labelsText(facts)}` : ''}`;
}

/** Every node has the label of its operating system, so that one decides only if it excludes a node. */
function labelsText({ nodeSelector = {}, firstExcluded }: DaemonFacts): string {
  const isRelevant =
    Object.keys(nodeSelector).some((key) => key !== 'kubernetes.io/os') ||
    firstExcluded.some(({ obstacle }) => obstacle === 'nodeSelector');
  return isRelevant ? selectorText({ matchLabels: nodeSelector }) : '';
}

function nodesCell({ suitable, nodes }: DaemonFacts): EvidenceCell {
  return { title: 'Suitable nodes', count: suitable, value: [`of ${nodes}`] };
}
