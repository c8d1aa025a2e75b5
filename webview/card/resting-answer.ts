// The card of a cluster without problems: things to try, the parts that a lesson has taught, or what a control plane can survive.
import { PARTS } from '../../lab-cluster/pictures/part-table.ts';
import type { Answer, Cell } from '../store/answer.ts';
import { leaderOf } from '../store/etcd.ts';
import { begun, nameOf, plural } from '../store/format.ts';
import { actingRow, apiServer, instancesOf } from '../store/instances.ts';
import { isOwn, isSystem } from '../store/loops.ts';
import { hasNews } from '../store/outcome.ts';
import { podsOn } from '../store/picture.ts';
import { shownTab } from '../store/tabs.ts';
import type { ViewData } from '../store/view-data.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import { plainText } from '../store/steps.ts';
import { withShortNames } from '../../lab-cluster/pictures/short-names.ts';

const manager = 'kube-controller-manager';

export function restingAnswer(view: ViewData, answer: Answer): Answer {
  if (answer.tone === 'bad') return withReplay(view, answer);
  const isCluster = shownTab(view) === 'cluster';
  const special = isCluster ? (taughtAnswer(view, answer) ?? redundantAnswer(view, answer)) : undefined;
  if (special !== undefined) return special;
  const requests = entranceCells(view) ?? (answer.offer === undefined ? requestCells(view) : []);
  const cells = [...replayCells(view), ...requests, ...(isCluster ? nodeCells(view) : [])];
  return {
    ...answer,
    evidence: { cells },
    note: isCluster ? 'Select any part. Look inside a pod, node or controller.' : undefined,
  };
}

/** For a card whose cells tell of a problem, which may be much older than the user's action. `troubled` is its object. */
export function withReplay(view: ViewData, answer: Answer, troubled = ''): Answer {
  const { flow } = view;
  if (flow === undefined || flow.steps.length < 2) return answer;
  const links = [...(answer.links ?? []), { label: replayLabel(flow), tooltip: flow.title, replay: flow.root }];
  const note = answer.note === undefined && answer.problem ? resultNote(view, flow, troubled) : undefined;
  if (note === undefined) return { ...answer, links };
  // The cells of a fault are its countdowns, which need the room more.
  return { ...answer, links, note, ...(!view.picture.faults?.length && { isNoteNews: true }) };
}

/** An action that has failed is among the problems itself, so only the card of another object tells of it. */
function resultNote(view: ViewData, { root, title, headline, steps }: Flow, troubled: string): string | undefined {
  if (headline === undefined || root !== view.episode?.root || !hasNews(view)) return undefined;
  const judged = steps.at(-1)?.objects ?? [];
  const isElsewhere = troubled !== '' && judged.length > 0 && !judged.includes(troubled);
  if (headline.isFailed && !isElsewhere) return undefined;
  return `Your “${withShortNames(title)}”: ${plainText(headline.sentence)} ${headline.caveat ?? ''}`.trim();
}

function replayLabel({ kind, title }: Flow): string {
  return `Replay your ${kind === 'packet' ? 'request' : title.startsWith('apply ') ? 'apply' : 'action'}`;
}

function taughtAnswer({ lesson, showsAllParts, flow }: ViewData, answer: Answer): Answer | undefined {
  if (lesson?.taught === undefined || showsAllParts) return undefined;
  const parts = lesson.taught.filter((part) => part !== 'you').slice(-4);
  const cells = parts.map((part): Cell => {
    const { names, jobs } = PARTS[part];
    return { badge: part, title: names[0], value: [`${begun(jobs[part === 'api' ? 1 : 0] ?? '', [])}.`] };
  });
  return {
    ...answer,
    ...(answer.tone === 'ok' && parts[0] === 'kubectl' && parts.at(-1) === 'pod' && { text: '**From your command to a pod**' }),
    evidence: { cells },
    note: 'The faint parts are at work too. Later lessons explain them.',
    links: [
      ...(flow?.steps.length ? [{ label: 'Replay', replay: flow.root }] : []),
      { label: 'Show all', switches: { showsAllParts: true } },
    ],
  };
}

