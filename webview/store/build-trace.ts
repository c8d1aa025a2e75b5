// Turns the spans of a request into numbered steps with lanes, bars and arrows. A step is one piece of a component's work.
import type { Episode, Micros, SpanId, SpanRow } from '../../lab-cluster/index.ts';
import { isMemberStep } from './etcd.ts';
import { placeOf } from './places.ts';
import { followersLane, laneOf, lanesOf, withPlaceCounts } from './trace-lanes.ts';
import type { Arrow, Bar, Step, Trigger, TraceModel } from './trace-model.ts';
import { shortAction, shortKind } from './format.ts';
import { asStepOfWebhook, isCall } from './webhooks.ts';

interface Draft {
  readonly lane: string;
  readonly laneLabel: string;
  readonly spans: SpanRow[];
  readonly requests: SpanRow[];
  /** Its commits in etcd. */
  readonly commits: SpanRow[];
  readonly deliveries: SpanRow[];
  trigger: Trigger;
  cause: SpanRow | undefined;
}

interface Builder {
  readonly byId: ReadonlyMap<SpanId, SpanRow>;
  readonly children: ReadonlyMap<SpanId, readonly SpanRow[]>;
  readonly drafts: Draft[];
  readonly owner: Map<SpanId, Draft>;
  readonly fans: Map<string, Draft>;
  sawServe: boolean;
  sawCommit: boolean;
}

const workKinds = new Set(['reconcile', 'decide', 'sync', 'runtime', 'life', 'packet']);
const carrierLanes: Readonly<Record<string, string>> = { serve: 'kube-apiserver', commit: 'etcd', replicate: followersLane };

export function buildTrace(episode: Episode): TraceModel {
  const spans = [...episode.spans]
    .filter((span) => !span.background)
    .map(asStepOfWebhook)
    .sort((a, b) => a.startUs - b.startUs || a.id - b.id);
  const builder: Builder = {
    byId: new Map(spans.map((span) => [span.id, span])),
    children: childrenOf(spans),
    drafts: [],
    owner: new Map(),
    fans: new Map(),
    sawServe: false,
    sawCommit: false,
  };
  for (const span of spans) {
    place(builder, span);
  }
  const instants = instantsOf(builder);
  const ordered = [...builder.drafts].sort((a, b) => (instants.get(a) ?? 0) - (instants.get(b) ?? 0));
  const numberOf = new Map(ordered.map((draft, index) => [draft, index + 1]));
  const steps = ordered.map((draft) => finish(builder, draft, instants.get(draft) ?? 0, numberOf));
  const lanes = lanesOf(builder.drafts, spans);
  const bars = barsOf(builder, spans, numberOf, new Set(lanes.map((lane) => lane.key)));
  const ends = spans.map((span) => Math.max(span.startUs, span.endUs));
  return {
    root: episode.root,
    title: episode.title,
    startUs: episode.startUs,
    endUs: ends.reduce((latest, end) => Math.max(latest, end), episode.startUs),
    lanes: withPlaceCounts(lanes, steps),
    steps,
    bars,
    arrows: arrowsOf(steps, builder),
    truncated: episode.truncated,
    ...(episode.writes && { writes: episode.writes }),
    spanCount: episode.spans.length,
    open: spans.some((span) => span.endUs < 0),
  };
}

/**
 * The instant that shows the result of a step: when all its writes are in etcd; without writes, when it has ended; or earlier, when
 * the first result of a step that it caused becomes visible. So no picture has the result of a later step.
 */
