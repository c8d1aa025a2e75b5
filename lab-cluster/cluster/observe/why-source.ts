// Gives the questions of explain/judge/ their data from a running cluster: stored objects, processes, containers' logs
// and the trace.
import { findKind } from '../../api/registry.ts';
import type { Pod } from '../../api/core/pod/types.ts';
import { type KubeObject, keyOf } from '../../api/shared/object/object.ts';
import { simulatedName } from '../../components/control-plane/controller-manager/controller-names.ts';
import type { Application } from '../../manifests/application/application.ts';
import type { FaultBoard } from '../faults/board.ts';
import { machineWithout } from '../../components/control-plane/running/chosen-controllers.ts';
import { duplicatesOf } from '../../components/node/kubelet/duplicate-manifests.ts';
import { notSimulatedOn } from '../../components/client/settings/not-simulated.ts';
import { lastGoodRequests, senderOf } from '../../components/network/current-failures.ts';
import { troubleOf } from '../../components/node/kubelet/trouble.ts';
import { continuesRun } from '../../components/node/kubelet/resumed-containers.ts';
import { findInPod } from '../../components/node/pod-records.ts';
import { failedAttempts, rejectionsIn } from '../../components/scheduler/rejections.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import { NETFILTER_SLOT } from '../../base/sim/netfilter.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import type {
  BadAnswer,
  ComponentTrouble,
  ContainerEvidence,
  PastAction,
  RefusedRequest,
  RunningContainer,
  WhySource,
  PodHistory,
  FormerPod,
} from '../../explain/judge/question.ts';
import { judgeRequest, type RequestFailure } from '../../explain/judge/request/judge-request.ts';
import type { ApplicationObserver } from './observe-application.ts';
import { containersOf, lastWords, openPortsOf, pastPortsOf, startProblemOf } from './observe-containers.ts';
import { evidenceOf } from './container-evidence.ts';
import type { StoreObserver } from './observe-store.ts';
import { createListIndex } from '../../explain/judge/list-index.ts';
import { componentTroubles } from './component-troubles.ts';
import { wordsOf } from '../../base/sim/decision.ts';
import { secretsAround } from './pod-secrets.ts';
import type { LoggedRequest, RequestLog } from '../../components/network/request-log.ts';
import { ingressVariantOf } from '../presets/ingress-variant.ts';
import type { Machines } from '../wiring/machines.ts';
import { slot } from '../../base/sim/machine.ts';
import { stoppedPods } from '../../components/node/stopped-pods.ts';
import type { EpisodeList } from '../inputs/episode-list.ts';
import { pastActions } from './past-actions.ts';
import { pastPodsOf } from './past-pods.ts';
import { standInsReadBy } from './read-stand-ins.ts';
import { failedRequestsAt, LOOK_BACK_REQUESTS } from './failed-requests.ts';
import { kubeletWaitAt, probeFailureAt } from './kubelet-wait.ts';

export interface WhyParts {
  readonly kernel: Kernel;
  readonly store: StoreObserver;
  readonly application: ApplicationObserver;
  readonly faults: FaultBoard;
  readonly requests: RequestLog;
  readonly machines: Machines;
  readonly episodes: () => EpisodeList;
  /** Whether a process ran at an instant (undefined: now). Undefined if the cluster has no such process. */
  readonly isUp: (process: string, timeUs: Micros | undefined) => boolean | undefined;
}

/** How many steps are searched, newest first. Older refusals are no news. */
const LOOK_BACK_SPANS = 5_000;

const inNamespace = createListIndex<KubeObject>(({ metadata }) => metadata.namespace);

/** `timeUs`: the instant to explain (default: now). */
export function createWhySource(parts: WhyParts, timeUs?: Micros): WhySource {
  let actions: readonly PastAction[] | undefined;
  const sourceAt = (atUs: Micros): WhySource => sourceWithoutActions(parts, atUs);
  return {
    ...sourceWithoutActions(parts, timeUs),
    actions: () => (actions ??= pastActions({ ...parts, episodes: parts.episodes() }, timeUs, sourceAt)),
  };
}

