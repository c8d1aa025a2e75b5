// The steps of one request: its client, the gates of the API server, webhooks, and etcd.
import { counted, listed, upperFirst } from '../../../base/text/phrases.ts';
import type { Message } from '../../../clients/drawing/flow-types.ts';
import { isCommand } from '../file-episode.ts';
import type { SpanRow } from '../picture-types.ts';
import { parseObject } from '../titles.ts';
import { actorName, actorOf, subjectOf } from './actors.ts';
import type { StepDraft } from './card.ts';
import { gatesOf, policyNote, refusalText, statusText } from './gates.ts';
import { messageOf, requestVerb } from './messages.ts';
import { endOf, isRead, type SpanTree, type Write } from './span-tree.ts';
import { storedValue } from './stored-value.ts';
import { webhookStep } from './webhook-step.ts';
import { brief, cell, code, distinct, kindOf, say, strong, titleOf, titleOfAll } from './wording.ts';

const METHODS: Readonly<Record<string, string>> = { create: 'POST', update: 'PUT', list: 'GET', watch: 'GET', deletecollection: 'DELETE' };
const RUNS_PODS = /^(?:pods|deployments|replicasets|replicationcontrollers|statefulsets|daemonsets|jobs|cronjobs)\/[^/]+\/[^/]+$/;

interface Batch {
  /** The name of a file, or a command. */
  readonly file?: string | undefined;
  /** The number of objects in the file for which the client sent no write. */
  readonly unsent?: number;
  readonly others?: readonly SpanRow[];
}

/** Of several requests, a flow follows the first that stored a workload. helm's record of a release is the last choice. */
export function mainRequest(tree: SpanTree, requests: readonly SpanRow[]): SpanRow | undefined {
  const stored = requests.filter((request) => tree.writes(request).length > 0);
  return stored.find(({ object }) => RUNS_PODS.test(object)) ?? stored.find(({ object }) => !object.includes('/sh.helm.')) ?? requests[0];
}

export function requestSteps(tree: SpanTree, request: SpanRow, batch: Batch = {}): readonly StepDraft[] {
  const sent = clientStep(tree, request, batch);
  const serve = tree.children(request, 'serve').at(-1);
  if (serve === undefined || serve.endUs < 0) {
    if (request.code < 400) return [sent];
    const sentence = say`${subjectOf(sent.actors[0])} got no answer from the API server.`;
    const note = brief(request.saw.replace(/^the server refused \(\d+\): /, ''), 140);
    return [{ ...sent, sentence, note, atUs: endOf(request), messages: [messageOf(tree, request)], isFailed: true }];
  }
  const calls = webhookStep(tree, serve);
  if (serve.code >= 400) return [sent, ...calls, refusalStep(tree, request, serve)];
  const write = tree.writes(request).at(-1);
  return [sent, gateStep(tree, request, serve), ...calls, ...(write ? [etcdStep(tree, write)] : [])];
}

export function refusalStep(tree: SpanTree, request: SpanRow, serve: SpanRow): StepDraft {
  const step = gateStep(tree, request, serve);
  const isAtGate = step.gates?.some(({ result }) => result === 'refused') === true;
  const cells = [cell('Sent by', actorName(actorOf(tree, request))), cell('Answer', statusText(serve), 'failed')];
  return {
    ...step,
    atUs: endOf(serve),
    sentence: say`The ${strong('API server')} ${serve.code >= 500 ? 'could not finish' : 'refused'} the request: ${statusText(serve)}.`,
    ...(!isAtGate && { evidence: { cells } }),
    note: refusalText(serve),
    messages: step.messages.map((message) => ({ ...message, timeUs: endOf(serve) })),
    isFailed: true,
  };
}

function clientStep(tree: SpanTree, request: SpanRow, { file, others = [], unsent = 0 }: Batch): StepDraft {
  const { catalog } = tree.source;
  const actor = actorOf(tree, request);
  const { plural, namespace, name, subresource } = parseObject(request.object, catalog);
  const verb = requestVerb(tree, request);
  const isOwn = actor.part === 'kubectl';
  const path = [namespace, plural.split('.')[0], request.verb === 'create' && subresource === '' && plural !== '' ? '' : name, subresource]
    .filter(Boolean)
    .join('/');
  const { revision: _revision, isFailed: _isFailed, ...message } = messageOf(tree, request);
  const title = titleOf(request.object, catalog);
  const rest = others.filter((other) => requestVerb(tree, other) !== 'evict' && other.object !== request.object);
  const objects = distinct(rest.map(({ object }) => object));
  const [write] = plural === 'nodes' ? tree.writes(request) : [];
  const { before, after } = write ? tree.versions(write) : {};
  const wish = after && storedValue(before, after) === 'unschedulable: true' ? `cordon ${name}` : `${verb} ${title}`;
  const isSent = isOwn && (verb === 'create' || tree.get(request.cause)?.verb === 'apply');
  return {
    span: request.id,
    spans: [request.id, ...rest.filter((other) => other.code < 400).map(({ id }) => id)],
    atUs: request.startUs,
    actors: isOwn ? [actor, { part: 'you' }] : [actor],
    name: actorName(actor),
    sentence: say`${subjectOf(actor)} ${isSent ? `sent your ${kindOf(request.object, catalog)} to the API server` : `asked the API server to ${wish}`}.`,
    evidence: {
      cells: [
        file === undefined ? cell('Object', title) : cell(isCommand(file) ? 'Command' : 'File', brief(file, 40)),
        cell('Request', code(`${METHODS[request.verb] ?? request.verb.toUpperCase()} …/${path}`)),
        ...(unsent > 0 ? [cell('Not sent', `${counted(unsent, 'object')}, unchanged or rejected`, 'skipped')] : []),
      ],
    },
    note: objects.length === 0 ? undefined : otherRequests(objects.length, titleOfAll(objects, catalog)),
    messages: [wish.startsWith('cordon') ? { ...message, labels: [wish, 'cordon'] } : message],
    objects: [[plural, namespace, name].filter(Boolean).join('/')],
  };
}

