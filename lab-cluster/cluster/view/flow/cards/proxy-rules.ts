// kube-proxy writes the packet rules of a Service on each node.
import type { Pod } from '../../../../api/core/pod/types.ts';
import { counted, listed } from '../../../../base/text/phrases.ts';
import type { SyncDetail } from '../../../../components/node/kube-proxy/sync-texts.ts';
import { changedChainTable } from '../../chain-rows.ts';
import { actorOf } from '../actors.ts';
import { defineCard, lastOf } from '../card.ts';
import { messageOf } from '../messages.ts';
import { podAt, ruleTable } from '../rule-table.ts';
import { distinct, nameOf, say, strong } from '../wording.ts';
import { hasPodWork } from './endpoints.ts';
import { observedCells } from './observed.ts';

export const proxyRules = defineCard({
  role: 'follower',
  find(span, tree) {
    if (span.kind !== 'sync' || !span.component.startsWith('kube-proxy/')) return undefined;
    if (span.did === '') return [];
    const several = span.did.startsWith('changed') ? servicesOf(tree.source.detail(span.id)) : [];
    const areGone = several.length > 0 && several.every(({ service }) => !tree.source.objectAt(`services/${service}`, span.endUs));
    const change = span.did.startsWith('removed') || areGone ? 'removed' : hasFewer(span.saw) ? 'fewer' : '';
    // A pod that is still starting, or already stopping, changes no route.
    const isIdle =
      change === '' && (span.did.startsWith('rejects') ? !span.saw.includes('before') : span.saw.includes('its spec or the condition'));
    return isIdle && hasPodWork(tree) ? [] : [{ span, topic: change, writes: [], isMinor: change !== '' }];
  },
  describe(acts, tree) {
    const { source } = tree;
    const { span, topic } = lastOf(acts);
    const nodes = distinct(acts.map((act) => act.span.host)).sort();
    const place =
      nodes.length > 1 && nodes.length === source.listAt('nodes', span.endUs).length
        ? 'every node'
        : nodes.length > 2
          ? `${nodes.length} nodes`
          : listed(nodes);
    const changed = servicesOf(source.detail(span.id));
    const own = changed.filter(({ service }) => tree.workOn(`services/${service}`).length > 0);
    const detail = own.find(({ service }) => !service.startsWith('kube-system/')) ?? own[0] ?? changed[0];
    const table = detail && changedChainTable(detail.service, undefined, detail.after);
    const isSeveral =
      (topic === 'removed' && changed.length > 1) ||
      distinct(acts.flatMap((act) => (act.span.object.includes('/') ? [act.span.object] : []))).length > 1;
    const service = detail && !isSeveral ? `Service ${nameOf(detail.service)}` : 'several Services';
    const count = table?.rows.length ?? 0;
    const pods = source.listAt<Pod>('pods', span.endUs);
    const areTerminating = count > 0 && table?.rows.every(({ endpoint }) => podAt(pods, endpoint)?.metadata.deletionTimestamp);
    const notes = [
      areTerminating ? 'With no ready pod left, Terminating pods still get traffic.' : '',
      count > 3 ? `These are the first 3 of ${count} rules.` : '',
    ];
    const newest = [...new Map(acts.map((act) => [act.span.host, act.span])).values()].slice(0, 3);
    const isGone = detail !== undefined && !source.objectAt(`services/${detail.service}`, span.endUs);
    const isNew =
      detail?.before === undefined || tree.spans.some(({ code, object }) => code === 201 && object === `services/${detail.service}`);
    const labels =
      count > 0
        ? [`${counted(count, 'endpoint')}: rewrite the rules`, counted(count, 'endpoint')]
        : [topic === 'removed' || isGone ? 'Service is gone: remove the rules' : 'no endpoints: reject connections', 'rules'];
    // One sync covers all events since the last one. Its cause is the oldest, and the rules follow the newest.
    const event = tree.spans.findLast(
      ({ kind, component, startUs }) => kind === 'watch' && component === span.component && startUs <= span.startUs,
    );
    return {
      span: span.id,
      actors: [actorOf(tree, span), ...newest.filter((each) => each !== span).map((each) => actorOf(tree, each))],
      sentence: say`${strong('kube-proxy')} ${topic === 'removed' ? 'removed' : isNew ? 'wrote' : 'updated'} the rules of ${service} on ${place}.`,
      evidence:
        table && count > 0
          ? ruleTable(table, pods)
          : { cells: observedCells({ ...span, saw: span.saw.replace(/ \(.*|, and .*/, '') }, '') },
      note: notes.filter(Boolean).join(' '),
      messages: event
        ? [messageOf(tree, event, ...labels)]
        : [messageOf(tree, span, `${topic === 'removed' ? 'remove' : 'write'} rules`, 'rules')],
    };
  },
});

/** A span names a few lost endpoints, and only counts many. */
function hasFewer(saw: string): boolean {
  const [, now = 0, before = 0] = /has (?:no|(\d+)) ready endpoints?, (\d+) before/.exec(saw) ?? [];
  return Number(now) < Number(before) || /\(lost [^(]*$/.test(saw);
}

function servicesOf(detail: unknown): readonly SyncDetail[] {
  return detail === undefined ? [] : ([detail].flat() as SyncDetail[]);
}