/** Only while every instance works, because otherwise the next failure may be one too many. */
function redundantAnswer(view: ViewData, answer: Answer): Answer | undefined {
  const { components, etcdStatus } = view.picture;
  const servers = instancesOf(components, apiServer);
  const leader = actingRow(components, manager);
  const hasStandby = (name: string) => instancesOf(components, name).some(({ standing }) => standing === 'standby');
  const isWhole =
    servers.length > 1 &&
    servers.every(({ standing }) => standing === 'ready') &&
    etcdStatus.available > etcdStatus.quorum &&
    leaderOf(view.picture) !== undefined;
  if (!isWhole || leader?.standing !== 'leader' || ![manager, 'kube-scheduler'].every(hasStandby) || answer.tone !== 'ok' || hasNews(view))
    return undefined;
  const cells: readonly Cell[] = [
    { badge: 'api', title: plural(servers.length, 'API server'), value: ['All share one address'] },
    { badge: 'etcd', title: plural(etcdStatus.voters, 'member'), value: [`etcd needs ${etcdStatus.quorum} for a write`] },
    { badge: 'controllers', title: '1 leader per job', value: [servers.length === 2 ? 'The other stands by' : 'The others stand by'] },
  ];
  return {
    ...answer,
    text: `**The control plane can lose any one of its ${servers.length} nodes.**`,
    evidence: { cells },
    note: `The controllers’ leader runs on ${leader.host}.`,
    links: view.lesson === undefined ? [{ label: `Switch off ${leader.host}`, ...switchOff(leader.host) }] : [],
  };
}

function replayCells(view: ViewData): readonly Cell[] {
  const { flow, lesson, picture } = view;
  const last = flow?.steps.at(-1);
  if (flow === undefined || last === undefined || last.number === 1) {
    const isNew = lesson === undefined && !picture.loops.some(isOwn) && shownTab(view) === 'cluster';
    return isNew
      ? [
          {
            title: 'Open the sample',
            value: ['Apply it and follow the request'],
            button: { icon: 'file', operation: { run: 'openSample' } },
          },
        ]
      : [];
  }
  const value = [`Follow its ${last.number} steps`];
  return [{ title: replayLabel(flow), value, button: { icon: 'run', operation: { replay: flow.root } } }];
}

/** A request to the Service would pass the Ingress by. */
function entranceCells(view: ViewData): readonly Cell[] | undefined {
  const { entrance: object, trafficTo } = view.picture;
  if (!object || view.lesson !== undefined) return undefined;
  const [title, command] = trafficTo?.includes(object)
    ? (['Stop traffic', 'stopTraffic'] as const)
    : (['Send traffic', 'sendTraffic'] as const);
  const traffic: Cell = { title, value: [`Through Ingress ${nameOf(object)}`], button: { icon: 'globe', operation: { command, object } } };
  const page: Cell = {
    title: 'Open my app',
    value: ['See its page'],
    button: { icon: 'external', operation: { command: 'openApp', object } },
  };
  // The architecture needs the third cell for its nodes.
  return shownTab(view) === 'cluster' ? [traffic] : [page, traffic];
}

/** A Service that clients reach from outside shows most of the way. */
export function requestCells(view: ViewData): readonly Cell[] {
  const own = view.picture.services.filter(
    (row) => !isSystem(row) && row.name !== 'kubernetes' && row.readyEndpoints > 0 && row.clusterIp !== 'None',
  );
  const service = own.find(({ externalIp }) => externalIp !== '') ?? own[0];
  if (service === undefined || view.goal.at === 'past') return [];
  const order = { service: `${service.namespace}/${service.name}`, browser: 'page' } as const;
  const operation = shownTab(view) === 'cluster' ? { tour: order } : { packet: order };
  return [{ title: 'Send a request', value: [`To Service ${service.name}`], button: { icon: 'globe', operation } }];
}

/** A lesson has its own plan for the cluster. Only pods that a controller replaces recover. */
function nodeCells({ picture, lesson }: ViewData): readonly Cell[] {
  const workers = picture.nodes.filter(({ name }) => picture.machines?.find((machine) => machine.name === name)?.role !== 'control-plane');
  const busy = workers.filter(({ name }) => podsOn(picture, name).some((pod) => !isSystem(pod) && pod.workload.startsWith('deployments/')));
  const node = busy[1] ?? busy[0];
  if (lesson !== undefined || node === undefined || workers.length < 2) return [];
  return [{ title: 'Switch off a node', value: ['See the cluster react'], button: { icon: 'power', operation: switchOff(node.name) } }];
}

function switchOff(target: string) {
  return { fault: { fault: 'switch-off', target, parameters: {} } };
}