function instantsOf({ drafts, owner }: Builder): ReadonlyMap<Draft, Micros> {
  const instants = new Map(drafts.map((draft) => [draft, shownUs(draft)]));
  // Effects come after their causes in the list. Here they come first, because each can only move its cause to an earlier instant.
  for (const draft of drafts.toReversed()) {
    const parent = draft.cause === undefined ? undefined : owner.get(draft.cause.id);
    if (parent === undefined || parent === draft || isCall(draft)) {
      continue;
    }
    const visibleUs = (draft.commits[0] ?? draft.spans[0])?.startUs ?? 0;
    instants.set(parent, Math.min(instants.get(parent) ?? 0, instants.get(draft) ?? 0, visibleUs));
  }
  // A call ends before the write that it is about, but it is listed after the step that sent the write.
  for (const call of drafts.filter(isCall)) {
    const sender = call.cause && owner.get(call.cause.id);
    instants.set(call, Math.max(instants.get(call) ?? 0, (sender && instants.get(sender)) ?? 0));
  }
  return instants;
}

function shownUs({ commits, spans, requests }: Draft): Micros {
  const awaited = commits.length > 0 ? commits : [...spans, ...requests];
  return awaited.reduce((latest, { startUs, endUs }) => Math.max(latest, startUs, endUs), 0);
}

function childrenOf(spans: readonly SpanRow[]): ReadonlyMap<SpanId, readonly SpanRow[]> {
  const children = new Map<SpanId, SpanRow[]>();
  for (const span of spans) {
    const list = children.get(span.cause);
    if (list === undefined) {
      children.set(span.cause, [span]);
    } else {
      list.push(span);
    }
  }
  return children;
}

/** Adds a span to the step that it belongs to, or begins a new step with it. */
function place(builder: Builder, span: SpanRow): void {
  const cause = builder.byId.get(span.cause);
  const causeOwner = cause === undefined ? undefined : builder.owner.get(cause.id);
  switch (span.kind) {
    case 'input':
      return placeInput(builder, span);
    case 'request':
      return placeRequest(builder, span, cause, causeOwner);
    case 'serve':
    case 'commit': {
      const first = span.kind === 'serve' ? !builder.sawServe : !builder.sawCommit;
      // Each rejected object of a file needs the step that says why.
      const isRejection = span.kind === 'serve' && span.code >= 400 && cause?.component === 'kubectl';
      if ((first || isRejection) && !isEvent(span)) {
        builder.sawServe ||= span.kind === 'serve';
        builder.sawCommit ||= span.kind === 'commit';
        begin(builder, span, 'request', cause);
      } else if (causeOwner !== undefined) {
        builder.owner.set(span.id, causeOwner);
        if (span.kind === 'commit' && !isEvent(span)) causeOwner.commits.push(span);
      }
      return;
    }
    case 'webhook':
      return void begin(builder, span, 'request', cause);
    case 'replicate':
    case 'watch':
      if (causeOwner !== undefined) {
        builder.owner.set(span.id, causeOwner);
      }
      return;
    default:
      return placeWork(builder, span, cause, causeOwner);
  }
}

function placeInput(builder: Builder, span: SpanRow): void {
  // A kubelet's request is a reaction, for example to a removed manifest.
  const isOwn = ({ kind, component }: SpanRow) => kind === 'packet' || (kind === 'request' && placeOf(component).kind !== 'kubelet');
  const asked = builder.children.get(span.id)?.some(isOwn) ?? false;
  if (!asked) {
    begin(builder, span, 'start', undefined);
  }
}

/** A request that its sender makes during a step belongs to that step. Any other request is a step. */
function placeRequest(builder: Builder, span: SpanRow, cause: SpanRow | undefined, causeOwner: Draft | undefined): void {
  const during = cause !== undefined && (cause.endUs < 0 || span.startUs <= cause.endUs);
  if (causeOwner !== undefined && cause !== undefined && workKinds.has(cause.kind) && (during || isEvent(span))) {
    if (!isEvent(span)) {
      causeOwner.requests.push(span);
    }
    builder.owner.set(span.id, causeOwner);
    return;
  }
  if (isEvent(span)) {
    if (causeOwner !== undefined) {
      builder.owner.set(span.id, causeOwner);
    }
    return;
  }
  const draft = begin(
    builder,
    span,
    cause === undefined || (cause.kind === 'input' && causeOwner === undefined) ? 'start' : cause.kind === 'watch' ? 'watch' : 'local',
    cause,
  );
  draft.requests.push(span);
}