function otherRequests(count: number, title: string): string {
  return count === 1
    ? `${upperFirst(title)} goes in a separate request.`
    : `${counted(count, 'more object')} go the same way, each in its own request.`;
}

function gateStep(tree: SpanTree, request: SpanRow, serve: SpanRow): StepDraft {
  const { gates, cells } = gatesOf(tree, serve);
  const [write] = tree.writes(request);
  const kind = kindOf(request.object, tree.source.catalog);
  const what = request.component === 'kubectl' && write?.verb === 'create' ? `your ${kind}` : 'the request';
  const passed = gates.every(({ result }) => result === 'passed') ? `let ${what} through four gates` : 'checked the request and allowed it';
  const [did, note] = write ? [passed, 'Any gate can refuse the request. Nothing is stored yet.'] : withoutWrite(serve, kind, passed);
  const reached = gates.filter(({ result }) => result !== 'not reached').map(({ name }) => name);
  const answer = serve.code >= 400 ? statusText(serve) : serve.code === 101 ? 'connected' : isRead(serve) ? 'OK' : 'nothing stored';
  return {
    span: serve.id,
    spans: [serve.id],
    atUs: serve.startUs,
    actors: [actorOf(tree, serve)],
    name: 'API server',
    sentence: say`The ${strong('API server')} ${did}.`,
    evidence: { cells },
    note: (write && policyNote(tree, serve)) ?? note,
    gates,
    messages: [messageOf(tree, serve, reached.join(', ') || 'check', 'check'), ...(write ? [] : [replyOf(tree, request, serve, answer)])],
    objects: write ? [write.object] : [],
  };
}

function withoutWrite(serve: SpanRow, kind: string, passed: string): readonly [did: string, note: string] {
  if (serve.code === 101) return ['allowed it and connected to the kubelet', 'The session runs through the API server. Nothing is stored.'];
  if (kind.endsWith('AccessReview'))
    return ['answered a question about permissions', 'The gates only allowed the question. The answer itself can be yes or no.'];
  if (serve.decided.includes('dry run')) return [passed, 'This was a dry run, so nothing is stored.'];
  if (serve.wrote.startsWith('Nothing'))
    return [`found that the ${kind} is unchanged`, 'Nothing is stored, so no controller has work to do.'];
  return [passed, 'This request stores nothing in etcd.'];
}

function etcdStep(tree: SpanTree, write: Write): StepDraft {
  const { request, serve, commit, object, verb } = write;
  const { revision } = commit;
  const { before, after } = tree.versions(write);
  const kind = kindOf(object, tree.source.catalog);
  const isRemoved = commit.verb === 'delete';
  const copies = tree.children(commit, 'replicate');
  const did = {
    create: `stored the ${kind}.${RUNS_PODS.test(object) ? ' Nothing runs yet.' : ''}`,
    update: `stored the changed ${kind}.`,
    delete: isRemoved ? `removed the ${kind}.` : `stored the ${kind}, now marked for deletion.`,
  }[verb];
  const word = isRemoved ? 'remove' : 'store';
  const value = isRemoved ? 'removed' : after ? code(storedValue(verb === 'create' ? undefined : before, after)) : 'compacted since';
  const next =
    verb === 'delete' && kind === 'CustomResourceDefinition'
      ? 'The API server then deletes all objects of that kind, and finally the definition.'
      : `${actorName(actorOf(tree, request))} now gets its answer, and watchers are notified.`;
  const followers = listed(distinct(copies.map(({ component }) => component)).sort());
  return {
    span: commit.id,
    spans: [commit.id, ...copies.map(({ id }) => id)],
    atUs: commit.endUs,
    actors: [actorOf(tree, commit), ...copies.map((copy) => actorOf(tree, copy))],
    name: 'etcd',
    sentence: say`${strong('etcd')} ${did}`,
    evidence: {
      cells: [
        cell('Key', code(commit.object)),
        cell('Value', value),
        cell('Revision', say`${revision - 1} \u2192 ${strong(String(revision))}`),
      ],
    },
    note: copies.length > 0 ? `The leader copied it to ${followers}. A majority must confirm.` : next,
    stored: { revision, titles: [titleOf(object, tree.source.catalog), kind] },
    messages: [
      { ...messageOf(tree, commit, `${word} the ${kind}`, word), revision },
      ...copies.map((copy) => messageOf(tree, copy)),
      replyOf(tree, request, serve, `${verb}d`),
    ],
    objects: [object],
  };
}

function replyOf(tree: SpanTree, request: SpanRow, serve: SpanRow, label: string): Message {
  return { ...messageOf(tree, serve, label, String(serve.code)), kind: 'reply', timeUs: serve.endUs, to: actorOf(tree, request) };
}
