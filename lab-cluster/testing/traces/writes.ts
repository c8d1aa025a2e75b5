// Turns recorded and simulated writes into the same form, without those that say nothing about Kubernetes' rules.
import type { KubeEvent } from '../../api/core/event/types.ts';
import { findKind } from '../../api/registry.ts';
import { controllers } from '../../components/controllers/registry.ts';
import type { Cluster } from '../../index.ts';
import type { SpanRow } from '../../explain/view-model/picture-types.ts';
import { type Write, withoutRandomParts } from '../oracle/compare-writes.ts';
import type { RecordedWrite, Recording } from './recording.ts';

const VERBS = new Set(['create', 'update', 'patch', 'apply', 'delete', 'deletecollection']);

/** What is not compared, and why. */
const LEFT_OUT: readonly (readonly [isLeftOut: (write: Write, recording: Recording) => boolean, why: string])[] = [
  [
    ({ resource, reason = '' }) =>
      resource === 'events' && ['Pulling', 'Pulled', 'FailedMount', 'CgroupV1'].includes(reason),
    'the recorded container runtime was a stand-in that pulled at once, on a machine of its own',
  ],
  [({ actor, code }) => code === 409 && actor !== 'kubectl', 'conflicts between controllers are chance of timing'],
  [
    ({ actor, resource, name, atMs }, { steps }) =>
      resource === 'nodes/status' &&
      actor.startsWith('kubelet') &&
      !steps.some(
        (step) =>
          step.atMs <= atMs &&
          new RegExp(`(?:kubelet|delete node) .*${name}|${name} kubelet`).test(`${step.note ?? ''} ${step.cmd ?? ''}`),
      ),
    'a kubelet repeats an unchanged status every five minutes, at any time',
  ],
  [
    ({ reason = '', message = '' }) => reason === 'ImageGCFailed' || message.startsWith('imageFs information'),
    'the recorded container runtime was a stand-in without an image file system',
  ],
  [
    ({ reason }, { steps, nodes }) =>
      reason === 'Killing' && nodes === undefined && steps.some(({ note }) => /kill.*kubelet/.test(note ?? '')),
    'in the older recordings, the stand-in runtime was a part of the kubelet, so that containers died with it',
  ],
  [
    ({ resource, name }, { writes }) =>
      isOfNode(resource, name) && !writes.some((write) => isOfNode(write.res, write.name ?? '')),
    'most recordings lack the events about nodes',
  ],
  [
    ({ actor, verb, code }, { steps }) =>
      verb === 'create' &&
      code === 403 &&
      actor !== 'kubectl' &&
      steps.some(({ cmd }) => / delete ns /.test(cmd ?? '')),
    'the order in which the contents of a namespace are deleted is random, and so are the attempts to replace them',
  ],
  [
    ({ resource }) => resource === 'ipaddresses',
    'the API server writes the records of Service addresses here without a request',
  ],
  [
    ({ resource }, { writes }) => /^(?:leases|csinodes)$/.test(resource) && !writes.some(({ res }) => res === resource),
    'most recordings lack Leases, and all lack CSINodes',
  ],
];

function isOfNode(resource: string, name: string): boolean {
  return resource === 'events' && name.startsWith('node-');
}

/** How long after a change the recorded scheduler and ours may still report a decision that did not see it. */
const RECORDED_DELAY_MS = 25;
const DELAY_MS = 6;

/**
 * Leaves out what the scheduler reports while kubectl changes several nodes one after the other: how many of them a
 * decision already sees changed is chance.
 */
function withoutHalfDone(writes: readonly Write[], delayMs: number): readonly Write[] {
  const changes = writes
    .filter(({ actor, resource }) => actor === 'kubectl' && resource === 'nodes')
    .map(({ atMs }) => atMs);
  const isHalfDone = (atMs: number): boolean =>
    changes.some((change, index) => {
      const next = changes[index + 1] ?? Number.POSITIVE_INFINITY;
      return atMs >= change && next - change < 100 && atMs < next + delayMs;
    });
  return writes.filter(({ reason, atMs }) => reason !== 'FailedScheduling' || !isHalfDone(atMs));
}

export function recordedWrites(recording: Recording): readonly Write[] {
  return withoutHalfDone(
    recording.writes.map(writeOf).filter((write) => isCompared(write, recording)),
    RECORDED_DELAY_MS,
  );
}

function isCompared(write: Write, recording: Recording): boolean {
  return !LEFT_OUT.some(([isLeftOut]) => isLeftOut(write, recording));
}