function sourceWithoutActions(parts: WhyParts, timeUs: Micros | undefined): WhySource {
  const source = sourceWithoutRequests(parts, timeUs);
  const judged: Judgements = new WeakMap();
  const judge = (request: LoggedRequest): RequestFailure | undefined => {
    const sender = senderOf(request);
    const isSenderGone = sender !== undefined && parts.store.objectAt(`pods/${sender}`, timeUs) === undefined;
    if (!isSenderGone) return judgeRequest(request, source);
    return judgedOnce(pastFailures, request, () =>
      judgeRequest(request, sourceWithoutRequests(parts, request.startUs)),
    );
  };
  return {
    ...source,
    failedRequests: (object) => failedRequestsAt(parts, timeUs).of(object),
    judgeRequest: (request) => judgedOnce(judged, request, judge),
  };
}

type Judgements = WeakMap<LoggedRequest, RequestFailure | undefined>;

/** The request of a deleted pod needs a model of its own instant, so its result is kept for all later answers. */
const pastFailures: Judgements = new WeakMap();

function judgedOnce(
  known: Judgements,
  request: LoggedRequest,
  judge: (request: LoggedRequest) => RequestFailure | undefined,
): RequestFailure | undefined {
  if (!known.has(request)) known.set(request, judge(request));
  return known.get(request);
}

function sourceWithoutRequests(parts: WhyParts, timeUs: Micros | undefined): WhySource {
  const { kernel, store, application, isUp, faults } = parts;
  const lists = new Map<string, readonly KubeObject[]>();
  const listAll = (plural: string): readonly KubeObject[] => slot(lists, plural, () => store.listAt(plural, timeUs));
  const containers = new Map<KubeObject, readonly RunningContainer[]>();
  const evidence = new Map<KubeObject, readonly ContainerEvidence[]>();
  let troubles: readonly ComponentTrouble[] | undefined;
  const systemPods = (): readonly Pod[] =>
    listAll('pods').filter(({ metadata }) => metadata.namespace === 'kube-system') as Pod[];
  let down: readonly string[] | undefined;
  let newest: ReadonlyMap<string, SpanRecord> | undefined;
  let model: Application | undefined;
  const recent = (): Iterable<SpanRecord> => recentSpans(kernel, timeUs);
  const requests = (): readonly SpanRecord[] => requestSpans(kernel, timeUs);
  return {
    ...recordsAt(parts, timeUs),
    ingressVariant: (isSecond) => ingressVariantOf(parts.machines, isSecond),
    badAnswers: () => badAnswersAt(parts, timeUs ?? kernel.nowUs),
    application: () => (model ??= application.at(timeUs)),
    list: <T extends KubeObject>(plural: string, namespace?: string) =>
      (namespace === undefined ? listAll(plural) : inNamespace(listAll(plural), namespace)) as readonly T[],
    lastWords: (pod, container) => lastWords(kernel, pod, container, timeUs ?? kernel.nowUs),
    startProblem: (pod, container) => startProblemOf(kernel, pod, container),
    containers: (pod) => slot(containers, pod, () => containersOf(kernel, pod, timeUs ?? kernel.nowUs)),
    evidence: (pod) => slot(evidence, pod, () => evidenceOf(kernel, pod, (model ??= application.at(timeUs)).around)),
    standInsRead: (pod) => standInsReadBy(kernel, pod, timeUs ?? kernel.nowUs),
    listening: (pod) => (timeUs === undefined ? openPortsOf(kernel, pod) : pastPortsOf(kernel, pod, timeUs)),
    dateMs: kernel.calendar.dateUs(timeUs ?? kernel.nowUs) / 1000,
    activeFaults: () => faults.causes(timeUs),
    secretsAround: (subject) => secretsAround(store, subject, listAll('secrets')),
    hadFault: (pod, container, finishedAt) => faults.wasActive(`${keyOf(pod)}/${container}`, finishedAt, timeUs),
    continuesRun({ metadata, spec }, status) {
      const node = parts.machines.nodes.find(({ name }) => name === spec.nodeName);
      return node !== undefined && continuesRun(node, metadata.uid, status);
    },
    wasEditedInFirstRun: ({ metadata }, name) =>
      findInPod(kernel, metadata.uid, 'run', (run) => run.name === name && run.container.config.attempt === 0)
        ?.hasSeenUserEdit === true,
    isStopped(process) {
      // The screens ask about every node, and few processes are down.
      down ??= kernel.processes().flatMap(({ name, up }) => (up ? [] : [name]));
      return (timeUs !== undefined || down.some((name) => name.startsWith(process))) && isUp(process, timeUs) === false;
    },
    hasServiceRules: timeUs === undefined ? () => hasServiceRules(parts.machines) : undefined,
    startError(process) {
      newest ??= new Map([...recent()].reverse().map((each) => [each.component, each]));
      const span = newest.get(process);
      if (span === undefined) return undefined;
      return span.kind === 'life' && span.end.code === 1 ? wordsOf(span.end).saw : undefined;
    },
    kubeletTrouble(node) {
      const machine = kernel.machines.find(({ name }) => name === node);
      return machine === undefined || timeUs !== undefined ? undefined : troubleOf(machine);
    },
    componentTroubles: timeUs === undefined ? () => (troubles ??= componentTroubles(kernel, systemPods())) : undefined,
    nodeWithout: (controller) =>
      timeUs === undefined ? machineWithout(kernel.machines, simulatedName(controller))?.name : undefined,
    serverRelease: timeUs === undefined ? store.release : undefined,
    notSimulated(node) {
      const machine = timeUs === undefined ? kernel.machines.find(({ name }) => name === node) : undefined;
      return machine === undefined ? new Map() : notSimulatedOn(machine);
    },
    duplicateManifests(pod) {
      const machine = timeUs === undefined ? kernel.machines.find(({ name }) => name === pod.spec.nodeName) : undefined;
      return machine && duplicatesOf(machine, keyOf(pod));
    },
    lostMachine(node) {
      const machine = kernel.machines.find(({ name }) => name === node);
      // The history of the machines themselves is not known.
      if (machine === undefined || timeUs !== undefined) return undefined;
      return !kernel.isOn(machine) ? 'off' : kernel.isPlugged(machine) ? undefined : 'unplugged';
    },
    rejectedNodes: (pod) => rejectionsIn(schedulingAttemptAt(kernel, pod, timeUs)),
    refusal: (user, pod) =>
      newestRefusal(requests(), { user, pod }, (span) => permissionsChangedSince(store, span.startUs)),
  };
}

