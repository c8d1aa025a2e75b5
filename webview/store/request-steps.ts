// Finds the steps of a request that matter: one chain of causes from the request to its result, with one step for each component.
import type { Micros, SpanRow } from '../../lab-cluster/index.ts';
import { objectsOf, type Step, type TraceModel } from './trace-model.ts';
import { isMemberStep } from './etcd.ts';
import { kindWord } from './kind-words.ts';
import { isCall } from './webhooks.ts';

export interface RequestStep {
  /** From 1. Picture, answer and trace show the same number. */
  readonly number: number;
  /** Number of the trace's step in which the component acted. */
  readonly step: number;
  /** Number of the step that caused it, or 0 for the first one. */
  readonly parent: number;
  /** Numbers of all steps of the component in this chain, in the trace. */
  readonly steps: readonly number[];
  /** The component's main span, with what it observed, decided and wrote. */
  readonly span: SpanRow;
  /** The newest revision that the step wrote, or 0. */
  readonly revision: number;
  /** Objects that the step touched, as `plural/namespace/name`. */
  readonly objects: readonly string[];
  /** Name of the component in its spans. */
  readonly component: string;
  readonly lane: string;
  /** Places in the picture that took part. */
  readonly places: readonly string[];
  /** What the step did, in two parts: `create` and `3 pods`, `bind to` and `node-2`. */
  readonly verb: string;
  readonly object: string;
  /** A short text for the sideways picture, such as `bind pod`. If it is empty, the port keeps its earlier text. */
  readonly action: string;
  /** The step sent a request to the API server. */
  readonly request: boolean;
  /** A watch event caused the step. */
  readonly watch: boolean;
  /** The instant whose picture shows the result. */
  readonly atUs: Micros;
}

/** Steps of one component that follow each other in a chain of causes. */
interface StepGroup {
  readonly steps: Step[];
}

/**
 * Returns the chain with the most components, and the earliest among equals. If the chain touches a pod, it ends with the last step
 * about a pod, because the reaction of other workloads to that pod does not belong to the request.
 */
export function mainSteps(trace: TraceModel): readonly RequestStep[] {
  let best: readonly StepGroup[] = [];
  for (const end of trace.steps.filter((step) => !isCall(step))) {
    const groups = groupsTo(trace, end);
    if (groups.length > best.length || isContinued(best, groups)) {
      best = groups;
    }
  }
  const all = withCalls(trace, best);
  return all.map(({ steps }, index) => {
    const step = requestStep(trace, steps, { number: index + 1, parent: index });
    return { ...step, atUs: Math.max(step.atUs, wholeUs(steps, all[index + 1]?.steps)) };
  });
}

/** Adds the webhooks that the API server called for the requests of each group, each webhook once. */
function withCalls(trace: TraceModel, groups: readonly StepGroup[]): readonly StepGroup[] {
  const calls = trace.steps.filter(isCall);
  const senderOf = (call: Step): Step | undefined => causesOf(trace, call).findLast((step) => step !== call && !isCarrier(step));
  return groups.flatMap((group) => {
    const own = calls.filter((call) => group.steps.some((step) => step === senderOf(call)));
    const first = own.filter((call, index) => own.findIndex(({ lane, failed }) => lane === call.lane && failed === call.failed) === index);
    return [group, ...first.map((call) => ({ steps: [call] }))];
  });
}

/** The instant of the step's last change, if the next step shows a later instant; otherwise 0. So 3 created pods are 3 in the picture. */
function wholeUs(steps: readonly Step[], next: readonly Step[] = []): Micros {
  const doneUs = Math.max(0, ...steps.flatMap(({ requests }) => requests.filter(isChange).map(({ endUs }) => endUs)));
  return next.every(({ atUs }) => doneUs < atUs) ? doneUs : 0;
}

/** All steps, with their numbers in the trace. */
export function allSteps(trace: TraceModel): readonly RequestStep[] {
  return trace.steps.map((step) => requestStep(trace, [step], step));
}

/** The step that contains the trace's step with this number, or else the last one before it. */
export function shownStep(steps: readonly RequestStep[], traceStep: number): RequestStep | undefined {
  return steps.find((step) => step.steps.includes(traceStep)) ?? steps.findLast((step) => step.step <= traceStep);
}

/** True for the same chain with a later end. */
function isContinued(groups: readonly StepGroup[], other: readonly StepGroup[]): boolean {
  return (
    groups.length === other.length &&
    groups.every(({ steps }, index) => steps[0] === other[index]?.steps[0]) &&
    endOf(groups) < endOf(other)
  );
}

function endOf(groups: readonly StepGroup[]): Micros {
  return groups.at(-1)?.steps.at(-1)?.atUs ?? 0;
}

function groupsTo(trace: TraceModel, end: Step): readonly StepGroup[] {
  const groups: StepGroup[] = [];
  for (const step of causesOf(trace, end)) {
    const current = groups.at(-1);
    // The members of an election take turns, so each of their steps counts.
    if (step.isReplicated === true || isOfMember(step)) {
      groups.push({ steps: [step] });
    } else if (current !== undefined && (step.lane === laneOf(current) || isOrdered(step))) {
      current.steps.push(step);
    } else if (isCarrier(step) ? step === end && (step.failed || isLast(trace, step)) : isAction(trace, step)) {
      // When a component acts again, the chain already has its result.
      if (groups.some((group) => laneOf(group) === step.lane)) {
        break;
      }
      groups.push({ steps: [step] });
    }
  }
  const lastAboutPod = groups.findLastIndex(({ steps }) => steps.some(isAboutPod));
  const lastOfMember = groups.findLastIndex(({ steps }) => steps.some(isOfMember));
  return lastAboutPod < 0 ? groups : groups.slice(0, Math.max(lastAboutPod, lastOfMember) + 1);
}

