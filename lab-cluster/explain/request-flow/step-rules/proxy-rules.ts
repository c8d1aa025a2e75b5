// kube-proxy writes the packet rules of a Service on each node.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { changedChainTable } from '../../view-model/chain-rows.ts';
import { actorOf } from '../actors.ts';
import { defineStepRule, lastOf } from '../step-rule.ts';
import { messageOf } from '../messages.ts';
import { podAt, ruleTable, RULE_NAMES } from '../rule-table.ts';
import type { SpanTree } from '../span-tree.ts';
import { distinct, nameOf, say, strong } from '../wording.ts';
import { hasPodWork } from './endpoints.ts';
import { decisionCells } from './observed.ts';
import { rulesWritten, type ServiceChange } from '../../../components/node/kube-proxy/decisions.ts';

const firstAdditions = new WeakMap<SpanTree, number>();

export const proxyRules = defineStepRule({
  role: 'follower',
  find(span, tree) {
    if (span.kind !== 'sync' || !span.component.startsWith('kube-proxy/')) return undefined;
    const sync = tree.facts(span, rulesWritten);
    if (sync === undefined) return [];
    const change = changeOf(sync.changes);
    // A pod that is still starting, or already stopping, changes no route.
    if (change === 'idle' && hasPodWork(tree)) return [];
    // A step that shows new rules also takes in later removals. Otherwise it would end with a pod that is gone.
    const isMinor = change === 'removed' || (change === 'fewer' && span.startUs <= firstAdditionUs(tree));
    return [{ span, topic: `${sync.mode} ${isMinor ? change : ''}`, writes: [], isMinor }];
  },
  describe(acts, tree) {
    const { source } = tree;
    const { span } = lastOf(acts);
    const nodes = distinct(acts.map((act) => act.span.host)).sort();
    const place =
      nodes.length > 1 && nodes.length === source.listAt('nodes', span.endUs).length
        ? 'every node'
        : nodes.length > 2
          ? `${nodes.length} nodes`
          : listed(nodes);
    const { changes: changed = [], mode = 'iptables' } = tree.facts(span, rulesWritten) ?? {};
    const isRemoved = changeOf(changed) === 'removed';
    const own = changed.filter(({ service }) => tree.workOn(`services/${service}`).length > 0);
    const detail = own.find(({ service }) => !service.startsWith('kube-system/')) ?? own[0] ?? changed[0];
    const table = detail && changedChainTable(detail.service, undefined, detail.after, detail.scheduler);
    const isSeveral =
      (isRemoved && changed.length > 1) ||
      distinct(acts.flatMap((act) => (act.span.object.includes('/') ? [act.span.object] : []))).length > 1;
    const service = detail && !isSeveral ? `Service ${nameOf(detail.service)}` : 'several Services';
    const count = table?.rows.length ?? 0;
    const pods = source.listAt<Pod>('pods', span.endUs);
    const areTerminating =
      count > 0 && table?.rows.every(({ endpoint }) => podAt(pods, endpoint)?.metadata.deletionTimestamp);
    const entry = detail && !isSeveral ? entryWords(tree, detail.service) : {};
    const notes = [
      entry.note,
      areTerminating ? 'With no ready pod left, Terminating pods still get traffic.' : '',
      count > 3 ? `These are the first 3 of ${count} rules.` : '',
    ];
    const newest = [...new Map(acts.map((act) => [act.span.host, act.span])).values()].slice(0, 3);
    const isGone = detail !== undefined && !source.objectAt(`services/${detail.service}`, span.endUs);
    const isNew =
      detail?.before === undefined ||
      tree.spans.some(({ code, object }) => code === 201 && object === `services/${detail.service}`);
    const isEmpty = detail?.next?.addresses.length === 0 && !isGone;
    const labels =
      count > 0
        ? [`${counted(count, 'endpoint')}: rewrite the rules`, counted(count, 'endpoint')]
        : [isRemoved || isGone ? 'Service is gone: remove the rules' : 'no endpoints: reject connections', 'rules'];
    // One sync covers all events since the last one. Its cause is the oldest, and the rules follow the newest.
    const event = tree.spans.findLast(
      ({ kind, component, startUs }) => kind === 'watch' && component === span.component && startUs <= span.startUs,
    );
    return {
      span: span.id,
      actors: [actorOf(tree, span), ...newest.filter((each) => each !== span).map((each) => actorOf(tree, each))],
      sentence: say`${strong('kube-proxy')} ${isRemoved ? 'removed' : isNew ? 'wrote' : 'updated'} the ${RULE_NAMES[mode]} of ${service} on ${place}.${isEmpty && !isSeveral ? ' With no ready pod, they reject connections.' : ''}${entry.ports ?? ''}`,
      evidence: table && count > 0 ? ruleTable(table, pods) : { cells: decisionCells(tree, span, '') },
      note: notes.filter(Boolean).join(' '),
      messages: event
        ? [messageOf(tree, event, ...labels)]
        : [messageOf(tree, span, `${isRemoved ? 'remove' : 'write'} rules`, 'rules')],
    };
  },
});

function firstAdditionUs(tree: SpanTree): number {
  const adds = ({ effect, service }: ServiceChange): boolean =>
    effect === 'other' && !service.startsWith('kube-system/');
  const timeUs =
    firstAdditions.get(tree) ??
    tree.spans.find((span) => span.kind === 'sync' && tree.facts(span, rulesWritten)?.changes.some(adds))?.startUs ??
    Infinity;
  firstAdditions.set(tree, timeUs);
  return timeUs;
}

/** How clients reach a Service that the user has just written. */
function entryWords(tree: SpanTree, service: string): { readonly ports?: string; readonly note?: string } {
  const writes = tree.userWrites();
  const write = writes.find(({ object, verb }) => object === `services/${service}` && verb !== 'delete');
  const { before, after } = write ? tree.versions<Service>(write) : {};
  if (!after?.spec.clusterIP) return {};
  const { clusterIP, type, sessionAffinity, externalTrafficPolicy, internalTrafficPolicy } = after.spec;
  const [old = [], next = []] = [before, after].map((each) =>
    each?.spec.ports?.flatMap(({ nodePort }) => (nodePort ? [`${nodePort}`] : [])),
  );
  const opened = type === 'NodePort' ? next.filter((port) => !old.includes(port)) : [];
  const closed = old.filter((port) => !next.includes(port));
  const ports = (numbers: readonly string[]): string =>
    `${numbers.length > 1 ? 'ports' : 'port'} ${listed(numbers, 3)}`;
  const notes = [
    writes.length === 1 &&
      `The Service ${before?.spec.clusterIP === clusterIP ? 'keeps its' : 'has the stable'} cluster IP ${clusterIP}.`,
    sessionAffinity === 'ClientIP' && 'With sessionAffinity, a client stays with its first pod.',
    [externalTrafficPolicy, internalTrafficPolicy].includes('Local') &&
      `A node sends ${externalTrafficPolicy === 'Local' ? 'external' : 'internal'} traffic only to its own pods.`,
  ];
  return {
    ports:
      opened.length > 0
        ? ` The Service now has the node ${ports(opened)}.`
        : closed.length > 0
          ? ` The Service no longer has the node ${ports(closed)}.`
          : '',
    note: notes.filter(Boolean).join(' '),
  };
}

function changeOf(changes: readonly ServiceChange[]): ServiceChange['effect'] {
  const [effect = 'other', ...others] = distinct(changes.map((change) => change.effect));
  return others.length === 0 ? effect : 'other';
}