export function hasServiceRules({ nodes }: Machines): boolean {
  return nodes.some(({ kernel }) => kernel.has(NETFILTER_SLOT));
}

function recordsAt({ kernel, requests, store }: WhyParts, timeUs: Micros | undefined): PodHistory {
  const atUs = timeUs ?? kernel.nowUs;
  let former: readonly FormerPod[] | undefined;
  const pastPods = new Map<KubeObject, readonly Pod[]>();
  let refused: ReadonlySet<string> | undefined;
  let served: ReturnType<typeof lastGoodRequests> | undefined;
  const dated = (): readonly FormerPod[] =>
    [...stoppedPods(kernel).values()]
      .filter((stop) => stop.atUs <= atUs)
      .map((stop) => ({ pod: stop.pod, dateMs: kernel.calendar.dateUs(stop.atUs) / 1000 }));
  return {
    formerPods: () => (former ??= dated()),
    pastPodsOf: (cronJob) => slot(pastPods, cronJob, () => pastPodsOf(store, cronJob, atUs)),
    kubeletWait: (pod) => kubeletWaitAt(kernel, pod, atUs),
    probeFailure: (pod, container, probe) => probeFailureAt(kernel, pod, container, probe, atUs),
    lastGoodRequestMs(pod, like) {
      served ??= lastGoodRequests(requests.endedBy(atUs, LOOK_BACK_REQUESTS));
      const startUs = served(keyOf(pod), like);
      return startUs === undefined ? undefined : kernel.calendar.dateUs(startUs) / 1000;
    },
    wasEvictionRefused(pod) {
      refused ??= new Set(
        requestSpans(kernel, timeUs)
          .filter(isRefusedEviction)
          .map(({ object }) => object),
      );
      return refused.has(`pods/${keyOf(pod)}/eviction`);
    },
  };
}

/**
 * The detail of the scheduler's newest decision about the pod. Only the trace has those that a later attempt has
 * followed.
 */
function schedulingAttemptAt(kernel: Kernel, { metadata: { uid } }: Pod, timeUs: Micros | undefined): unknown {
  const failed = failedAttempts(kernel).get(uid);
  if (failed !== undefined && failed.atUs <= (timeUs ?? kernel.nowUs)) return failed.detail;
  for (const { kind, end } of recentSpans(kernel, timeUs)) if (kind === 'decide' && end.uid === uid) return end.detail;
  return undefined;
}

