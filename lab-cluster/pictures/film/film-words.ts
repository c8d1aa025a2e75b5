// The words of a film. Each act gets one sentence, which is chosen from its record.
import { counted, listed } from '../../base/text/phrases.ts';
import { isHeld, nodeStateAt, podsAt, type ShownPod, tallyOf } from './film-time.ts';
import type { FilmAct, FilmEvent, FilmRequest, FilmWorkload, NodeState } from './film-types.ts';

export const NODE_WORDS: Readonly<Record<NodeState, string>> = { on: '', cordoned: 'Cordoned', off: 'No power' };
export const NO_NODE = 'No node fits';

export function actSentence(act: FilmAct, noun: string | undefined): string {
  const { event } = act;
  switch (event.type) {
    case 'start':
      return startSentence(act);
    case 'visit':
      return visitSentence(act);
    case 'inspection':
      return `We look at how ${event.workload ?? 'your application'} is set up, and find something that needs to change.`;
    case 'rush':
      return `A crowd arrives all at once${sharing(act)}${outcome(act, 'good')}`;
    case 'traffic':
      return `These are the last ${counted(act.requests.length, 'request')} of your traffic. ${tallyText(act.requests, 'Requests')}.`;
    case 'release':
      return releaseSentence(act, event);
    case 'drain':
      return drainSentence(act, event);
    case 'replace':
      return replaceSentence(act, event.workloads, noun);
    case 'grow':
      return growSentence(act, event.workloads);
    case 'switchOff':
      return powerSentence(act, noun);
    case 'hang':
      return hangSentence(act, event.workloads);
  }
}

function startSentence(act: FilmAct): string {
  const pods = podsAt(act, act.toUs);
  const unready = [...new Set(pods.filter(({ isServing }) => !isServing).map(({ pod }) => pod.workload))];
  if (unready.length > 0)
    return `We apply your files to an empty cluster, but not every pod of ${listed(unready)} becomes ready.`;
  const nodes = new Set(pods.map(({ node }) => node)).size;
  return `We apply your files to an empty cluster, and Kubernetes starts ${counted(pods.length, 'pod')} on ${counted(nodes, 'node')}.`;
}

function visitSentence({ requests }: FilmAct): string {
  const request = requests.find(({ isServed }) => !isServed) ?? requests[0];
  const way = request?.way.map(({ workload }) => workload) ?? [];
  if (request?.isServed !== true)
    return `A customer drops by, but is turned away${request ? ` ${failurePlace(request)}` : ''}.`;
  if (way.length < 2) return `A customer drops by, and ${way[0] ? `a pod of ${way[0]}` : 'your application'} answers.`;
  return `A customer drops by, and the request travels from ${way.join(' to ')} and back.`;
}

function sharing({ requests }: FilmAct): string {
  const pods = new Set(requests.flatMap(({ way }) => way[0]?.pod ?? []));
  return pods.size > 1 ? `, and ${pods.size} pods share the work` : '';
}

function releaseSentence(act: FilmAct, { workloads, tag, isBroken }: Extract<FilmEvent, { type: 'release' }>): string {
  const added = newPods(act, workloads);
  if (isBroken) {
    const wasReady = added.some(
      ({ version, states }) => version === tag && states.some(({ state }) => state === 'ready'),
    );
    const fate = wasReady ? 'its pods count as ready until' : 'its pods never become ready before';
    return `You release the broken version ${tag}, and ${fate} we roll it back${outcome(act, wasReady ? 'bad' : 'good')}`;
  }
  const start = `You release version ${tag} of ${listed(workloads)}`;
  if (added.length === 0) return `${start}, but no new pod starts.`;
  if (outages(act, workloads).length > 0) return `${start}, but for a while no pod is ready${outcome(act, 'bad')}`;
  if (act.requests.some(({ isServed }) => !isServed))
    return `${start}, but some requests go to pods that can’t answer${outcome(act, 'bad')}`;
  return `${start}, and a ready pod is there throughout${outcome(act, 'good')}`;
}

function drainSentence(act: FilmAct, { workloads, held }: Extract<FilmEvent, { type: 'drain' }>): string {
  const start = `A drain evicts the pods of ${listed(workloads)}`;
  const stuck = podsAt(act, act.toUs).filter(({ pod, state }) => pod.name in held && state !== 'stopping');
  if (stuck.length > 0)
    return `A drain tries to evict the pods of ${listed(workloads)}, but a disruption budget never lets it finish.`;
  const empty = outages(act, workloads);
  if (empty.length > 0)
    return `A drain evicts every pod of ${listed(empty)} before a new one is ready${outcome(act, 'bad')}`;
  const reason = Object.keys(held).length > 0 ? ', but a disruption budget makes it wait until new ones are ready' : '';
  return `${start}${reason}${outcome(act, 'good')}`;
}

function powerSentence(act: FilmAct, noun: string | undefined): string {
  const node = act.nodes.find(({ states }) => states.some(({ state }) => state === 'off'))?.name ?? 'a node';
  const names = act.workloads.map(({ name }) => name);
  const empty = outages(act, names);
  const hitsEntrance = act.requests.some(
    ({ isServed, way, missed }) => !isServed && way.length === 0 && missed === undefined,
  );
  const hit = [...empty, ...(hitsEntrance ? ['the entrance'] : [])];
  const effect = hit.length > 0 ? `, which hits ${listed(hit)}` : ' while the other nodes carry on';
  return `We cut the power to ${node} for a minute${effect}${outcome(act, hit.length > 0 ? 'bad' : 'good', noun)}`;
}

