// Shows the causes that the judge finds in machines, processes and etcd. They state what is down, which a drill shows
// too.
import type { NodeRow, ProblemRow } from '../../../lab-cluster/index.ts';
import { availableText, etcdText, hasLostQuorum } from '../../store/etcd.ts';
import { sentence, someOrNo } from '../../store/format.ts';
import { apiLoadBalancer, isComponentDown, isStaticInstance } from '../../store/instances.ts';
import type { Picture } from '../../store/picture.ts';
import { type Place, type PlaceKind, placeOf } from '../../store/places.ts';
import { blankNotice, type Notice } from './notice.ts';
import {
  brokenProcesses,
  etcdCause,
  memberCause,
  type NodeCause,
  nodeCause,
} from '../../../lab-cluster/explain/judge/machinery.ts';
import { problemText } from '../../store/verdicts.ts';
import { OUTAGE_EFFECTS } from '../../../lab-cluster/pictures/outage-effects.ts';

export function machineryNotices(picture: Picture): readonly Notice[] {
  return [...nodeNotices(picture), ...memberNotices(picture), ...processNotices(picture)];
}

/** A single member that is down is a problem of its process. */
export function etcdNotices(picture: Picture): readonly Notice[] {
  const { etcd, etcdStatus } = picture;
  const problem = { object: 'etcd', text: etcdText(picture), manifest: '', process: '' };
  if (!hasLostQuorum(picture)) {
    const saw = `The ${etcdStatus.alarms.length === 1 ? 'alarm' : 'alarms'} ${etcdStatus.alarms.join(' and ')}`;
    const decided = 'Reject writes until the alarm is disarmed';
    return etcdCause(picture) !== 'alarm' ? [] : [{ ...problem, saw, decided, wrote: 'Reads still work' }];
  }
  const saw = etcd
    .flatMap(({ name, role, absence }) => (role === 'down' || absence ? [`${name} is ${absence ?? role}`] : []))
    .join(', ');
  const facts = {
    saw: saw || availableText(picture),
    decided: 'Commit writes only with a majority',
    wrote: 'Pods keep running',
  };
  return etcd.length > 1 ? [{ ...problem, ...facts }] : [];
}

function memberNotices(picture: Picture): readonly Notice[] {
  const { etcd, components } = picture;
  const isLost = hasLostQuorum(picture);
  const effect = isLost ? 'etcd has no quorum' : `etcd keeps its quorum: ${availableText(picture)}`;
  return etcd
    .filter((member) => {
      const cause = memberCause(member);
      // An election concerns all of etcd.
      return cause !== undefined && cause !== 'no-leader' && (etcd.length > 1 || cause !== 'down');
    })
    .map(({ name, host, absence }) => ({
      ...blankNotice,
      object: name,
      text: `**${memberTitle(name, host)}** is ${absence ?? 'down'}. ${effect}.`,
      saw: absence === undefined ? 'Its process is not running' : 'It does not answer',
      decided: isLost ? 'Wait for a majority' : 'Commit writes without it',
      wrote: 'It gets the missing entries when it returns',
      process: components.some((row) => row.name === name && !row.up) ? name : '',
    }));
}

/** On a node, a member's number says nothing to the user: the member on node-3 is etcd-13. */
function memberTitle(name: string, host: string): string {
  return host === '' || host === name ? name : `etcd on ${host}`;
}

const nodeDecisions: Readonly<Record<NodeRow['ready'], string>> = {
  True: 'Wait for its next heartbeat',
  Unknown: 'Delete its pods after 5 minutes, so that others replace them',
  False: '',
};

const nodeTexts: Readonly<Record<NodeCause, (node: NodeRow, problem: ProblemRow | undefined) => string>> = {
  'machine-off': ({ name, ready }) =>
    `You switched off **${name}**, ${ready === 'True' ? 'but it still counts as Ready' : 'so it does not answer'}.`,
  'kubelet-stopped': ({ name }, problem) =>
    problem ? problemText(problem) : `You stopped the kubelet of **${name}**, so the node does not answer.`,
  'no-network': ({ name }) => `**${name}** is not ready, because it has no network plugin.`,
  silent: ({ name }, problem) => (problem ? problemText(problem) : `**${name}** does not answer.`),
  'not-ready': ({ name }, problem) => (problem ? problemText(problem) : `**${name}** is not ready.`),
};

function nodeNotices({ nodes, podsByNode, components, problems = [] }: Picture): readonly Notice[] {
  return nodes.flatMap((node) => {
    const cause = nodeCause(node, components);
    if (cause === undefined) return [];
    const object = `nodes/${node.name}`;
    const problem = problems.find((row) => row.object === object);
    const text = `${nodeTexts[cause](node, problem)} It has ${someOrNo(podsByNode.get(node.name)?.length ?? 0, 'pod')}.`;
    return [{ ...blankNotice, object, text, saw: node.state, decided: nodeDecisions[node.ready] }];
  });
}

function processNotices(picture: Picture): readonly Notice[] {
  const { components, etcd } = picture;
  return brokenProcesses(picture, ({ name, host }) => placeOf(name).node === host).flatMap(({ row, cause }) => {
    // A member of etcd has a notice of its own, and an API server is not ready because of another problem.
    if (cause === 'not-ready' || (cause !== 'fails' && etcd.length > 1 && etcd.some(({ name }) => name === row.name)))
      return [];
    const place = placeOf(row.name);
    const texts = {
      fails: `**${place.title}** ${sentence(row.problem ?? '')}`,
      'machine-off': `You switched off **${row.host}**. That also stopped ${place.title}.`,
      down: instanceText(row, components) ?? processText(place),
    };
    const process = cause === 'fails' || isStaticInstance(components, row.name) ? '' : row.name;
    return [
      { ...blankNotice, component: row.name, text: texts[cause], saw: row.up ? '' : 'Its process has exited', process },
    ];
  });
}

/** An instance may also end by itself, when it loses its Lease. Undefined for other processes. */
function instanceText({ name }: Picture['components'][number], components: Picture['components']): string | undefined {
  const { title, key, kind } = placeOf(name);
  if (name === apiLoadBalancer) {
    return `**${title}** is down: clients cannot reach an API server.`;
  }
  if (!isStaticInstance(components, name)) {
    return undefined;
  }
  return `**${title}** is down${isComponentDown(components, key) ? `: ${consequences[kind]}` : '. Another control-plane node does its work'}.`;
}

/** What stops working while a process is down. */
const consequences: Readonly<Partial<Record<PlaceKind, string>>> = {
  ...OUTAGE_EFFECTS,
  apiserver: OUTAGE_EFFECTS.api,
  manager: OUTAGE_EFFECTS.controllers,
};

/** Processes of the simulation end only when a user stops them, or their whole machine. */
function processText({ title, kind }: Place): string {
  const consequence = consequences[kind];
  const article = consequence === undefined || ['etcd', 'runtime', 'proxy'].includes(kind) ? '' : 'the ';
  return `You stopped ${article}**${title}**${consequence === undefined ? '' : `: ${consequence}`}.`;
}
