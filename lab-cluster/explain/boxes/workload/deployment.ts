// Reads a Deployment: its ReplicaSets with their pods, and its pods over time.
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import { hasProgressDeadline, replicasOf } from '../../../components/controllers/deployment/deployment-math.ts';
import type { LaneMoment, Said } from '../../../pictures/inside/lane-types.ts';
import type { SetCard } from '../../../pictures/inside/workload/workload-types.ts';
import { isOfRevision } from '../../judge/revisions/pod-revision.ts';
import { conditionOf } from '../../view-model/loop-row.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { deploymentMessage } from './deployment-point.ts';
import { type Incident, incidentOf } from './incident.ts';
import { chartLane, trafficLanes } from './pod-lanes.ts';
import { ownedLifetimes } from './pod-lives.ts';
import { countsStatus, isUpdating } from './rollout-words.ts';
import { isCounted, type Reading, type Situation } from './situation.ts';
import { changedFields } from './template-fields.ts';
import {
  deletionAction,
  patchAction,
  restartAction,
  scaleAction,
  trafficAction,
  undoAction,
} from './workload-actions.ts';

/** For this long, an arrow also shows the number before. */
const NEWS_US = 5 * SECOND_US;

export function readDeployment(situation: Situation<Deployment>): Reading {
  const { service } = situation;
  const incident = incidentOf(situation, 2 * SECOND_US, deadlineOf(situation));
  const hasAddress = service !== undefined && service.spec.clusterIP !== 'None';
  return {
    status: countsStatus(situation),
    body: {
      form: 'sets',
      sets: setCards(situation),
      service: hasAddress ? { name: service.metadata.name, sends: sendsOf(situation) } : undefined,
    },
    lanes: {
      ...incident,
      moments: [...incident.moments, ...readyMoments(situation, incident)],
      lanes: [chartLane(situation, incident), ...trafficLanes(situation, incident)],
    },
    message: deploymentMessage(situation, incident),
    cardActions: actionsOf(situation),
  };
}

function setCards(situation: Situation<Deployment>): readonly SetCard[] {
  const { source, revisions, pods, workload } = situation;
  const [newest, ...earlier] = revisions;
  const { template, paused } = workload.spec;
  const lifetimes = ownedLifetimes<ReplicaSet>(source, 'replicasets');
  const pending = newest ? changedFields(situation, template, newest.template) : [];
  const previous = earlier.find(({ record }) => replicasOf(record as ReplicaSet) > 0) ?? earlier[0];
  const cards = revisions.map((revision): SetCard => {
    const set = revision.record as ReplicaSet;
    const wanted = replicasOf(set);
    const own = pods.filter(({ pod }) => isOfRevision(pod, revision));
    const isOld = revision !== newest || pending.length > 0;
    const other = isOld ? template : previous?.template;
    const fields = other ? changedFields(situation, revision.template, other) : [];
    const versions = lifetimes.find(({ last }) => last.metadata.uid === set.metadata.uid)?.versions ?? [];
    const changed = versions.findLastIndex(
      ({ timeUs, value }) => timeUs <= source.atUs && replicasOf(value) !== wanted,
    );
    const before = source.atUs - (versions[changed + 1]?.timeUs ?? 0) < NEWS_US ? versions[changed] : undefined;
    const images = revision.images.map((image) => ({
      name: 'image',
      shared: '',
      own: image,
      other: image,
      isBlamed: false,
    }));
    return {
      ...{ name: set.metadata.name, revision: revision.number, isOld, wanted },
      wantedBefore: before && replicasOf(before.value),
      fields: fields.length === 0 ? images : fields.map((field) => ({ ...field, isBlamed: field.isBlamed && !isOld })),
      pods: [...own.filter(isCounted), ...own.filter((each) => !isCounted(each))].map(({ member }) => ({
        ...member,
        isOld,
      })),
      missing: Math.max(0, wanted - own.filter(isCounted).length),
      remark: isOld
        ? 'no pods, kept for a rollback'
        : replicasOf(workload) === 0
          ? 'no pods: replicas is 0'
          : 'no pods',
    };
  });
  const waitsForStop = workload.spec.strategy?.type === 'Recreate' && pods.length > 0;
  const remark = paused
    ? 'waits until the rollout is resumed'
    : waitsForStop
      ? 'waits until all old pods have stopped'
      : 'no ReplicaSet yet';
  const unmade: SetCard = {
    name: '',
    revision: 0,
    isOld: false,
    wanted: 0,
    wantedBefore: undefined,
    fields: pending,
    pods: [],
    missing: 0,
    remark,
  };
  return [...cards.reverse(), ...(newest === undefined || pending.length > 0 ? [unmade] : [])];
}

