// The steps of one request: its client, the gates of the API server, webhooks, and etcd.
import { counted, listed, upperFirst } from '../../base/text/phrases.ts';
import type { Message, Phrase } from '../../pictures/flow-types.ts';
import type { UserAction } from '../view-model/user-action.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { collectionTitle, targetOf } from '../view-model/titles.ts';
import { actorName, actorOf, subjectOf } from './actors.ts';
import type { StepDraft } from './step-rule.ts';
import { clientWork } from './client-work.ts';
import { accessCells, denialClause } from './subjects/access-words.ts';
import { denialOf, gatesOf, statusText, detailOf, furtherSentences, gateFacts, refusalOf } from './gates.ts';
import { messageOf, requestVerb } from './messages.ts';
import { endOf, isRead, type SpanTree, type Write } from './span-tree.ts';
import { storedValue } from './stored-value.ts';
import { webhookStep } from './webhook-step.ts';
import { brief, cell, code, distinct, kindOf, say, strong, titleOf, titleOfAll } from './wording.ts';
import { answerReceived, requestFailed } from '../../components/client/request-decisions.ts';
import {
  kubeletRefused,
  objectWritten,
  requestRefused,
  sessionOpened,
  usageRead,
} from '../../components/apiserver/decisions.ts';
import { actWords } from '../../components/apiserver/admission/decisions.ts';
import { accessText, userText } from '../../components/apiserver/authz/permission.ts';
import { sealOf } from '../../components/etcd/seals.ts';
import { readStep } from './read-step.ts';
import type { KubeNode } from '../../api/core/node/types.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';

const METHODS: Readonly<Record<string, string>> = {
  create: 'POST',
  update: 'PUT',
  list: 'GET',
  watch: 'GET',
  deletecollection: 'DELETE',
};
const RUNS_PODS =
  /^(?:pods|deployments|replicasets|replicationcontrollers|statefulsets|daemonsets|jobs|cronjobs)\/[^/]+\/[^/]+$/;

interface Batch {
  readonly action?: UserAction | undefined;
  /** The number of objects in the file for which the client sent no write. */
  readonly unsent?: number;
  readonly others?: readonly SpanRow[];
}

/**
 * Of several requests, a flow follows the first that stored a workload. helm's record of a release is the last choice.
 */
export function mainRequest(tree: SpanTree, requests: readonly SpanRow[]): SpanRow | undefined {
  const stored = requests.filter((request) => tree.writes(request).length > 0);
  return (
    stored.find(({ object }) => RUNS_PODS.test(object)) ??
    stored.find(({ object }) => !object.includes('/sh.helm.')) ??
    requests[0]
  );
}

export function requestSteps(tree: SpanTree, request: SpanRow, batch: Batch = {}): readonly StepDraft[] {
  const sent = clientStep(tree, request, batch);
  const serve = tree.children(request, 'serve').at(-1);
  if (serve === undefined || serve.endUs < 0) {
    if (request.code < 400) return [sent];
    const sentence = say`${subjectOf(sent.actors[0])} got no answer from the API server.`;
    const note = brief((tree.facts(request, answerReceived) ?? tree.facts(request, requestFailed))?.message ?? '', 140);
    const { isRoutine: _isRoutine, ...step } = sent;
    return [{ ...step, sentence, note, atUs: endOf(request), messages: [messageOf(tree, request)], isFailed: true }];
  }
  const calls = webhookStep(tree, serve);
  if (serve.code >= 400) return [sent, ...calls, refusalStep(tree, request, serve)];
  const write = tree.writes(request).at(-1);
  const gate = gateStep(tree, request, serve);
  if (write) return [sent, gate, ...calls, etcdStep(tree, write)];
  const answer = readStep(tree, serve);
  const reply = replyOf(tree, request, serve, serve.code === 101 ? 'connected' : answer ? 'OK' : 'nothing stored');
  const withReply = (step: StepDraft): StepDraft => ({ ...step, messages: [...step.messages, reply] });
  return answer ? [sent, gate, ...calls, withReply(answer)] : [sent, withReply(gate), ...calls];
}

export function refusalStep(tree: SpanTree, request: SpanRow, serve: SpanRow): StepDraft {
  const { isRoutine: _isRoutine, change: _change, ...step } = gateStep(tree, request, serve);
  const { fact, note } = refusalOf(tree, serve);
  const denial = denialOf(tree, serve);
  const isAtGate = step.gates?.some(({ result }) => result === 'refused') === true;
  const cells = [cell('Sent by', actorName(actorOf(tree, request))), cell('Answer', statusText(serve), 'failed')];
  return {
    ...step,
    atUs: endOf(serve),
    sentence: say`The ${strong('API server')} ${serve.code >= 500 || serve.code === 404 || tree.facts(serve, kubeletRefused) ? 'could not finish' : 'refused'} the request: ${statusText(serve)}.${furtherSentences([fact])}`,
    ...(request.component === 'kubectl' && {
      change: { about: 'request', type: 'refused', weight: 'refusal', sentence: refusalLine(tree, serve) },
    }),
    ...(!isAtGate && { evidence: { cells } }),
    ...(denial && {
      sentence: say`The ${strong('API server')} refused with 403: ${denialClause(denial)}.`,
      evidence: { cells: accessCells(denial.subject) },
      subject: denial.subject,
    }),
    note,
    messages: [...step.messages, replyOf(tree, request, serve, statusText(serve))].map((message) => ({
      ...message,
      timeUs: endOf(serve),
    })),
    isFailed: true,
  };
}

