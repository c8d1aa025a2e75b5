// What the readers of all kinds of workloads look at, and what each of them returns.
import { printedStatus } from '../../../api/core/pod/printed-status.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { EndpointSlice } from '../../../api/discovery/endpoint-slice/types.ts';
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Revision } from '../../../clients/kubectl/revisions.ts';
import type { Point, CardAction } from '../../../pictures/inside/box-types.ts';
import type { Lanes, Tone, Words } from '../../../pictures/inside/lane-types.ts';
import type { Member, WorkloadBox } from '../../../pictures/inside/workload/workload-types.ts';
import { STATES, stateWords } from '../../../pictures/legend/states.ts';
import { isOfRevision } from '../../judge/revisions/pod-revision.ts';
import type { Why, WhyAssumption } from '../../judge/why-types.ts';
import { judgedState } from '../../view-model/judged-state.ts';
import { phaseAt, type PodLife, podLives, type PodPhase, revisionsAt } from './pod-lives.ts';
import { requestsTo, servicesBefore, type WorkloadRequest } from './workload-requests.ts';
import { versionAt, type WorkloadSource } from './workload-source.ts';

export interface Situation<T extends KubeObject = KubeObject> {
  readonly source: WorkloadSource<T>;
  readonly workload: T;
  readonly why: Why | undefined;
  /** Newest first. */
  readonly revisions: readonly Revision[];
  readonly lives: readonly PodLife[];
  /** Those that exist at the moment, oldest first. */
  readonly pods: readonly PresentPod[];
  readonly service: Service | undefined;
  readonly requests: readonly WorkloadRequest[];
  /** The simulation does not know what a program does, so nothing is green. */
  readonly isAssumed: boolean;
  /** What is assumed about one of its pods. */
  readonly podAssumption: WhyAssumption | undefined;
}

export interface PresentPod {
  readonly pod: Pod;
  readonly life: PodLife;
  readonly phase: PodPhase;
  readonly member: Member;
}

export interface Message extends Pick<Point, 'sentence' | 'note'> {
  /** It already tells what the judge has found. */
  readonly explainsFinding?: boolean;
}

export interface Reading extends Pick<WorkloadBox, 'status' | 'body'> {
  readonly lanes: Omit<Lanes, 'atUs' | 'nowUs'>;
  readonly message: Message;
  readonly cardActions: readonly (CardAction | false | undefined)[];
}

/** Beyond this, the judge is asked about one pod of each template and status. */
const MAX_JUDGED = 8;

export function situationOf<T extends KubeObject>(source: WorkloadSource<T>): Situation<T> {
  const { atUs, workload } = source;
  const why = source.why(source.object);
  const revisions = revisionsAt(source, atUs);
  const recorded = podLives(source);
  const [service] = servicesBefore(source, recorded);
  const served = servedPods(source, service);
  const present = recorded.filter((life) => phaseAt(life, atUs) !== 'gone');
  const samples = new Map<string, Why | undefined>();
  const judged = new Map<PodLife, PresentPod>();
  for (const life of present) {
    const pod = versionAt(life, atUs) ?? life.last;
    const { name, uid } = pod.metadata;
    const phase = phaseAt(life, atUs);
    const isOld = revisions[0] !== undefined && !isOfRevision(pod, revisions[0]);
    const printed = printedStatus(pod, source.release);
    const group = present.length <= MAX_JUDGED || uid === why?.cause?.object.uid ? uid : `${isOld} ${phase} ${printed}`;
    if (!samples.has(group)) samples.set(group, source.why(`pods/${keyOf(pod)}`));
    const state = stateOf(pod, phase, printed, samples.get(group));
    const member: Member = {
      title: `Pod ${name}`,
      name,
      ...state,
      isOld,
      isServed: served.has(uid),
      opens: { kind: 'pod', name: keyOf(pod) },
    };
    judged.set(life, {
      pod,
      phase,
      member,
      life: phase === 'starting' ? withJudgedStart(life, atUs, state.state) : life,
    });
  }
  const lives = recorded.map((life) => judged.get(life)?.life ?? life);
  const isAssumed = [why, ...samples.values()].some((each) => each?.verdict === 'assumed');
  const podAssumption = [...samples.values()].find((each) => each?.verdict === 'assumed')?.assumptions?.[0];
  const requests = requestsTo(source, lives);
  return {
    source,
    workload,
    why,
    revisions,
    lives,
    pods: [...judged.values()],
    service,
    requests,
    isAssumed,
    podAssumption,
  };
}

export function isCounted({ phase }: Pick<PresentPod, 'phase'>): boolean {
  return phase === 'starting' || phase === 'waiting' || phase === 'warming' || phase === 'ready' || phase === 'failing';
}

function servedPods(source: WorkloadSource, service: Service | undefined): ReadonlySet<string | undefined> {
  const slices = service === undefined ? [] : source.list<EndpointSlice>('endpointslices');
  const own = slices.filter(
    ({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service?.metadata.name,
  );
  const ready = own.flatMap(({ endpoints }) => endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false);
  return new Set(ready.map(({ targetRef }) => targetRef?.uid));
}

/** The status of a pod does not tell a failing probe or a missing volume from a slow start, but the judge does. */
function withJudgedStart(life: PodLife, atUs: number, phase: Member['state']): PodLife {
  if (phase !== 'failing' && phase !== 'waiting') return life;
  const current = life.phases.findLast((each) => each.atUs <= atUs);
  return { ...life, phases: life.phases.map((each) => (each === current ? { ...each, phase } : each)) };
}

function stateOf(
  pod: Pod,
  phase: PodPhase,
  printed: string,
  why: Why | undefined,
): Pick<Member, 'state' | 'status' | 'reason'> {
  const state = judgedState(pod, why);
  const said = (words: Words, tone: Tone = STATES[state].tone) => ({ state, status: { words, tone } });
  const fine = why?.verdict === 'assumed' ? 'assumed' : undefined;
  const isReady = phase === 'ready' || phase === 'warming';
  switch (state) {
    case 'stopping':
      return why?.verdict === 'broken' ? said(stateWords(state, 'stuck'), 'bad') : said(state);
    case 'done':
      return said(state, fine);
    case 'ready':
      if (phase === 'warming') return said(['ready, not yet available', 'just ready'], 'starting');
      return said(pod.spec.restartPolicy === 'Always' ? state : 'running', fine);
    case 'starting':
      return said(state);
    case 'waiting':
    case 'failing':
      if (isReady) return said(['ready, but failing', state]);
      return { ...said(stateWords(state, reasonOf(pod, printed))), reason: reasonOf(pod, printed) };
  }
}

function reasonOf(pod: Pod, printed: string): string {
  if (printed === 'Running') return 'not ready';
  return printed === 'Pending' && !pod.spec.nodeName ? 'no node' : printed;
}
