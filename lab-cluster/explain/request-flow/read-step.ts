// The step that answers a request which stores nothing: a list, a log, metrics, a token, or a question about
// permissions.
import { isPodTerminal } from '../../api/core/pod/readiness.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { counted } from '../../base/text/phrases.ts';
import type { Actor, EvidenceCell } from '../../pictures/flow-types.ts';
import { accessText, denialText, permissionText, userText } from '../../components/apiserver/authz/permission.ts';
import {
  logRead,
  objectsListed,
  reviewAnswered,
  tokenIssued,
  usageRead,
  watchOpened,
} from '../../components/apiserver/decisions.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { collectionTitle, targetOf } from '../view-model/titles.ts';
import { actorName, actorOf, subjectOf } from './actors.ts';
import type { StepDraft } from './step-rule.ts';
import { detailOf } from './gates.ts';
import { messageOf } from './messages.ts';
import { isRead, type SpanTree } from './span-tree.ts';
import { brief, cell, say, titleOf } from './wording.ts';
import { accessCells, denialClause } from './subjects/access-words.ts';

interface Answer {
  readonly did: string;
  readonly cells: readonly EvidenceCell[];
  readonly note?: string;
  readonly subject?: StepDraft['subject'];
  /** The component that the API server asked, and for what. */
  readonly from?: { readonly actor: Actor; readonly what: string };
}

export function readStep(tree: SpanTree, serve: SpanRow): StepDraft | undefined {
  const answer = fromOthers(tree, serve) ?? aboutUser(tree, serve) ?? fromStore(tree, serve);
  if (answer === undefined) return undefined;
  const { did, cells, note, from, subject } = answer;
  const api = actorOf(tree, serve);
  const { plural, namespace, name } = targetOf(serve.object, tree.source.catalog);
  return {
    span: serve.id,
    spans: [serve.id],
    atUs: serve.endUs,
    actors: from ? [from.actor, api] : [api],
    name: from ? actorName(from.actor) : 'Answer',
    sentence: say`${subjectOf(from?.actor ?? api)} ${did}.`,
    evidence: { cells },
    note,
    ...(subject && { subject }),
    messages: from
      ? [
          { ...messageOf(tree, serve, `get ${from.what}`), to: from.actor },
          { ...messageOf(tree, serve, from.what), kind: 'reply', from: from.actor, timeUs: serve.endUs },
        ]
      : [],
    objects: plural && name ? [[plural, namespace, name].filter(Boolean).join('/')] : [],
  };
}

function fromOthers(tree: SpanTree, serve: SpanRow): Answer | undefined {
  const log = tree.facts(serve, logRead);
  if (log)
    return {
      did: `${log.isFollowed ? 'streams' : 'read'} the log of container ${log.container}${log.isPrevious ? '’s previous run' : ''} from the node’s disk`,
      cells: [
        cell('Object', titleOf(serve.object, tree.source.catalog)),
        cell('Sent', counted(log.characters, 'character')),
      ],
      note: `Logs are files on the node, and never in etcd. ${hasFinished(tree, serve) ? 'This pod has finished, but keeps its log until it is deleted.' : 'The API server only passes them on.'}`,
      from: { actor: { part: 'kubelet', machine: log.node }, what: 'log' },
    };
  const usage = tree.facts(serve, usageRead);
  if (usage)
    return {
      did: `reported the CPU and memory use of ${counted(usage.count, usage.plural.slice(0, -1))}`,
      cells: [cell('API', 'metrics.k8s.io'), cell('Measured by', 'the kubelets')],
      note: 'The API server passes this request on. Metrics are kept in memory, not in etcd.',
      from: { actor: { part: 'pod', name: 'Metrics server' }, what: 'metrics' },
    };
  const { did } = tree.words(serve);
  return did === undefined ? undefined : { did, cells: [cell('Answer', String(serve.code))] };
}

function hasFinished({ source }: SpanTree, { object, startUs }: SpanRow): boolean {
  const pod = source.objectAt<Pod>(object.split('/', 3).join('/'), startUs);
  return pod !== undefined && isPodTerminal(pod);
}

function aboutUser(tree: SpanTree, serve: SpanRow): Answer | undefined {
  const { question, user = '' } = detailOf(tree, serve);
  if (question) {
    const { access, permission } = question;
    const note = 'RBAC only grants permissions. Whatever no bound role allows is forbidden.';
    const denial = permission ? undefined : tree.source.deniedAccess(access, serve.startUs, 'question');
    if (denial)
      return {
        did: `answered no, because ${denialClause(denial)}`,
        cells: accessCells(denial.subject),
        note,
        subject: denial.subject,
      };
    return {
      did: `answered ${permission ? `yes, because ${permissionText(permission, access.user.name)}` : `no, because ${denialText(access)}`}`,
      cells: [
        cell('User', userText(access.user.name)),
        cell('Wants to', accessText(access), permission ? 'passed' : 'failed'),
      ],
      note,
    };
  }
  const token = tree.facts(serve, tokenIssued);
  if (token) {
    const note = 'The token is not stored. The API server recognises it by its signature.';
    return { did: `signed a token for ServiceAccount ${token.account}`, cells: [cell('Expires', token.until)], note };
  }
  const { kind } = tree.facts(serve, reviewAnswered) ?? {};
  const cells = [cell('User', userText(user))];
  if (kind === 'SelfSubjectRulesReview')
    return { did: `listed the rules of all roles that are bound to ${userText(user)}`, cells };
  return kind === 'SelfSubjectReview' ? { did: `answered that it knows you as ${userText(user)}`, cells } : undefined;
}

function fromStore(tree: SpanTree, serve: SpanRow): Answer | undefined {
  if (!isRead(serve) || serve.code === 101 || tree.outcome(serve) === 'failed') return undefined;
  const { catalog } = tree.source;
  const { read, storage } = detailOf(tree, serve);
  const title = titleOf(serve.object, catalog);
  if (serve.code === 204)
    return { did: `returned no log, because ${title} has no node yet`, cells: [cell('Answer', '204 No Content')] };
  if (read === undefined) return { did: 'answered the request itself', cells: [cell('Answer', String(serve.code))] };
  const revision = cell('Revision', String(serve.revision));
  if (tree.facts(serve, watchOpened))
    return {
      did: 'keeps the connection open, and sends each change',
      cells: [revision],
      note: 'Controllers learn about changes in the same way.',
    };
  const note = 'The API server asks no node. A status is what a component last reported.';
  const list = tree.facts(serve, objectsListed);
  if (list === undefined && serve.object.startsWith('secrets/'))
    return {
      did: `returned ${title}`,
      cells: [cell('Object', title)],
      note: 'Whoever may get a Secret can read its values: base64 is only an encoding.',
    };
  if (list === undefined)
    return { did: `returned ${title}, as it is stored in etcd`, cells: [cell('Object', title)], note };
  return {
    did: `listed the stored ${collectionTitle(serve.object, catalog)}${list.selector ? ` that match ${brief(list.selector)}` : ''}, and found ${list.count || 'none'}`,
    cells: [cell('Read from', storage === undefined ? 'its cache of etcd' : 'etcd'), revision],
    note,
  };
}