function placeWork(builder: Builder, span: SpanRow, cause: SpanRow | undefined, causeOwner: Draft | undefined): void {
  const isPacketOfCall = span.kind === 'packet' && causeOwner !== undefined && isCall(causeOwner);
  if (isPacketOfCall || !didSomething(builder, span)) {
    if (causeOwner !== undefined) {
      builder.owner.set(span.id, causeOwner);
    }
    return;
  }
  const trigger: Trigger =
    cause === undefined ? 'start' : cause.kind === 'watch' || cause.kind === 'commit' || cause.kind === 'serve' ? 'watch' : 'local';
  const fanKey = placeOf(span.component).kind === 'proxy' ? `proxy ${revisionBehind(builder, span)}` : '';
  const fan = fanKey === '' ? undefined : builder.fans.get(fanKey);
  if (fan !== undefined) {
    fan.spans.push(span);
    builder.owner.set(span.id, fan);
    deliver(fan, cause);
    return;
  }
  const draft = begin(builder, span, trigger, cause);
  if (fanKey !== '') {
    builder.fans.set(fanKey, draft);
  }
}

/** The commit that led to this span. Steps with the same commit and component are combined. Without a commit, it is the cause. */
function revisionBehind(builder: Builder, span: SpanRow): number {
  let at = builder.byId.get(span.cause);
  for (let depth = 0; at !== undefined && depth < 8; depth++) {
    if (at.kind === 'commit' || (at.kind === 'serve' && at.revision > 0)) {
      return at.id;
    }
    at = builder.byId.get(at.cause);
  }
  return span.cause;
}

/** A reconcile or sync that changed nothing is not a step, also if it plans another try. */
function didSomething(builder: Builder, span: SpanRow): boolean {
  if (span.kind === 'reconcile' || (span.kind === 'sync' && placeOf(span.component).kind !== 'proxy' && !isMemberStep(span))) {
    const isNextPass = (child: SpanRow) => child.kind === span.kind && child.component === span.component;
    return builder.children.get(span.id)?.some((child) => !isEvent(child) && !isNextPass(child)) ?? false;
  }
  return true;
}

function isEvent(span: SpanRow): boolean {
  return span.object.startsWith('events/') || span.object === 'events';
}

function begin(builder: Builder, span: SpanRow, trigger: Trigger, cause: SpanRow | undefined): Draft {
  const draft: Draft = {
    ...laneOf(span),
    spans: [span],
    requests: [],
    commits: [],
    deliveries: [],
    trigger,
    cause,
  };
  deliver(draft, cause);
  builder.drafts.push(draft);
  builder.owner.set(span.id, draft);
  return draft;
}

function deliver(draft: Draft, cause: SpanRow | undefined): void {
  if (cause?.kind === 'watch' && !draft.deliveries.includes(cause)) {
    draft.deliveries.push(cause);
  }
}

function finish(builder: Builder, draft: Draft, atUs: Micros, numberOf: ReadonlyMap<Draft, number>): Step {
  const main = draft.spans[0];
  if (main === undefined) {
    throw new Error('A step without a span');
  }
  const parent = draft.cause === undefined ? undefined : builder.owner.get(draft.cause.id);
  const spans = [...draft.spans, ...draft.requests];
  return {
    number: numberOf.get(draft) ?? 0,
    atUs,
    lane: draft.lane,
    places: [
      ...new Set(
        draft.spans.map((span) => (main.kind === 'input' ? 'kubectl' : main.kind === 'packet' ? '' : placeOf(span.component).key)),
      ),
    ].filter((key) => key !== ''),
    spans: draft.spans,
    requests: draft.requests,
    deliveries: draft.deliveries,
    trigger: draft.trigger,
    parent: parent === undefined ? 0 : (numberOf.get(parent) ?? 0),
    action: actionOf(draft, main),
    startUs: main.startUs,
    endUs: lastEnd(draft.spans),
    revision: spans.reduce(
      (revision, span) => (span.kind === 'request' || span.kind === 'commit' ? Math.max(revision, span.revision) : revision),
      0,
    ),
    failed: spans.some((span) => span.code >= 400),
    ...(isReplicated(builder, main) && { isReplicated: true }),
  };
}

