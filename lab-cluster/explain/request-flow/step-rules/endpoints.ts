// The EndpointSlice controller changes the list of ready pods behind a Service.
import type { Service } from '../../../api/core/service/types.ts';
import type { Endpoint, EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import type { EvidenceCell } from '../../../pictures/flow-types.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { type Act, defineStepRule, latestUs } from '../step-rule.ts';
import {
  currentSelector,
  type EndpointChange,
  endpointChanges,
  formerSelector,
  takesTraffic,
} from '../endpoint-change.ts';
import { messageOf, watchBefore } from '../messages.ts';
import type { SpanTree } from '../span-tree.ts';
import { cell, code, countCell, distinct, nameOf, say } from '../wording.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { slicesSynced } from '../../../components/controllers/endpoints/decisions.ts';

const MAX_SELECTOR = 40;
const MAX_NAMED = 2;

interface EndpointAct extends Act {
  readonly change: EndpointChange;
  readonly pods: readonly string[];
}

interface Listing {
  readonly service: string;
  /** `3 ready pods` */
  readonly ready: string;
  /** The pods that came or left: `pod web` or `2 pods`. */
  readonly pods: string;
  readonly isOne: boolean;
  readonly selector: string;
  readonly former: string | undefined;
  readonly ports: string;
}

function removal(one: string, many: string): (listing: Listing) => string {
  return ({ pods, service, isOne }) => `took ${pods} out of Service ${service}, because ${isOne ? one : many}`;
}

const ACTIVITIES: Readonly<Record<EndpointChange, (listing: Listing) => string>> = {
  joined: ({ ready, selector }) => `listed ${ready} with ${selector}`,
  recovered: ({ pods, service, isOne }) =>
    `added ${pods} to Service ${service}, because ${isOne ? 'it is' : 'they are'} ready now`,
  selector: ({ ready, selector, former }) =>
    `now lists ${ready}, because the selector changed from ${former} to ${selector}`,
  ports: ({ ready, ports }) =>
    ports
      ? `now lists ${ready} with the targetPort ${ports}`
      : 'now lists no port, because no pod has a port with the name of the targetPort',
  empty: ({ service, selector }) => `listed no pods for Service ${service}, because no running pod matches ${selector}`,
  withheld: ({ pods, service, isOne }) =>
    `keeps ${pods} out of Service ${service}, because ${isOne ? 'it is' : 'they are'} not ready`,
  deleted: removal('it was deleted', 'they were deleted'),
  finished: removal('it has ended', 'they have ended'),
  unready: removal('it is not ready', 'they are not ready'),
  relabelled: (listing) => `${removal('it no longer matches', 'they no longer match')(listing)} ${listing.selector}`,
};

export const endpoints = defineStepRule({
  role: 'follower',
  find(span, tree) {
    if (tree.facts(span, slicesSynced) === undefined) return undefined;
    const writes = tree.writes(span);
    return [...endpointChanges(tree, span)].flatMap(([change, all]): EndpointAct[] => {
      const pods = change === 'withheld' ? all.filter((pod) => staysUnready(tree, span, pod)) : all;
      if (change === 'withheld' ? pods.length === 0 : change === 'empty' && getsPods(tree, span)) return [];
      const topic = change === 'joined' || change === 'deleted' ? change : `${change} ${span.object}`;
      return [{ span, topic, writes, change, pods }];
    });
  },
  describe(acts, tree) {
    const { source } = tree;
    const services = distinct(acts.map((act) => act.span.object));
    const own = acts.filter((act) => act.span.object === services[0]) as EndpointAct[];
    const { span, writes, change } = own.at(-1) as EndpointAct;
    const atUs = latestUs(acts);
    const slices = slicesOf(tree, span.object, atUs);
    const ready = slices.flatMap((slice) => slice.endpoints?.filter(takesTraffic) ?? []);
    const ports = distinct(slices.flatMap((slice) => slice.ports?.map(({ port }) => String(port)) ?? []));
    const spec = source.objectAt<Service>(span.object, atUs)?.spec;
    const state = spec?.publishNotReadyAddresses ? '' : 'ready ';
    const pods = distinct(own.flatMap((act) => act.pods));
    const service = nameOf(span.object);
    const selector = currentSelector(tree, span);
    const activity = ACTIVITIES[change]({
      service,
      ready: ready.length === 0 ? `no ${state}pods` : counted(ready.length, `${state}pod`),
      pods: pods.length === 1 ? `pod ${nameOf(pods[0] ?? '')}` : counted(pods.length, 'pod'),
      isOne: pods.length === 1,
      selector: change === 'joined' && selector.length > MAX_SELECTOR ? 'the labels of the selector' : selector,
      former: formerSelector(tree, span),
      ports: listed(ports),
    });
    const isTracking = own.some((act) => act.change !== change);
    const ofOneService = isTracking ? `kept the list of ${state}pods current` : activity;
    const did = services.length > 1 ? severalLists(tree, services, atUs) : ofOneService;
    const report = change === 'joined' || change === 'recovered' ? tree.trigger(span)?.request : undefined;
    const isReport = state !== '' && report?.component.startsWith('kubelet/') === true;
    return {
      span: span.id,
      name: 'Endpoints',
      sentence: say`${subjectOf(actorOf(tree, span))} ${did}.`,
      evidence: {
        cells:
          ready.length > 0 ? addressCells(ready, ports[0]) : [cell('Service', service), countCell('Ready', 0, 'pod')],
      },
      note:
        isTracking && state
          ? `It changed the list ${distinct(own.map((act) => act.span)).length} times, as pods came and went.`
          : `Service ${service} ${serviceRule(spec, change, ready.length)}.`,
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

function slicesOf({ source }: SpanTree, service: string, atUs: number): readonly EndpointSlice[] {
  return source
    .listAt<EndpointSlice>('endpointslices', atUs)
    .filter(
      ({ metadata }) => `services/${metadata.namespace}/${metadata.labels?.['kubernetes.io/service-name']}` === service,
    );
}

/** Only Services with the same number of pods share a clause. */
function severalLists(tree: SpanTree, services: readonly string[], atUs: number): string {
  const counts = services.map(
    (service) => slicesOf(tree, service, atUs).flatMap((slice) => slice.endpoints?.filter(takesTraffic) ?? []).length,
  );
  const hasNamesakes = distinct(services.map((service) => nameOf(service))).length < services.length;
  const shownName = (service: string): string => (hasNamesakes ? service.slice('services/'.length) : nameOf(service));
  const clauses = distinct(counts).map((count) => {
    const names = services.filter((_, index) => counts[index] === count).map(shownName);
    const whose =
      names.length > MAX_NAMED
        ? `${names.length} Services`
        : `${names.length > 1 ? 'Services' : 'Service'} ${listed(names)}`;
    return `${count === 0 ? 'no pods' : `${counted(count, 'pod')}${names.length > 1 ? ' each' : ''}`} for ${whose}`;
  });
  return `now lists ${listed(clauses)}`;
}

function serviceRule(spec: Service['spec'] | undefined, change: EndpointChange, ready: number): string {
  if (spec?.publishNotReadyAddresses) return 'has publishNotReadyAddresses, so it also uses pods that are not ready';
  if (spec?.clusterIP === 'None') return 'is headless: DNS answers with the addresses of its ready pods';
  if (change === 'selector') return 'keeps its address, and no pod restarts';
  if (change === 'joined' || change === 'empty') return 'uses the ready pods that match its selector';
  return ready === 0
    ? 'has no ready pod to send traffic to'
    : `now sends traffic to ${ready === 1 ? 'this pod' : `these ${ready} pods`}`;
}

function addressCells(ready: readonly Endpoint[], port: string | undefined): readonly EvidenceCell[] {
  const cells = ready
    .slice(0, ready.length > 3 ? 2 : 3)
    .map(({ targetRef, addresses, conditions }) =>
      cell(
        nameOf(targetRef?.name ?? 'Endpoint'),
        code(`${addresses[0]}${port ? `:${port}` : ''}`),
        conditions?.serving === false ? undefined : 'passed',
      ),
    );
  return ready.length > 3 ? [...cells, countCell('And', ready.length - 2, 'more pod')] : cells;
}

/** Every pod with a probe is unready at first, and one that cannot start has its own step. */
function staysUnready(tree: SpanTree, span: SpanRow, name: string): boolean {
  const object = `pods/${span.object.split('/')[1]}/${name}`;
  const pod = tree.source.objectAt<Pod>(object, Math.max(span.endUs, tree.undisturbedUntilUs(object)));
  return pod?.status.phase === 'Running' && !isPodReady(pod) && !pod.metadata.deletionTimestamp;
}

/** A Service that is created together with its pods is empty at first, which is not worth a step. */
function getsPods(tree: SpanTree, span: SpanRow): boolean {
  if (tree.workOn(span.object).some((each) => tree.facts(each, slicesSynced)?.endpoints)) return true;
  const selector = tree.facts(span, slicesSynced)?.selector;
  const [, namespace] = span.object.split('/');
  return (
    hasPodWork(tree) &&
    tree.source
      .listAt<Pod>('pods', Math.max(span.endUs, tree.undisturbedUntilUs(span.object)))
      .some(({ metadata }) => metadata.namespace === namespace && matchesLabels(selector, metadata.labels))
  );
}

export function hasPodWork({ spans }: SpanTree): boolean {
  return spans.some(({ object }) => object.startsWith('pods/'));
}
