// Turns spans into the arrows of a flow.
import { entryCopied } from '../../components/etcd/decisions.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import type { Actor, Message } from '../../pictures/flow-types.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { parseObject } from '../view-model/titles.ts';
import { actorOf } from './actors.ts';
import { isWork, pluralOf, type SpanTree } from './span-tree.ts';
import { brief, distinct, kindOf, nameOf, titleOf } from './wording.ts';

type Arrow = Omit<Message, 'span' | 'timeUs'>;

const EVENTS: Readonly<Record<string, string>> = { added: 'new', modified: 'changed', deleted: 'deleted' };
const SUBRESOURCES: Readonly<Record<string, string>> = {
  binding: 'bind',
  eviction: 'evict',
  scale: 'scale',
  status: 'update status of',
  token: 'create a token for',
  log: 'read the log of',
  approval: 'update approval of',
  exec: 'exec in',
  attach: 'attach to',
  portforward: 'connect to',
};

/** The arrow of a span. `labels` replace its own wordings. */
export function messageOf(tree: SpanTree, span: SpanRow, ...labels: readonly string[]): Message {
  const arrow = arrowOf(tree, span);
  const wordings = distinct(labels.length > 0 ? labels : arrow.labels).sort((one, other) => other.length - one.length);
  return {
    span: span.id,
    timeUs: span.startUs,
    ...arrow,
    labels: wordings,
    ...(span.code >= 400 && { isFailed: true }),
  };
}

/** The watch event that started a component's work. A timer starts work without one. */
export function watchBefore(tree: SpanTree, work: SpanRow, ...labels: readonly string[]): readonly Message[] {
  const watch = tree.get(work.cause);
  if (watch?.kind !== 'watch') return [];
  const message = messageOf(tree, watch, ...labels);
  const to = actorOf(tree, work);
  return message.to.part === to.part ? [{ ...message, to }] : [];
}

/** False for spans that are part of another arrow, and for work that changed nothing. */
export function hasArrow(tree: SpanTree, span: SpanRow): boolean {
  if (span.kind === 'serve') return tree.get(span.cause)?.kind !== 'request';
  return isWork(span) ? Boolean(tree.words(span).did) : span.kind !== 'commit' && span.kind !== 'input';
}

/** What a request asks for: `create`, `scale`, `evict`. */
export function requestVerb({ source }: SpanTree, { verb, object, code }: SpanRow): string {
  const { subresource } = parseObject(object, source.catalog);
  // A server-side apply creates an object with PATCH.
  if (code === 201 && subresource === '') return 'create';
  if (verb === 'get' && (subresource === 'scale' || subresource === 'status')) return verb;
  return SUBRESOURCES[subresource] ?? (verb === 'patch' ? 'update' : verb.replace('collection', ' every'));
}

function arrowOf(tree: SpanTree, span: SpanRow): Arrow {
  const { catalog } = tree.source;
  const { verb, object } = span;
  const own = actorOf(tree, span);
  const cause = tree.get(span.cause);
  const about = (word: string): string[] => [
    `${word} ${titleOf(object, catalog)}`,
    `${word} ${kindOf(object, catalog)}`,
  ];
  switch (span.kind) {
    case 'request': {
      const serve = tree.children(span, 'serve').at(-1);
      if (object.startsWith('load-balancers/'))
        return { kind: 'request', from: own, to: { part: 'balancer' }, labels: [`${verb} load balancer`, verb] };
      const revision = tree.writes(span).at(-1)?.commit.revision;
      const word = requestVerb(tree, span);
      const labels = [...about(word), word.replace(/ .*/, '')];
      return {
        kind: 'request',
        from: own,
        to: serve ? actorOf(tree, serve) : { part: 'api' },
        labels,
        ...(revision && { revision }),
      };
    }
    case 'watch':
      if (verb === 'list')
        return { kind: 'watch', from: { part: 'api' }, to: own, labels: [`all ${pluralOf(object)}`, 'list'] };
      return { kind: 'watch', from: { part: 'api' }, to: own, labels: [...about(EVENTS[verb] ?? verb), 'watch'] };
    case 'runtime': {
      if (own.part === 'you')
        return { kind: 'request', from: own, to: own, labels: [`run a command on ${span.host}`, 'ssh'] };
      const kubelet: Actor = { part: 'kubelet', machine: span.host };
      const labels = [`${verb} ${nameOf(object)}`, verb];
      return verb === 'exit'
        ? { kind: 'reply', from: own, to: kubelet, labels }
        : { kind: 'request', from: kubelet, to: own, labels };
    }
    case 'webhook': {
      const verdict = span.webhook?.verdict ?? 'waiting';
      const isFailed = verdict === 'denied' || verdict === 'failed' || verdict === 'ignored';
      const labels = [`call webhook: ${verdict === 'ignored' ? 'failed, ignored' : verdict}`, 'webhook'];
      return { kind: 'request', from: own, to: webhookActor(tree, span), labels, ...(isFailed && { isFailed }) };
    }
    case 'commit':
    case 'replicate': {
      const labels = span.kind === 'commit' ? [verb] : [`copy to ${span.component}`, 'copy'];
      // The member that took the write may be a follower, which passes it to the leader.
      const name = tree.facts(span, entryCopied)?.leader ?? '';
      const machine = name && tree.source.machineOf(name);
      return {
        kind: 'request',
        from: machine ? { part: 'etcd', name, machine } : cause ? actorOf(tree, cause) : own,
        to: own,
        labels,
      };
    }
    default: {
      const { arrow, did } = tree.words(span);
      const isFromMember = own.part === 'etcd' && cause?.kind === 'sync' && cause.component.startsWith('etcd');
      return {
        kind: 'request',
        from: isFromMember ? actorOf(tree, cause) : own,
        to: own,
        labels: [brief(arrow ?? (did || verb), 48), verb],
      };
    }
  }
}

export function webhookActor({ source }: SpanTree, { webhook, startUs }: SpanRow): Actor {
  const pod = webhook?.pod && `pods/${webhook.pod}`;
  const machine = pod && source.objectAt<Pod>(pod, startUs)?.spec.nodeName;
  return { part: 'pod', name: 'Webhook', ...(pod && { pod }), ...(machine && { machine }) };
}
