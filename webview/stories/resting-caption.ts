// The card of a cluster without problems: things to try, the parts that a lesson has taught, or what a control plane
// can survive.
import { ACTION_NAMES } from '../../lab-cluster/base/text/object-actions.ts';
import { PARTS } from '../../lab-cluster/pictures/part-table.ts';
import type { Caption, Cell, Offer } from '../store/caption.ts';
import { leaderOf } from '../store/etcd.ts';
import { firstOffer } from '../store/first-step.ts';
import { begun, count, nameOf, plural } from '../store/format.ts';
import { actingRow, apiServer, instancesOf } from '../store/instances.ts';
import { isOwn, isSystem } from '../store/loops.ts';
import { hasNews } from '../store/outcome.ts';
import { podsOn } from '../store/picture.ts';
import { shownTab } from '../store/tabs.ts';
import type { ViewData } from '../store/view-data.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';

const manager = 'kube-controller-manager';

export function restingCaption(view: ViewData, caption: Caption): Caption {
  if (caption.tone === 'bad') return withReplay(view, caption);
  const isCluster = shownTab(view) === 'cluster';
  const special = isCluster ? (taughtCaption(view, caption) ?? redundantCaption(view, caption)) : undefined;
  if (special !== undefined) return special;
  const replay = replayOffer(view);
  const requests = entranceOffers(view, caption);
  // The Architecture picture and the lessons are about the way of a change. Otherwise the goal is an application that
  // answers.
  const [offer, ...others] = (
    isCluster || view.lesson !== undefined ? [replay, ...requests, nodeOffer(view)] : [...requests, replay]
  ).filter((each) => each !== undefined);
  return {
    ...caption,
    offer,
    links: [
      ...new Set([
        ...others,
        ...(caption.offer && caption.offer !== offer ? [caption.offer] : []),
        ...(caption.links ?? []),
      ]),
    ],
    evidence: { cells: stateCells(view) },
    note: isCluster ? 'Select any part to see what it does.' : undefined,
  };
}

/** For the card of a problem, which may be much older than the user's action. */
export function withReplay({ flow }: ViewData, caption: Caption): Caption {
  if (flow === undefined || flow.steps.length < 2) return caption;
  return {
    ...caption,
    links: [...(caption.links ?? []), { label: replayLabel(flow), tooltip: flow.title, do: 'replay', root: flow.root }],
  };
}

function stateCells({ picture }: ViewData): readonly Cell[] {
  const share = (ready: number, all: number) => [all === 0 ? 'none' : `${count(ready)} of ${count(all)} ready`];
  const pods = [...picture.pods.values()].filter((pod) => !isSystem(pod) && pod.health !== 'ended');
  const readyNodes = picture.nodes.filter(({ ready }) => ready === 'True');
  return [
    { title: 'Nodes', value: share(readyNodes.length, picture.nodes.length) },
    { title: 'Your pods', value: share(pods.filter(({ ready }) => ready).length, pods.length) },
  ];
}

function replayLabel({ kind, title }: Flow): string {
  return `Replay your ${kind === 'packet' ? 'request' : title.startsWith('apply ') ? 'apply' : 'action'}`;
}

function taughtCaption({ lesson, showsAllParts, flow }: ViewData, caption: Caption): Caption | undefined {
  if (lesson?.taught === undefined || showsAllParts) return undefined;
  const parts = lesson.taught.filter((part) => part !== 'you').slice(-4);
  const cells = parts.map((part): Cell => {
    const { names, jobs } = PARTS[part];
    return { title: names[0], value: [`${begun(jobs[part === 'api' ? 1 : 0] ?? '', [])}.`] };
  });
  return {
    ...caption,
    ...(caption.tone === 'ok' &&
      parts[0] === 'kubectl' &&
      parts.at(-1) === 'pod' && { text: '**From your command to a pod**' }),
    evidence: { cells },
    note: 'The faint parts are at work too. Later lessons explain them.',
    ...(flow?.steps.length && { offer: { label: 'Replay', tooltip: flow.title, do: 'replay', root: flow.root } }),
    links: [{ label: 'Show all parts', do: 'showAllParts' }],
  };
}

