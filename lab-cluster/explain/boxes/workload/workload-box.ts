// Builds the box of a workload: chooses the reader of its kind, and puts the judge's finding into the picture and the
// card.
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { upperFirst } from '../../../base/text/phrases.ts';
import type { BoxAddress, Point } from '../../../pictures/inside/box-types.ts';
import type { Notice, WorkloadBox } from '../../../pictures/inside/workload/workload-types.ts';
import type { AssumedObjects } from '../../../pictures/legend/assumed-foot.ts';
import type { Icon } from '../../../pictures/paint/icons.ts';
import { withShortNames } from '../../../pictures/legend/short-names.ts';
import { hasFinding, type Why, type WhyAssumption } from '../../judge/why-types.ts';
import { readAutoscaler, type Scaling } from './autoscaler.ts';
import { readCronJob } from './cron-job.ts';
import { readDaemonSet } from './daemon-set.ts';
import { readDeployment } from './deployment.ts';
import { readJob } from './job.ts';
import { isUpdating, unfinishedState } from './rollout-words.ts';
import { type Reading, type Situation, situationOf, type Message } from './situation.ts';
import { readStatefulSet } from './stateful-set.ts';
import { specVersions, type WorkloadSource } from './workload-source.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import type { Cause } from '../../judge/cause.ts';

const KINDS: Readonly<Record<string, { readonly icon: Icon; read(situation: Situation): Reading }>> = {
  Deployment: { icon: 'workload', read: (situation) => readDeployment(situation as Situation<Deployment>) },
  StatefulSet: { icon: 'statefulSet', read: (situation) => readStatefulSet(situation as Situation<StatefulSet>) },
  DaemonSet: { icon: 'daemonSet', read: (situation) => readDaemonSet(situation as Situation<DaemonSet>) },
  Job: { icon: 'job', read: (situation) => readJob(situation as Situation<Job>) },
  CronJob: { icon: 'cronJob', read: (situation) => readCronJob(situation as Situation<CronJob>) },
};
/** The judge's words for these causes say "it" for the pod. */
const TOLD_OF_THE_POD: readonly Cause['name'][] = [
  'terminating',
  'init-container-waits',
  'container-not-started',
  'claim-unbound',
  'no-provisioner',
  'volume-not-mounted',
];
const OF_PROGRAMS: readonly WhyAssumption['name'][] = [
  'unknown-image',
  'stand-in-image',
  'built-image',
  'unknown-program',
];
const OF_SURROUNDINGS: readonly WhyAssumption['name'][] = ['stand-in', 'substitute', 'unsimulated-controller'];
const TONES = { works: 'plain', waiting: 'waiting', broken: 'bad', assumed: 'assumed' } as const;
/** Each healthy rollout has findings that pass. The picture names one only when no pod has changed for this long. */
const STALLED_US = 15 * SECOND_US;

/** The source of an autoscaler without a known workload is the autoscaler itself. */
export function workloadBoxOf(
  source: WorkloadSource,
  address: BoxAddress,
  scaling: Scaling | undefined,
): WorkloadBox | undefined {
  const { workload, object, look, atUs, nowUs } = source;
  const situation = situationOf(source);
  const shown = scaling && (address.name === scaling.object || showsAutoscaler(situation)) ? scaling : undefined;
  const reading = shown ? readAutoscaler(situation, shown) : KINDS[workload.kind]?.read(situation);
  if (reading === undefined) return undefined;
  const subject = shown && situation.why?.verdict !== 'broken' ? shown.object : object;
  const why = source.why(subject);
  const { sentence, note } =
    (reading.message.explainsFinding
      ? undefined
      : findingMessage(situation, why, subject === scaling?.object ? 'autoscaler' : workload.kind)) ?? reading.message;
  const icon = KINDS[workload.kind]?.icon ?? 'workload';
  const toAutoscaler =
    scaling && !shown && ({ label: 'Open the autoscaler', open: { kind: 'workload', name: scaling.object } } as const);
  const cardActions = reading.cardActions
    .toSpliced(1, 0, toAutoscaler)
    .filter((cardAction) => typeof cardAction === 'object');
  const thinned = reading.lanes.fromUs < source.completeFromUs ? ' Only snapshots remain of the earlier history.' : '';
  const point: Point = {
    tone: TONES[why?.verdict ?? 'works'],
    badge: 'controllers',
    icon: shown ? 'autoscaler' : icon,
    sentence,
    note: note + thinned,
    cardActions,
  };
  const owner = controllerOf(workload);
  const assumed = assumedOf(situation, why);
  return {
    ...{ kind: 'workload', address, atUs, object, look, icon, point },
    title: `${workload.kind} ${workload.metadata.name}`,
    parent:
      owner?.kind === 'CronJob'
        ? {
            label: owner.name,
            address: { kind: 'workload', name: `cronjobs/${workload.metadata.namespace}/${owner.name}` },
          }
        : undefined,
    subject: { object: subject },
    autoscaler: scaling?.object,
    status: reading.status,
    notice: noticeOf(situation, why) ?? noticeOf(situation, situation.why) ?? assumed.notice,
    assumed: assumed.foot,
    body: reading.body,
    lanes: { ...reading.lanes, atUs, nowUs },
  };
}