/** The name of an invalid field does not say what is wrong with it, but the server's message does. */
function refusalLine(tree: SpanTree, serve: SpanRow): Phrase {
  const { fact, note } = refusalOf(tree, serve);
  const violation = note && detailOf(tree, serve).objection?.type === 'podSecurity' ? ` The pod ${note}.` : '';
  const detail = serve.code === 422 && note && !tree.facts(serve, requestRefused)?.mismatch ? ` ${note}` : '';
  return say`${strong(serve.code >= 500 || serve.code === 404 ? 'Failed' : 'Refused')} (${statusText(serve)}).${furtherSentences([fact])}${violation}${detail}`;
}

function clientStep(tree: SpanTree, request: SpanRow, { action, others = [], unsent = 0 }: Batch): StepDraft {
  const { catalog } = tree.source;
  const actor = actorOf(tree, request);
  const serve = tree.children(request, 'serve').at(-1);
  const { plural, namespace, name, subresource } = targetOf(request.object, catalog);
  const isList = name === '' && plural !== '' && isRead(request);
  const verb = requestVerb(tree, isList ? (serve ?? request) : request);
  const isOwn = actor.part === 'kubectl';
  const path = [
    namespace,
    plural.split('.')[0],
    request.verb === 'create' && subresource === '' && plural !== '' ? '' : name,
    subresource,
  ]
    .filter(Boolean)
    .join('/');
  const { revision: _revision, isFailed: _isFailed, ...message } = messageOf(tree, request);
  const part = serve && tree.facts(serve, usageRead) ? 'the metrics of ' : '';
  const title = part + (isList ? collectionTitle(request.object, catalog) : titleOf(request.object, catalog));
  const rest = others.filter((other) => requestVerb(tree, other) !== 'evict' && other.object !== request.object);
  const objects = distinct(rest.map(({ object }) => object));
  const [write] = plural === 'nodes' ? tree.writes(request) : [];
  const { before, after } = write ? tree.versions<KubeNode>(write) : {};
  const [was, is] = [before, after].map((node) => node?.spec.unschedulable === true);
  const cordon = before && after && was !== is ? (is ? 'cordon' : 'uncordon') : undefined;
  const { access } = (serve && detailOf(tree, serve).question) ?? {};
  const wish = cordon ? `${cordon} ${name}` : `${verb} ${title}`;
  const asked = access ? `whether ${userText(access.user.name)} may ${accessText(access)}` : `to ${wish}`;
  const work = isOwn ? clientWork(tree, action?.name) : undefined;
  const notes = [work?.note, objects.length > 0 && otherRequests(objects.length, titleOfAll(objects, catalog))];
  const isSent = isOwn && !access && (verb === 'create' || tree.get(request.cause)?.verb === 'apply');
  return {
    span: request.id,
    spans: [request.id, ...rest.filter((other) => other.code < 400).map(({ id }) => id)],
    atUs: request.startUs,
    actors: isOwn ? [actor, { part: 'you' }] : [actor],
    name: actorName(actor),
    sentence: say`${subjectOf(actor)} ${isSent ? `sent your ${kindOf(request.object, catalog)} to the API server` : `asked the API server ${asked}`}.${furtherSentences([work?.fact])}`,
    evidence: {
      cells: [
        action?.file === undefined ? cell('Object', title) : cell('File', brief(action.file.name, 40)),
        cell('Request', code(`${METHODS[request.verb] ?? request.verb.toUpperCase()} …/${path}`)),
        ...(unsent > 0 ? [cell('Not sent', `${counted(unsent, 'object')}, unchanged or rejected`, 'skipped')] : []),
      ],
    },
    note: notes.filter(Boolean).join(' '),
    messages: [cordon || isList ? { ...message, labels: [wish, cordon ?? verb] } : message],
    objects: name === '' ? [] : [[plural, namespace, name].filter(Boolean).join('/')],
    ...(work && {
      change: {
        about: 'objects',
        type: 'rule',
        weight: action?.command?.startsWith('helm ') ? 'cause' : 'detail',
        sentence: say`${upperFirst(work.fact)}.`,
      },
    }),
    ...(!access && !work && { isRoutine: true }),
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
  const passed = gates.every(({ result }) => result === 'passed')
    ? `let ${what} through four gates`
    : 'checked the request and allowed it';
  const { did, note } = write
    ? { did: undefined, note: 'Any gate can refuse the request. Nothing is stored yet.' }
    : withoutWrite(tree, serve, kind);
  const facts = gateFacts(tree, serve);
  const [act] = detailOf(tree, serve).acts ?? [];
  const reached = gates.filter(({ result }) => result !== 'not reached').map(({ name }) => name);
  return {
    span: serve.id,
    spans: [serve.id],
    atUs: serve.startUs,
    actors: [actorOf(tree, serve)],
    name: 'API server',
    sentence: say`The ${strong('API server')} ${did ?? passed}.${furtherSentences(facts)}`,
    evidence: { cells },
    note: (act && actWords(act).note) ?? note,
    ...(write &&
      act && {
        change: {
          about: 'objects',
          type: 'edited',
          weight: 'detail',
          sentence: say`${upperFirst(actWords(act).fact)}.`,
        },
      }),
    ...(did === undefined && facts.length === 0 && { isRoutine: true }),
    ...(tree.outcome(serve) === 'failed' && { isFailed: true }),
    gates,
    messages: [messageOf(tree, serve, reached.join(', ') || 'check', 'check')],
    objects: write ? [write.object] : [],
  };
}

function withoutWrite(tree: SpanTree, serve: SpanRow, kind: string): { readonly did?: string; readonly note: string } {
  const session = tree.facts(serve, sessionOpened);
  if (session?.error !== undefined)
    return { did: 'allowed it, but the kubelet opened no session', note: brief(session.error, 140) };
  if (session) {
    const note = serve.object.endsWith('/portforward')
      ? 'The tunnel runs through the API server and the kubelet to one pod. It uses no rule of kube-proxy.'
      : 'The session runs through the API server. Nothing is stored.';
    return { did: 'allowed it and connected to the kubelet', note };
  }
  if (detailOf(tree, serve).question)
    return { note: 'The gates only allowed the question. The answer itself can be yes or no.' };
  const result = tree.facts(serve, objectWritten);
  if (result === 'dryRun')
    return {
      did: 'accepted the request, but stored nothing, because it is a dry run',
      note: 'A dry run passes the same gates as a real request.',
    };
  if (result === 'unchanged')
    return { did: `found that the ${kind} is unchanged`, note: 'Nothing is stored, so no controller has work to do.' };
  if (result === 'marked') {
    const holder = holderOf(tree.source.objectAt(serve.object, serve.startUs));
    return {
      did: `found that the ${kind} is already marked for deletion${holder ? `, and ${holder}` : ''}`,
      note: 'Deleting it again changes nothing.',
    };
  }
  return { note: isRead(serve) ? 'A read needs only the first two gates.' : 'This request stores nothing in etcd.' };
}

/** A Namespace also has finalizers in its spec. */
function finalizersOf(object: KubeObject | undefined): readonly string[] {
  const inSpec =
    object?.kind === 'Namespace'
      ? (object as { readonly spec?: { readonly finalizers?: readonly string[] } }).spec?.finalizers
      : [];
  return [...(object?.metadata.finalizers ?? []), ...(inSpec ?? [])];
}

/** The clause that names what keeps a deleted object in etcd. */
function holderOf(object: KubeObject | undefined): string | undefined {
  const names = finalizersOf(object);
  if (names.length === 0 || object?.metadata.deletionTimestamp === undefined) return undefined;
  return names.length === 1 ? `the finalizer ${listed(names)} holds it` : `the finalizers ${listed(names)} hold it`;
}

/** The clause that says why a write removed its object, or did not. */
function deletionFact(tree: SpanTree, write: Write): string | undefined {
  const { before, after } = tree.versions<Pod>(write);
  if (write.commit.verb !== 'delete') return holderOf(after);
  if (tree.facts(write.serve, objectWritten) === 'released') {
    const names = finalizersOf(before);
    return `it was marked for deletion, and only ${names.length === 0 ? 'a finalizer' : `the finalizer${names.length > 1 ? 's' : ''} ${listed(names)}`} still held it`;
  }
  const isForced = before?.kind === 'Pod' && before.status.phase === 'Running';
  return isForced ? 'with a grace period of 0, nothing waits for the kubelet to stop it' : undefined;
}

function secrecyFact(stored: KubeObject | undefined): string | undefined {
  if (stored?.kind !== 'Secret') return undefined;
  return sealOf(stored) ? 'the API server encrypted it first' : 'it is not encrypted: base64 is only an encoding';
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
  const fact = deletionFact(tree, write) ?? (verb === 'create' ? secrecyFact(after) : undefined);
  const word = isRemoved ? 'remove' : 'store';
  const value = isRemoved
    ? 'removed'
    : after
      ? code(storedValue(verb === 'create' ? undefined : before, after))
      : 'compacted since';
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
    sentence: say`${strong('etcd')} ${did}${furtherSentences([fact])}`,
    ...(fact &&
      isRemoved && {
        change: {
          about: 'objects',
          type: 'removed',
          weight: 'effect',
          sentence: say`The ${kind} was removed at once: ${fact}.`,
        },
      }),
    ...(fact === undefined && copies.length === 0 && { isRoutine: true }),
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
  return {
    ...messageOf(tree, serve, label, String(serve.code)),
    kind: 'reply',
    timeUs: serve.endUs,
    to: actorOf(tree, request),
  };
}