function growSentence(act: FilmAct, workloads: readonly string[]): string {
  const added = newPods(act, workloads).map(({ name }) => name);
  const isEarly = act.requests.some(({ isServed, way }) => !isServed && added.includes(way.at(-1)?.pod ?? ''));
  const start = `We add ${aPodOfEach(workloads)}`;
  if (isEarly) return `${start}, but a new pod gets customers before it can answer${outcome(act, 'bad')}`;
  return `${start} while customers keep coming (${tallyText(act.requests)}).`;
}

function replaceSentence(act: FilmAct, workloads: readonly string[], noun: string | undefined): string {
  const start = `We delete ${aPodOfEach(workloads)}`;
  const count = newPods(act, workloads).length;
  if (count === 0) return `${start}, and nothing replaces it${outcome(act, 'bad', noun)}`;
  return `${start}, and Kubernetes starts ${count === 1 ? 'a new one' : 'new ones'}${outcome(act, 'good', noun)}`;
}

function hangSentence({ verdict }: FilmAct, workloads: readonly string[]): string {
  const start = `We make ${aPodOfEach(workloads)} hang`;
  return verdict.type === 'met'
    ? `${start}, and the kubelet restarts whatever stops answering.`
    : `${start} to see whether anything notices.`;
}

/** `one web pod and one api pod`. */
function aPodOfEach(workloads: readonly string[]): string {
  return listed(workloads.map((name) => `one ${name} pod`));
}

function keeping({ kept }: FilmAct, noun = 'data', [ifKept, ifLost]: readonly [string, string]): string {
  if (kept?.found === undefined) return '';
  return kept.found.isLost
    ? `, ${ifLost} the earlier ${noun} is lost`
    : `, ${ifKept} the earlier ${noun} is still there afterwards`;
}

/**
 * Ends a sentence with what the customers noticed. `news` is that of its beginning, which mustn't be named as the cause
 * of its opposite.
 */
function outcome(act: FilmAct, news: 'good' | 'bad', noun?: string): string {
  const { served, turnedAway } = tallyOf(act.requests);
  const isExpected = turnedAway > 0 ? news === 'bad' : news === 'good';
  const link = isExpected ? 'so' : 'yet';
  if (turnedAway > 0)
    return `, ${link} ${counted(turnedAway, 'customer')} ${turnedAway === 1 ? 'is' : 'are'} turned away${keeping(act, noun, ['but', 'and'])}.`;
  return `${served > 2 ? `, ${link} everyone is served` : ''}${keeping(act, noun, ['and', 'but'])}.`;
}

function newPods({ pods, fromUs }: FilmAct, workloads: readonly string[]): FilmAct['pods'] {
  return pods.filter(({ workload, states }) => workloads.includes(workload) && (states[0]?.atUs ?? 0) > fromUs);
}

/** Those of the workloads that have no serving pod at some time. */
function outages(act: FilmAct, workloads: readonly string[]): readonly string[] {
  const times = new Set([...act.pods, ...act.nodes].flatMap(({ states }) => states.map(({ atUs }) => atUs)));
  const serving = [...times].map((atUs) => podsAt(act, atUs).filter(({ isServing }) => isServing));
  return workloads.filter((name) => serving.some((pods) => pods.every(({ pod }) => pod.workload !== name)));
}

/** `all 20 served`, or `8 served, 4 turned away`. */
export function tallyText(requests: readonly FilmRequest[], heading = ''): string {
  const { served, turnedAway } = tallyOf(requests);
  const whole = served > 1 ? `all ${served} served` : `${served} served`;
  return `${heading && `${heading}: `}${turnedAway === 0 ? whole : `${served} served, ${turnedAway} turned away`}`;
}

function failurePlace({ way, missed }: FilmRequest): string {
  if (missed !== undefined) return `on the way to ${missed}`;
  const last = way.at(-1);
  return last === undefined ? 'at the entrance' : `at pod ${last.pod}`;
}

export function requestText(request: FilmRequest): string {
  const { isServed, way, status } = request;
  if (!isServed) return `turned away ${failurePlace(request)} (${status})`;
  return way.length === 0 ? 'served' : `served by ${listed(way.map(({ pod }) => pod))}`;
}

export function servingText(count: number): string {
  if (count === 0) return 'No pod is serving';
  return count === 1 ? '1 pod is serving' : `${count} pods are serving`;
}

/** The second line of a pod's card. */
export function podWords(act: FilmAct, { pod, state, node }: ShownPod, atUs: number): string {
  if (nodeStateAt(act, node, atUs) === 'off') return 'no power';
  if (state !== 'ready') return state;
  if (isHeld(act, pod.name, atUs)) return 'stays for now';
  const hasVersions = act.pods.some(({ workload, version }) => workload === pod.workload && version !== pod.version);
  return hasVersions ? `version ${pod.version}` : 'ready';
}

/** The picture as text, with a line for each node that isn't working normally and for each workload. */
export function stateLines(act: FilmAct, atUs: number): readonly string[] {
  const pods = podsAt(act, atUs);
  const nodeLines = act.nodes.flatMap(({ name }) => {
    const words = NODE_WORDS[nodeStateAt(act, name, atUs)];
    return words === '' ? [] : [`${name}: ${words}.`];
  });
  const lineOf = ({ name }: FilmWorkload): string => {
    const own = pods.filter(({ pod }) => pod.workload === name);
    const each = own.map((shown) => ` ${shown.pod.name} on ${shown.node || 'no node'}: ${podWords(act, shown, atUs)}.`);
    return `${name}: ${servingText(own.filter(({ isServing }) => isServing).length)}.${each.join('')}`;
  };
  return [...nodeLines, ...act.workloads.map(lineOf)];
}
