// The EndpointSlice controller changes the list of ready pods behind a Service.
import type { Service } from '../../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../../api/discovery/endpoint-slice/types.ts';
import { counted } from '../../../../base/text/phrases.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { defineCard, lastOf, resultUs } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import type { SpanTree } from '../span-tree.ts';
import { cell, code, countCell, distinct, nameOf, say } from '../wording.ts';

export const endpoints = defineCard({
  role: 'follower',
  find(span, tree) {
    if (span.kind !== 'reconcile' || span.component !== 'endpointslice-controller') return undefined;
    const writes = tree.writes(span);
    const versions = writes.map((write) => tree.versions<EndpointSlice>(write));
    const addresses = (side: 'before' | 'after'): readonly string[] =>
      versions.flatMap((each) => readyIn(each[side]).map(({ addresses }) => addresses[0] ?? ''));
    const [before, after] = [addresses('before'), addresses('after')];
    if (before.length !== after.length || before.join() !== after.join())
      return [{ span, topic: after.length < before.length ? 'fewer' : 'more', writes }];
    return writes[0]?.verb === 'create' && !hasPodWork(tree) ? [{ span, topic: 'more', writes }] : [];
  },
  describe(acts, tree) {
    const { source } = tree;
    const services = distinct(acts.map((act) => act.span.object));
    const own = acts.filter((act) => act.span.object === services[0]);
    const { span, writes, topic } = own.at(-1) ?? acts[0];
    const atUs = resultUs(lastOf(acts));
    const slices = source
      .listAt<EndpointSlice>('endpointslices', atUs)
      .filter(({ metadata }) => `services/${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}` === span.object);
    const ready = slices.flatMap(readyIn);
    const port = slices.find(({ ports }) => ports?.length)?.ports?.[0]?.port;
    const shown = ready.slice(0, ready.length > 3 ? 2 : 3);
    const cells = shown.map(({ targetRef, addresses, conditions }) =>
      cell(
        nameOf(targetRef?.name ?? 'Endpoint'),
        code(`${addresses[0]}${port ? `:${port}` : ''}`),
        conditions?.serving === false ? undefined : 'passed',
      ),
    );
    if (ready.length > 3) cells.push(countCell('And', ready.length - 2, 'more pod'));
    const spec = source.objectAt<Service>(span.object, atUs)?.spec;
    const listsAll = spec?.publishNotReadyAddresses === true;
    const state = listsAll ? '' : 'ready ';
    const pods = ready.length === 0 ? `no ${state}pods` : counted(ready.length, `${state}pod`);
    const isTracking = own.some((act) => act.topic !== topic);
    const listedNow = topic === 'more' ? `listed ${pods}` : `now lists ${ready.length > 0 ? 'only ' : ''}${pods}`;
    const did =
      services.length > 1
        ? `updated the pod lists of ${services.length} Services`
        : isTracking
          ? `kept the list of ${state}pods current`
          : listedNow;
    const selector = Object.entries(spec?.selector ?? {}).map((pair) => pair.join('='));
    const report = topic === 'more' ? tree.trigger(span)?.request : undefined;
    const isReport = !listsAll && report?.component.startsWith('kubelet/') === true;
    return {
      span: span.id,
      name: 'Endpoints',
      sentence: say`${subjectOf(actorOf(tree, span))} ${did}.`,
      evidence: { cells: cells.length > 0 ? cells : [cell('Service', nameOf(span.object)), countCell('Ready', 0, 'pod')] },
      note: listsAll
        ? `Service ${nameOf(span.object)} has publishNotReadyAddresses, so it also uses pods that are not ready.`
        : isTracking
          ? `It changed the list ${own.length} times, as pods came and went.`
          : `Service ${nameOf(span.object)} uses the ready pods ${selector.length === 1 ? `with the label ${selector[0]}` : 'that match its selector'}.`,
      messages: [
        ...(report && isReport ? [messageOf(tree, report, 'pod is ready', 'ready')] : []),
        ...watchBefore(tree, span, ...(isReport ? ['ready pod', 'watch'] : [])),
        messageOf(
          tree,
          writes[0]?.request ?? span,
          `list ${counted(ready.length, `${state}endpoint`)}`,
          `list ${counted(ready.length, 'endpoint')}`,
          'update',
        ),
      ],
    };
  },
});

function readyIn(slice: EndpointSlice | undefined): NonNullable<EndpointSlice['endpoints']> {
  return slice?.endpoints?.filter(({ conditions }) => conditions?.ready !== false) ?? [];
}

/** A Service that is created together with its pods is empty at first, which is not worth a step. */
export function hasPodWork({ spans }: SpanTree): boolean {
  return spans.some(({ object }) => object.startsWith('pods/'));
}