function writeOf({ t, actor, userAgent, verb, res, name, code, result }: RecordedWrite): Write {
  // A rejected event has no message in the recording.
  const event =
    res === 'events' ? { reason: result?.event ?? '', message: code < 300 ? (result?.message ?? '') : '' } : {};
  return comparable({
    atMs: t,
    // The trace names the program, the audit log its user.
    actor: userAgent.split('/')[0] === 'kubectl' ? 'kubectl' : actor,
    verb,
    resource: res,
    name: name ?? '',
    code,
    ...event,
  });
}

const COMBINED = '(combined from similar events): ';

function comparable(write: Write): Write {
  const { verb, resource, code, message } = write;
  // Which of many similar events are combined is random.
  if (message?.startsWith(COMBINED) === true)
    return { ...write, verb: 'create', message: message.slice(COMBINED.length) };
  return {
    ...write,
    // The audit log has no name for an object that was rejected before its name was known.
    ...(verb === 'create' && code >= 400 && !resource.includes('/') ? { name: '' } : {}),
    // The rest is the text of the container runtime, which was a stand-in.
    ...(message === undefined ? {} : { message: message.replace(/^(Failed to pull image "[^"]*"): .*/s, '$1') }),
  };
}

/** The service account of each controller, by which an audit log names it. */
const accounts = new Map(
  controllers.map(({ name, serviceAccount, asManager }) => [
    name,
    asManager === true ? 'kube-controller-manager' : (serviceAccount ?? name),
  ]),
);

/** The writes since `fromUs` that a recording of the same session would contain. */
export function simulatedWrites(cluster: Cluster, recording: Recording, fromUs: number): readonly Write[] {
  const writes: Write[] = [];
  const spansOf = (background: boolean): readonly SpanRow[] =>
    cluster.spans(fromUs, cluster.nowUs, Number.POSITIVE_INFINITY, background);
  for (const span of [...spansOf(false), ...spansOf(true)].sort((left, right) => left.startUs - right.startUs)) {
    if (span.kind !== 'request' || !VERBS.has(span.verb)) continue;
    const place = placeOf(span.object);
    if (!isRecorded(place, recording.namespace)) continue;
    const { plural, namespace, name, subresource } = place;
    const event =
      plural === 'events'
        ? (cluster.objectAt(`events/${namespace}/${name}`, span.endUs) as KubeEvent | undefined)
        : undefined;
    const write = {
      atMs: (span.startUs - fromUs) / 1000,
      actor: actorOf(span.component),
      verb: span.verb === 'apply' ? 'patch' : span.verb,
      resource: subresource === undefined ? plural : `${plural}/${subresource}`,
      name: span.verb === 'deletecollection' ? '' : name,
      code: span.code,
      ...(plural !== 'events' ? {} : { reason: event?.reason ?? '', message: event?.message ?? '' }),
    };
    writes.push(comparable(write));
  }
  return withoutHalfDone(
    writes.filter((write) => isCompared(write, recording)),
    DELAY_MS,
  );
}

interface Place {
  readonly plural: string;
  readonly namespace: string;
  readonly name: string;
  readonly subresource: string | undefined;
}

function placeOf(object: string): Place {
  const [plural = '', ...rest] = object.split('/');
  const [namespace = '', name = '', subresource] = findKind(plural)?.namespaced === false ? ['', ...rest] : rest;
  return { plural, namespace, name, subresource };
}

/** A recording contains its namespace, objects without one, and the events about those. */
function isRecorded({ plural, namespace, name }: Place, recorded: string): boolean {
  if (plural === 'namespaces') return name === recorded;
  return (
    namespace === '' ||
    namespace === recorded ||
    (/^(?:events|leases)$/.test(plural) && /^(?:node-\d|kube-)/.test(name) && namespace !== 'kube-node-lease')
  );
}

/** Components are named `kubelet/node-1` in the trace, and `kubelet(node-1)` in recordings. */
function actorOf(component: string): string {
  const [process = '', node] = component.split('/');
  return process === 'kubelet' ? `${process}(${node})` : (accounts.get(process) ?? process);
}

/**
 * Removes the repeats of events that the other history has only once. Whether an event happens again within the
 * recorded time depends on the speed of the machine.
 */
export function withoutChanceRepeats(writes: readonly Write[], others: readonly Write[]): readonly Write[] {
  const textOf = ({ name, reason, message }: Write): string =>
    withoutRandomParts(`${name.replace(/\.[0-9a-f]+$/, '')} ${reason} ${message}`);
  const isRepeat = ({ resource, verb }: Write): boolean => resource === 'events' && verb === 'patch';
  const repeated = new Set(others.filter(isRepeat).map(textOf));
  const known = new Set(others.filter(({ resource }) => resource === 'events').map(textOf));
  return writes.filter((write) => !isRepeat(write) || repeated.has(textOf(write)) || !known.has(textOf(write)));
}