/** Only while every instance works, because otherwise the next failure may be one too many. */
function redundantCaption(view: ViewData, caption: Caption): Caption | undefined {
  const { components, etcdStatus } = view.picture;
  const servers = instancesOf(components, apiServer);
  const leader = actingRow(components, manager);
  const hasStandby = (name: string) => instancesOf(components, name).some(({ standing }) => standing === 'standby');
  const isWhole =
    servers.length > 1 &&
    servers.every(({ standing }) => standing === 'ready') &&
    etcdStatus.available > etcdStatus.quorum &&
    leaderOf(view.picture) !== undefined;
  if (
    !isWhole ||
    leader?.standing !== 'leader' ||
    ![manager, 'kube-scheduler'].every(hasStandby) ||
    caption.tone !== 'ok' ||
    hasNews(view)
  )
    return undefined;
  const cells: readonly Cell[] = [
    { title: plural(servers.length, 'API server'), value: ['All share one address'] },
    { title: plural(etcdStatus.voters, 'member'), value: [`etcd needs ${etcdStatus.quorum} for a write`] },
    { title: '1 leader per job', value: [servers.length === 2 ? 'The other stands by' : 'The others stand by'] },
  ];
  return {
    ...caption,
    text: `**The control plane can lose any one of its ${servers.length} nodes.**`,
    evidence: { cells },
    note: `The controllers’ leader runs on ${leader.host}.`,
    links: view.lesson === undefined ? [{ label: `Switch off ${leader.host}`, ...switchOff(leader.host) }] : [],
  };
}

/** A new cluster has nothing to replay, and offers the user's files or the sample. */
function replayOffer(view: ViewData): Offer | undefined {
  const { flow, lesson, picture } = view;
  if (flow !== undefined && flow.steps.length > 1)
    return {
      label: replayLabel(flow),
      tooltip: `Follow the ${flow.steps.length} steps of ${flow.title}`,
      do: 'replay',
      root: flow.root,
    };
  const isNew = lesson === undefined && !picture.loops.some(isOwn);
  // The empty Application picture has this button itself.
  return isNew && shownTab(view) === 'cluster' ? firstOffer(view.firstStep) : undefined;
}

/** The offers for the main address. A request to a Service behind an Ingress would pass the Ingress by. */
function entranceOffers(view: ViewData, caption: Caption): readonly (Offer | undefined)[] {
  const { entrance, trafficTo } = view.picture;
  const request = caption.offer ?? requestOffer(view);
  if (!entrance || view.lesson !== undefined) return [request];
  const { object } = entrance;
  const isService = object.startsWith('services/');
  const tooltip = `Through ${isService ? 'Service' : routeKindOf(object)} ${nameOf(object)}`;
  const page: Offer = {
    label: ACTION_NAMES.openApp,
    tooltip,
    icon: 'external',
    do: 'runCommand',
    command: 'openApp',
    object,
    entrance,
  };
  if (isService) return [request, page];
  if (trafficTo?.includes(object))
    return [{ label: ACTION_NAMES.stopTraffic, tooltip, do: 'runCommand', command: 'stopTraffic', object }, page];
  return [page, { label: ACTION_NAMES.sendTraffic, tooltip, do: 'runCommand', command: 'sendTraffic', object }];
}

function routeKindOf(object: string): string {
  return object.startsWith('ingresses/') ? 'Ingress' : 'HTTPRoute';
}

/** To the Service with the main address. Otherwise one that clients reach from outside, which shows most of the way. */
export function requestOffer(view: ViewData): Offer | undefined {
  const { services, entrance } = view.picture;
  const own = services.filter(
    (row) => !isSystem(row) && row.name !== 'kubernetes' && row.readyEndpoints > 0 && row.clusterIp !== 'None',
  );
  const main = own.find(({ namespace, name }) => entrance?.object === `services/${namespace}/${name}`);
  const service = main ?? own.find(({ externalIp }) => externalIp !== '') ?? own[0];
  if (service === undefined || view.goal.at === 'past') return undefined;
  const order = { service: `${service.namespace}/${service.name}`, browser: 'page' } as const;
  const operation = { do: shownTab(view) === 'cluster' ? 'playRequest' : 'sendRequest', order } as const;
  return { label: ACTION_NAMES.sendPacket, tooltip: `To Service ${service.name}`, ...operation };
}

/** A lesson has its own plan for the cluster. Only pods that a controller replaces recover. */
function nodeOffer({ picture, lesson }: ViewData): Offer | undefined {
  const workers = picture.nodes.filter(
    ({ name }) => picture.machines?.find((machine) => machine.name === name)?.role !== 'control-plane',
  );
  const busy = workers.filter(({ name }) =>
    podsOn(picture, name).some((pod) => !isSystem(pod) && pod.workload.startsWith('deployments/')),
  );
  const node = busy[1] ?? busy[0];
  if (lesson !== undefined || node === undefined || workers.length < 2) return undefined;
  return { label: 'Switch off a node', ...switchOff(node.name) };
}

function switchOff(target: string) {
  return { do: 'applyFault', wish: { fault: 'switch-off', target, parameters: {} } } as const;
}