function isOfMember({ spans }: Step): boolean {
  return spans.some(isMemberStep);
}

function laneOf(group: StepGroup): string {
  return group.steps[0]?.lane ?? '';
}

/** The steps from the request to this one. */
function causesOf(trace: TraceModel, end: Step): readonly Step[] {
  const chain: Step[] = [];
  for (let step: Step | undefined = end; step !== undefined; step = trace.steps[step.parent - 1]) {
    chain.unshift(step);
    // A step has a higher number than its cause. The check prevents an endless loop if a trace is wrong.
    if (step.parent >= step.number) {
      break;
    }
  }
  return chain;
}

/** The API server and etcd take part in every request, so they are a step only at the end of the chain, or if etcd replicates. */
function isCarrier(step: Step): boolean {
  return step.lane === 'kube-apiserver' || step.lane === 'etcd';
}

/** True if no component acted on the step. */
function isLast(trace: TraceModel, step: Step): boolean {
  return step.lane === 'kube-apiserver' && trace.steps.every((other) => other.parent < step.number || isCarrier(other) || isCall(other));
}

/** The component before ordered it and there was no request, as when a kubelet starts a container in the runtime. */
function isOrdered(step: Step): boolean {
  return step.trigger === 'local' && step.requests.length === 0 && step.spans.every(({ kind }) => kind === 'runtime' || kind === 'life');
}

/** True if the step did more than update a status. */
function isAction(trace: TraceModel, step: Step): boolean {
  return (
    step.trigger === 'start' ||
    step.requests.some(isChange) ||
    step.spans.some(({ kind, component }) => kind !== 'reconcile' && (kind !== 'sync' || component.startsWith('kube-proxy'))) ||
    trace.steps.some((other) => other.parent === step.number && isOrdered(other))
  );
}

function isChange({ verb, object }: SpanRow): boolean {
  return !/^(get|list|watch)/.test(verb) && !object.endsWith('/status') && !verb.endsWith('status');
}

function isAboutPod(step: Step): boolean {
  return [...step.spans, ...step.requests].some(({ object }) => object.startsWith('pods/'));
}

function requestStep(trace: TraceModel, steps: readonly Step[], { number, parent }: Pick<RequestStep, 'number' | 'parent'>): RequestStep {
  const [first] = steps;
  const span = first?.spans[0];
  if (first === undefined || span === undefined) {
    throw new Error('A group needs at least one step');
  }
  return {
    number,
    parent,
    step: first.number,
    steps: steps.map((step) => step.number),
    span,
    revision: first.revision,
    objects: steps.flatMap(objectsOf),
    component: span.component,
    lane: first.lane,
    places: first.places,
    ...actionOf(trace, steps, first),
    action: isOrdered(first) ? '' : first.action,
    request: isCall(first) || steps.some(({ requests }) => requests.length > 0),
    watch: first.trigger === 'watch',
    atUs: Math.max(...steps.map((step) => step.atUs)),
  };
}

interface ActionText {
  readonly verb: string;
  readonly object: string;
}

/** What the steps did, short enough for the picture. */
function actionOf(trace: TraceModel, steps: readonly Step[], first: Step): ActionText {
  if (first.isReplicated === true || isOfMember(first)) {
    return { verb: first.isReplicated === true ? 'replicate' : (first.spans[0]?.verb ?? ''), object: '' };
  }
  const node = / to (\S+)$/.exec(first.spans[0]?.kind === 'decide' ? first.spans[0].wrote : '')?.[1];
  if (node !== undefined) {
    return { verb: 'bind to', object: node };
  }
  const ordered = trace.steps.filter((other) => isOrdered(other) && steps.some(({ number }) => number === other.parent));
  const order = (ordered.find(({ failed }) => failed) ?? ordered.findLast(({ spans }) => spans[0]?.verb !== 'exit'))?.spans[0];
  if (order !== undefined && order.kind === 'runtime') {
    return { verb: order.verb, object: order.verb === 'pull' ? 'image' : 'container' };
  }
  const changes = first.requests.filter(isChange);
  const main = changes[0] ?? first.requests[0] ?? first.spans[0];
  if (main === undefined) {
    return { verb: '', object: '' };
  }
  const plural = resourceOf(main);
  const alike = changes.filter((span) => span.verb === main.verb && resourceOf(span) === plural).length;
  return { verb: main.verb, object: plural === '' ? '' : alike > 1 ? `${alike} ${kindWord(plural, alike)}` : kindWord(plural) };
}

function resourceOf({ object }: SpanRow): string {
  return object.split('/')[0] ?? '';
}

/** Gives the bars of the trace the numbers of these steps. All other bars lose their number. */
export function numberTrace(trace: TraceModel, steps: readonly RequestStep[]): TraceModel {
  const numbers = new Map(steps.flatMap((step) => step.steps.map((traceStep) => [traceStep, step.number] as const)));
  const heads = new Set(steps.map(({ step }) => step));
  return {
    ...trace,
    bars: trace.bars.map((bar) => ({ ...bar, step: numbers.get(bar.step) ?? 0, numbered: bar.numbered && heads.has(bar.step) })),
    arrows: trace.arrows.map((arrow) => ({ ...arrow, step: numbers.get(arrow.step) ?? 0 })),
  };
}