function sendsOf(situation: Situation): Said {
  const { source, service, pods } = situation;
  const served = pods.filter(({ member }) => member.isServed);
  const old = served.filter(({ member }) => member.isOld).length;
  if (served.length === 0) return { words: 'sends to none of these pods', tone: 'warn' };
  const why = source.why(`services/${service?.metadata.namespace}/${service?.metadata.name}`);
  if (why?.verdict === 'broken')
    return { words: [why.short?.ownState ?? 'has a problem', 'has a problem'], tone: 'bad' };
  if (service?.spec.publishNotReadyAddresses === true) return { words: 'also sends to pods that are not ready' };
  if (old === 0) return { words: 'sends to the ready pods' };
  return { words: old === served.length ? 'sends only to old pods' : 'sends to ready pods, old and new' };
}

function deadlineOf({ source, workload, why }: Situation<Deployment>): LaneMoment | undefined {
  const { status, reason, lastUpdateTime } = conditionOf(workload.status.conditions, 'Progressing') ?? {};
  if (why?.verdict !== 'broken' || !lastUpdateTime || !hasProgressDeadline(workload) || workload.spec.paused)
    return undefined;
  const sinceUs = source.calendar.instantOf(lastUpdateTime);
  if (reason === 'ProgressDeadlineExceeded') return { atUs: sinceUs, words: 'reported as failed', tone: 'bad' };
  if (status === 'False' || reason === 'NewReplicaSetAvailable' || source.atUs < source.nowUs) return undefined;
  return {
    atUs: sinceUs + (workload.spec.progressDeadlineSeconds ?? 0) * SECOND_US,
    words: 'reported as failed',
    tone: 'warn',
  };
}

/** Of the pods that the incident has brought. */
function readyMoments({ lives, isAssumed }: Situation, { fromUs, toUs }: Incident): readonly LaneMoment[] {
  const fresh = lives.filter(({ createdUs }) => createdUs >= fromUs && createdUs <= toUs);
  const times = fresh.flatMap(
    ({ phases }) => phases.find(({ phase }) => phase === 'ready' || phase === 'warming')?.atUs ?? [],
  );
  const atUs = Math.min(...times);
  return atUs > toUs
    ? []
    : [{ atUs, words: fresh.length > 1 ? '1st ready' : 'ready', tone: isAssumed ? 'assumed' : 'good' }];
}

function actionsOf(situation: Situation<Deployment>): Reading['cardActions'] {
  const { workload, why, requests, source } = situation;
  const [deletion, traffic] = [deletionAction(situation), trafficAction(situation)];
  if (workload.spec.paused)
    return [
      patchAction(situation, 'Resume rollout', 'Like kubectl rollout resume.', { spec: { paused: false } }),
      deletion,
    ];
  if (isUpdating(situation) || why?.remedy?.steps[0]?.do === 'roll-back')
    return [undoAction(situation), deletion, traffic];
  if (deletion === undefined || why?.verdict === 'broken')
    return [deletion, replicasOf(workload) === 0 && scaleAction(situation)];
  const isUntested = traffic !== undefined && source.nowUs - (requests.at(-1)?.atUs ?? -Infinity) > NEWS_US;
  return isUntested
    ? [traffic, restartAction(situation), deletion]
    : [restartAction(situation), deletion, traffic ?? scaleAction(situation)];
}