/** During a rollout or a problem, the ReplicaSets take its place. */
function showsAutoscaler(situation: Situation): boolean {
  const { workload, why } = situation;
  return (
    workload.kind === 'Deployment' &&
    why?.verdict !== 'broken' &&
    why?.cause?.name !== 'paused' &&
    !isUpdating(situation)
  );
}

function hasNews({ source: { atUs, life }, lives }: Situation, why: Why): boolean {
  if (!hasFinding(why) || why.standing === 'past') return false;
  if (why.verdict === 'broken' || why.standing !== 'transient') return true;
  const changesUs = [
    ...specVersions(life).map(({ timeUs }) => timeUs),
    ...lives.flatMap(({ phases }) => phases.map((each) => each.atUs)),
  ];
  return !changesUs.some((changeUs) => changeUs <= atUs && atUs - changeUs < STALLED_US);
}

function noticeOf(situation: Situation, why: Why | undefined): Notice | undefined {
  const { source } = situation;
  if (why === undefined || !hasNews(situation, why)) return undefined;
  const { because = why.because, cause, headline, limit, foreseen } = why.short ?? {};
  // The scheduler's message names no label, taint or amount.
  const step = why.steps[why.outcome === undefined ? 0 : 1];
  const lacksNode =
    why.cause?.name === 'no-node' ||
    (why.cause?.name === 'unschedulable' && why.cause.mistake?.name !== 'missing-claim');
  const detailed = step !== undefined && lacksNode ? `${headline}. ${step}` : undefined;
  const held = why.cause?.name === 'pod-outdated' ? [`${headline}: ${because}`, headline] : [];
  const ofPod =
    why.cause?.object.kind === 'Pod' && TOLD_OF_THE_POD.includes(why.cause.name)
      ? `Pod ${why.cause.object.name}: ${because}`
      : undefined;
  const brief = [cause, headline].map((text) => text && (limit ? `${text} (perhaps only in this simulation)` : text));
  return {
    words: [foreseen, detailed, ...held, ofPod, because, ...brief].flatMap((text) => (text ? asSentence(text) : [])),
    tone: unfinishedState({ ...situation, why }) === 'failing' && why.verdict === 'broken' ? 'bad' : 'warn',
    place:
      why.place?.object.uid === source.workload.metadata.uid
        ? { object: source.object, path: why.place.path }
        : undefined,
  };
}

/** An assumption is said once: at the foot, or in the head if it takes a sentence of its own. */
function assumedOf(
  situation: Situation,
  why: Why | undefined,
): { readonly foot?: AssumedObjects; readonly notice?: Notice } {
  const { podAssumption, workload, pods } = situation;
  if (situation.why?.cause?.name === 'not-simulated' && pods.some(({ phase }) => phase === 'failing'))
    return {
      notice: {
        words: 'Kubelab cannot run this program, so its pods fail here. They may work in a real cluster.',
        tone: 'assumed',
      },
    };
  // A doubt about a finding makes no sense without that finding.
  const own = why?.verdict === 'assumed' && why.short?.limit === undefined ? why.assumptions?.[0] : undefined;
  // While the workload is on its way, only its pods have a verdict that names the assumption.
  const assumption = own ?? podAssumption;
  if (assumption === undefined) return {};
  if (OF_PROGRAMS.includes(assumption.name)) return { foot: { programs: [workload.metadata.name] } };
  if (own === undefined || OF_SURROUNDINGS.includes(own.name)) return { foot: { programs: [], others: 1 } };
  return { notice: { words: [own.text, own.summary].map(asSentence), tone: 'assumed' } };
}

/** The picture has the cause, so the card says what it means. */
function findingMessage(situation: Situation, why: Why | undefined, kind: string): Message | undefined {
  if (why?.short === undefined || !hasNews(situation, why) || why.standing === 'transient') return undefined;
  // Without a pod there is no symptom, and the headline would only repeat the picture.
  const advice = why.verdict === 'broken' && situation.lives.length === 0 ? why.repair : undefined;
  const note = asSentence(advice === undefined ? why.short.headline : advice.text);
  const old = situation.pods.filter(({ member }) => member.isOld);
  const oldFailToo =
    old.length > 0 && old.every(({ member }) => member.state === 'failing' || member.state === 'waiting');
  if (why.outcome !== undefined)
    return {
      sentence: [{ strong: why.outcome }],
      note: oldFailToo ? 'So a rollback may not help.' : 'Kubernetes never undoes a rollout for you.',
    };
  return { sentence: [`This ${kind} `, { strong: why.short.ownState }, '.'], note };
}

/** The name of a field keeps its small first letter. */
function asSentence(clause: string): string {
  const text = `${withShortNames(clause).replace(/\.$/, '')}.`;
  return /^[a-z]+[ ,]/.test(text) ? upperFirst(text) : text;
}