function isRefusedEviction({ kind, object, end }: SpanRecord): boolean {
  return kind === 'serve' && (end.code === 429 || end.code === 500) && object.endsWith('/eviction');
}

interface KeptSpans {
  readonly eventCount: number;
  readonly timeUs: Micros | undefined;
  readonly spans: readonly SpanRecord[];
}

const keptSpans = new WeakMap<Kernel, KeptSpans>();

/**
 * Rejected API requests and operators' reads of single objects, newest first. A screen asks about many objects at one
 * instant, so they are searched once.
 */
function requestSpans(kernel: Kernel, timeUs: Micros | undefined): readonly SpanRecord[] {
  const { eventCount } = kernel;
  const kept = keptSpans.get(kernel);
  if (kept?.eventCount === eventCount && kept.timeUs === timeUs) return kept.spans;
  // The requests of programs that run all the time are background work.
  const spans = [...recentSpans(kernel, timeUs), ...recentSpans(kernel, timeUs, 'background')]
    .filter(
      (span) => isRefusedEviction(span) || (span.kind === 'serve' && (span.end.code === 403 || isReadOfOperator(span))),
    )
    .sort((a, b) => b.startUs - a.startUs);
  keptSpans.set(kernel, { eventCount, timeUs, spans });
  return spans;
}

function* recentSpans({ trace }: Kernel, timeUs = Number.POSITIVE_INFINITY, work?: 'background'): Iterable<SpanRecord> {
  let looked = 0;
  for (const record of trace.newestFirst(work === 'background')) {
    if (record.startUs > timeUs) continue;
    if (++looked > LOOK_BACK_SPANS) return;
    yield record;
  }
}

function newestRefusal(
  spans: Iterable<SpanRecord>,
  sender: Sender,
  isOutdated: (span: SpanRecord) => boolean,
): RefusedRequest | undefined {
  const readable = new Set<string>();
  for (const span of spans) {
    if (span.kind !== 'serve' || !isFrom(span, sender)) continue;
    // `pods/default` is a request for a list, or for a new pod.
    const [plural = '', ...names] = span.object.split('/');
    if (span.end.code !== 403) {
      readable.add(plural);
      continue;
    }
    if (isOutdated(span)) return undefined;
    // A simulated operator writes events of its own, and reads single objects if it may not list them. The real one
    // needs neither right.
    if (isFromSimulatedOperator(span) && (plural === 'events' || (span.verb === 'list' && readable.has(plural))))
      continue;
    const kind = findKind(plural);
    const isNamespaced = kind?.namespaced === true;
    const subresource = names[isNamespaced ? 2 : 1];
    const resource = subresource === undefined ? plural : `${plural}/${subresource}`;
    return { verb: span.verb, resource, apiGroup: kind?.group ?? '', namespace: isNamespaced ? (names[0] ?? '') : '' };
  }
  return undefined;
}

interface Sender {
  readonly user: string;
  readonly pod: string | undefined;
}

/** The detail of a `serve` span names the user and its pod (components/apiserver/serve-detail.ts). */
function isFrom({ end }: SpanRecord, { user, pod }: Sender): boolean {
  const detail = end.detail as Partial<Sender> | undefined;
  return detail?.user === user && (pod === undefined || detail.pod === pod);
}

function isReadOfOperator(span: SpanRecord): boolean {
  return span.verb === 'get' && isFromSimulatedOperator(span);
}

function isFromSimulatedOperator({ end }: SpanRecord): boolean {
  return (end.detail as { readonly userAgent?: string } | undefined)?.userAgent?.endsWith('/simulated') === true;
}

const PERMISSIONS = ['rolebindings', 'clusterrolebindings', 'roles', 'clusterroles'];

/** The user may have repaired the permissions after the refusal. */
function permissionsChangedSince(store: StoreObserver, timeUs: Micros): boolean {
  const revision = store.revisionAt(timeUs);
  return PERMISSIONS.some((plural) =>
    store.listAt(plural).some(({ metadata }) => Number(metadata.resourceVersion) > revision),
  );
}

function badAnswersAt({ requests, kernel }: WhyParts, timeUs: Micros): readonly BadAnswer[] {
  return requests.faults
    .at(timeUs)
    .map(({ pod, request }) => ({ pod, request, dateMs: kernel.calendar.dateUs(request.startUs) / 1000 }));
}