/** An entry that was committed but not applied, as beyond the quota, does not count. There the refusal is what matters. */
function isReplicated({ children, byId }: Builder, span: SpanRow): boolean {
  const isRefused = span.code < 400 && (byId.get(span.cause)?.code ?? 0) >= 400;
  return !isRefused && (children.get(span.id)?.some(({ kind }) => kind === 'replicate') ?? false);
}

function actionOf(draft: Draft, main: SpanRow): string {
  const write = draft.requests.find((span) => !/^(get|list|watch)/.test(span.verb)) ?? draft.requests[0];
  if (write !== undefined) {
    return shortAction(write.verb, write.object);
  }
  if (main.kind === 'input' || main.kind === 'serve' || main.kind === 'webhook') {
    return shortAction(main.verb, main.object);
  }
  const delivery = draft.deliveries[0];
  return delivery === undefined ? main.verb : `${shortKind(delivery.object.split('/')[0] ?? '')} changed`;
}

function barsOf(
  builder: Builder,
  spans: readonly SpanRow[],
  numberOf: ReadonlyMap<Draft, number>,
  lanes: ReadonlySet<string>,
): readonly Bar[] {
  const bars: Bar[] = [];
  const numbered = new Set<number>();
  for (const span of spans) {
    const owner = builder.owner.get(span.id);
    const step = owner === undefined ? 0 : (numberOf.get(owner) ?? 0);
    const main = owner !== undefined && owner.spans.includes(span);
    const lane = main ? owner.lane : (carrierLanes[span.kind] ?? (workKinds.has(span.kind) ? placeOf(span.component).laneKey : ''));
    if (lane === '' || !lanes.has(lane)) {
      continue;
    }
    // Combined spans have one bar from the first start to the last end.
    if (main && span !== owner.spans[0]) {
      continue;
    }
    const carriesNumber = main && !numbered.has(step) && span.kind !== 'serve' && span.kind !== 'commit';
    if (carriesNumber) {
      numbered.add(step);
    }
    bars.push({
      lane,
      span: span.id,
      startUs: span.startUs,
      endUs: main ? lastEnd(owner.spans) : span.endUs,
      step: main ? step : 0,
      numbered: carriesNumber,
      revision: span.kind === 'commit' ? span.revision : 0,
      failed: span.code >= 400,
    });
  }
  return bars;
}

/** -1 while one of the spans has not ended. */
function lastEnd(spans: readonly SpanRow[]): number {
  return spans.reduce((end, span) => (end < 0 || span.endUs < 0 ? -1 : Math.max(end, span.endUs)), 0);
}

function arrowsOf(steps: readonly Step[], builder: Builder): readonly Arrow[] {
  const arrows: Arrow[] = [];
  for (const step of steps) {
    const main = step.spans[0];
    const cause = main === undefined ? undefined : builder.byId.get(main.cause);
    if (main === undefined || cause === undefined) {
      continue;
    }
    if (step.trigger === 'watch') {
      arrows.push({
        fromLane: 'kube-apiserver',
        fromUs: cause.kind === 'watch' ? cause.startUs : Math.max(cause.startUs, cause.endUs),
        toLane: step.lane,
        toUs: main.startUs,
        watch: true,
        step: step.number,
      });
    } else if (step.trigger === 'request' || step.trigger === 'local') {
      const owner = builder.owner.get(cause.id);
      const fromLane = cause.kind === 'serve' ? 'kube-apiserver' : (owner?.lane ?? '');
      const fromUs = cause.endUs < 0 ? main.startUs : Math.min(cause.endUs, main.startUs);
      if (fromLane !== '' && (fromLane !== step.lane || fromUs < main.startUs)) {
        arrows.push({ fromLane, fromUs, toLane: step.lane, toUs: main.startUs, watch: false, step: step.number });
      }
    }
  }
  return arrows;
}
