// Reads a StatefulSet: one column for each ordinal, with its pod and its claims.
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import type { PersistentVolumeClaim } from '../../../api/core/persistent-volume-claim/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import {
  claimName,
  firstOrdinal,
  isWanted,
  ordinalOf,
  podName,
  replicasOf,
} from '../../../components/controllers/statefulset/statefulset-pods.ts';
import type { Lane, Said } from '../../../pictures/inside/lane-types.ts';
import type { Column, ColumnBase } from '../../../pictures/inside/workload/workload-types.ts';
import { partitionOf, strategyHold } from '../../judge/revisions/pod-revision.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { type Incident, incidentOf } from './incident.ts';
import { chartLane, MAX_PLACE_LANES, placeLane, trafficLanes } from './pod-lanes.ts';
import type { PodLife } from './pod-lives.ts';
import { countsStatus, isUpdating, lossNote, updateFields } from './rollout-words.ts';
import type { PresentPod, Reading, Situation, Message } from './situation.ts';
import { deletionAction, patchAction, restartAction, scaleAction, undoAction } from './workload-actions.ts';
import { type Lifetime, versionAt } from './workload-source.ts';

interface Ordinal {
  readonly number: number;
  readonly name: string;
  readonly present: PresentPod | undefined;
  readonly lives: readonly PodLife[];
  readonly claims: readonly Lifetime<PersistentVolumeClaim>[];
  /** The pod that the present one has replaced during the incident. */
  readonly former: PodLife | undefined;
}

const MAX_WANTED_COLUMNS = 2000;
const PASSING_VOLUMES = ['emptyDir', 'ephemeral', 'configMap', 'secret', 'projected', 'downwardAPI', 'image'];

export function readStatefulSet(situation: Situation<StatefulSet>): Reading {
  const { workload: set, source } = situation;
  const incident = incidentOf(situation, 45 * SECOND_US);
  const all = ordinalsOf(situation, incident);
  const ordinals = all.filter(({ number, present, claims }) => isWanted(set, number) || present || claims.length > 0);
  const hasUpdate = isUpdating(situation);
  const replaced = ordinals.filter(({ former, present }) => former && present?.phase === 'ready');
  const returned = hasUpdate
    ? undefined
    : replaced.sort((a, b) => (a.former?.goneUs ?? 0) - (b.former?.goneUs ?? 0)).at(-1);
  const unready = ordinals.find(({ number, present }) => isWanted(set, number) && present?.phase !== 'ready');
  const blocker = set.spec.podManagementPolicy === 'Parallel' ? undefined : unready;
  const hasDns = source
    .list<Service>('services')
    .some(({ metadata, spec }) => metadata.name === set.spec.serviceName && spec.clusterIP === 'None');
  const partition = partitionOf(set);
  const held = ordinals.filter(({ number }) => number - firstOrdinal(set) < partition).length;
  const message = messageOf(situation, ordinals, returned, blocker);
  const lower = Math.min(partition, replicasOf(set)) - 1;
  const label = `Set partition to ${lower}`;
  const lowering = patchAction(situation, label, 'Lets the update reach one more pod.', {
    spec: { updateStrategy: { rollingUpdate: { partition: lower } } },
  });
  const isBroken = situation.why?.verdict === 'broken';
  return {
    status: countsStatus(situation),
    body: {
      form: 'columns',
      columns: ordinals.map((each) =>
        columnOf(situation, each, { isMarked: each === returned, blocker, hasDns, hasUpdate }),
      ),
      fields: updateFields(situation),
      divider: partition > 0 ? { index: held, words: `partition ${partition}` } : undefined,
      caption: captionOf(set),
    },
    lanes: { ...incident, ...lanesOf(situation, all, incident, returned) },
    message: { ...message, note: lossNote(situation, incident) ?? message.note },
    cardActions: hasUpdate
      ? [
          isBroken ? undoAction(situation) : lower >= 0 && lowering,
          deletionAction(situation),
          !isBroken && undoAction(situation),
        ]
      : [deletionAction(situation), scaleAction(situation), restartAction(situation)],
  };
}

function ordinalsOf(
  { source, workload: set, lives, pods }: Situation<StatefulSet>,
  { fromUs, toUs }: Incident,
): readonly Ordinal[] {
  const numberOf = ({ metadata }: PersistentVolumeClaim): number => Number(/\d+$/.exec(metadata.name)?.[0]);
  const isOwn = (claim: PersistentVolumeClaim): boolean =>
    (set.spec.volumeClaimTemplates ?? []).some((each) => claimName(set, each, numberOf(claim)) === claim.metadata.name);
  const claims = source
    .lifetimes('persistentvolumeclaims', isOwn)
    .filter(({ createdUs, goneUs }) => createdUs <= source.atUs && source.atUs < goneUs)
    .map((life) => ({ life, number: numberOf(life.last) }));
  const recent = lives
    .filter(({ goneUs, createdUs }) => goneUs >= fromUs && createdUs <= Math.max(toUs, source.atUs))
    .map((life) => ({ life, number: ordinalOf(set, life.last) }));
  const wanted = Array.from(
    { length: Math.min(MAX_WANTED_COLUMNS, replicasOf(set)) },
    (_, index) => firstOrdinal(set) + index,
  );
  const numbers = new Set([...wanted, ...[...recent, ...claims].flatMap(({ number }) => number ?? [])]);
  const byName = new Map(pods.map((each) => [each.member.name, each]));
  return [...numbers]
    .sort((a, b) => a - b)
    .map((number) => {
      const name = podName(set, number);
      const present = byName.get(name);
      const own = recent.filter((each) => each.number === number).map(({ life }) => life);
      const former = present && own[own.indexOf(present.life) - 1];
      return {
        number,
        name,
        present,
        former,
        lives: own,
        claims: claims.filter((each) => each.number === number).map(({ life }) => life),
      };
    });
}

function keepsClaims({ claims, former }: Ordinal): boolean {
  return former !== undefined && claims.length > 0 && claims.every(({ createdUs }) => createdUs < former.goneUs);
}

interface Among {
  readonly isMarked: boolean;
  /** The first ordinal that is not ready, if the others wait for it. */
  readonly blocker: Ordinal | undefined;
  readonly hasDns: boolean;
  readonly hasUpdate: boolean;
}

function columnOf(
  situation: Situation<StatefulSet>,
  ordinal: Ordinal,
  { isMarked, blocker, hasDns, hasUpdate }: Among,
): Column {
  const { workload: set } = situation;
  const { number, name, present, former } = ordinal;
  const base = set.spec.volumeClaimTemplates?.length ? claimOf(situation, ordinal) : present && storageOf(present.pod);
  const shared = {
    name,
    isMarked,
    base: base && isMarked && keepsClaims(ordinal) ? { ...base, link: 'same claim' } : base,
  };
  if (present === undefined) {
    const words =
      blocker && blocker.number < number
        ? [`waits for ${blocker.name}`, `waits for pod ${blocker.number}`]
        : 'not created';
    return {
      ...shared,
      members: [],
      details: [],
      urgency: 1,
      status: isWanted(set, number) ? { words, tone: 'warn' } : { words: 'scaled away' },
    };
  }
  const { member, pod } = present;
  const ip = pod.status.podIP;
  const isNewIp = isMarked && former?.versions.every(({ value }) => value.status.podIP !== ip) === true;
  const host = `${name}.${set.spec.serviceName}`;
  return {
    ...shared,
    members: [member],
    status: member.status,
    details: [
      ...(ip ? [isNewIp ? [`new IP ${ip}`, `new: ${ip}`, 'new IP'] : ip] : []),
      ...(hasDns && present.phase === 'ready' ? [[`DNS: ${host}`, host, 'has a DNS name']] : []),
    ],
    badge: member.isOld ? 'old' : hasUpdate || isMarked ? 'new' : undefined,
    urgency: member.state === 'failing' ? 3 : isMarked || member.state !== 'ready' ? 2 : 0,
  };
}

function claimOf(
  { source, workload }: Situation<StatefulSet>,
  { claims, present, number }: Ordinal,
): ColumnBase | undefined {
  const all = claims.flatMap((life) => versionAt(life, source.atUs) ?? []);
  const claim = all.find(({ status }) => status.phase !== 'Bound') ?? all[0];
  if (claim === undefined) return undefined;
  const detail = (): Said => {
    if (claim.metadata.deletionTimestamp !== undefined) return { words: 'Terminating', tone: 'warn' };
    if (claim.status.phase !== 'Bound') return { words: claim.status.phase ?? 'Pending', tone: 'warn' };
    if (present === undefined)
      return isWanted(workload, number)
        ? { words: 'kept' }
        : { words: ['kept, without a pod', 'kept, no pod'], tone: 'warn' };
    return {
      words: `${claim.status.capacity?.['storage'] ?? 'Bound'}${all.length > 1 ? `, +${all.length - 1} more` : ''}`,
    };
  };
  const { name } = claim.metadata;
  const template = name.slice(0, -podName(workload, number).length);
  return { icon: 'claim', name: [name, `${template}…-${number}`, `claim ${number}`], detail: detail() };
}

/** Where the pod of a set without volumeClaimTemplates has its files. */
function storageOf({ spec: { volumes = [] } }: Pod): ColumnBase {
  const claim = volumes.find((volume) => volume.persistentVolumeClaim)?.persistentVolumeClaim?.claimName;
  if (claim !== undefined)
    return { icon: 'claim', name: claim, detail: { words: ['the same for all pods', 'shared'] } };
  const lasting = volumes
    .flatMap((volume) => Object.keys(volume))
    .find((key) => key !== 'name' && !PASSING_VOLUMES.includes(key));
  const words =
    lasting === undefined
      ? ['its files go with the pod', 'files are not kept']
      : [`a volume of type ${lasting}`, lasting];
  return { icon: 'claim', name: 'no lasting claim', detail: { words }, isAbsent: true };
}

function captionOf({ spec }: StatefulSet): string {
  if (!spec.volumeClaimTemplates?.length) return 'Without volumeClaimTemplates, no pod gets a claim of its own';
  return spec.persistentVolumeClaimRetentionPolicy?.whenScaled === 'Delete'
    ? 'Claims outlive their pods, but scaling down deletes them'
    : 'Claims outlive their pods';
}

function lanesOf(
  situation: Situation<StatefulSet>,
  ordinals: readonly Ordinal[],
  incident: Incident,
  returned: Ordinal | undefined,
): Pick<Reading['lanes'], 'lanes' | 'links'> {
  const traffic = situation.requests.length > 0 ? trafficLanes(situation, incident) : [];
  if (ordinals.length > MAX_PLACE_LANES || ordinals.length === 0)
    return { lanes: [chartLane(situation, incident), ...traffic] };
  const kept = returned && keepsClaims(returned) ? returned.claims.slice(0, 1) : [];
  const ofClaims = kept.map(({ last, createdUs, goneUs }): Lane => {
    const bar = {
      fromUs: createdUs,
      toUs: Math.min(goneUs, situation.source.nowUs),
      tone: 'store',
      words: 'one claim all along',
    } as const;
    return { id: 'claim', name: [last.metadata.name, 'its claim'], bars: [bar], summary: { words: 'kept' } };
  });
  const links = ordinals.flatMap(({ name, lives: [first] }, index) => {
    const before = ordinals[index - 1];
    if (before === undefined || first === undefined || situation.workload.spec.podManagementPolicy === 'Parallel')
      return [];
    const follows = before.lives.some(({ phases }) =>
      phases.some(({ phase, atUs }) => phase === 'ready' && Math.abs(first.createdUs - atUs) < SECOND_US / 2),
    );
    return follows ? [{ atUs: first.createdUs, from: before.name, to: name, tone: 'decide' } as const] : [];
  });
  const ofPods = ordinals.map(({ name, number, lives }) => ({
    ...placeLane(situation, name, lives, incident),
    name: [name, `pod ${number}`],
  }));
  return { lanes: [...ofPods, ...ofClaims, ...traffic], links };
}

function updateMessage(set: StatefulSet, blocker: Ordinal | undefined): Message {
  const note = 'The old pod stops before a new one starts.';
  if (blocker?.present?.member.isOld && blocker.present.phase === 'starting')
    return { sentence: ['The update ', { strong: `waits until ${blocker.name} is ready` }, '.'], note };
  if (replicasOf(set) === 1)
    return {
      sentence: ['The update ', { strong: 'stops the only pod first' }, '.'],
      note: 'Nothing serves until the new one is ready.',
    };
  return { sentence: ['The update goes ', { strong: 'from the highest ordinal down' }, '.'], note };
}

function messageOf(
  situation: Situation<StatefulSet>,
  ordinals: readonly Ordinal[],
  returned: Ordinal | undefined,
  blocker: Ordinal | undefined,
): Message {
  const { workload: set } = situation;
  const note =
    set.spec.podManagementPolicy === 'Parallel'
      ? 'With Parallel, pods start and stop together.'
      : 'Pods start in order. The highest stops first.';
  if (isUpdating(situation) && strategyHold(set) !== 'on-delete') return updateMessage(set, blocker);
  const waiting =
    blocker &&
    ordinals.find(({ number, present }) => number > blocker.number && isWanted(set, number) && present === undefined);
  if (blocker && waiting) return { sentence: [`${waiting.name} `, { strong: `waits for ${blocker.name}` }, '.'], note };
  if (returned)
    return {
      sentence: [
        `${returned.name} came back with `,
        { strong: keepsClaims(returned) ? 'its name and its claim' : 'the same name' },
        '.',
      ],
      note,
    };
  const left = ordinals.find(({ number, present }) => !isWanted(set, number) && present === undefined);
  if (left && set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete')
    return {
      sentence: [`${left.name} is gone, but `, { strong: 'its claim stays' }, '.'],
      note: 'If you scale up, the pod gets it back.',
    };
  return {
    sentence: [
      'Each pod has ',
      { strong: set.spec.volumeClaimTemplates?.length ? 'a fixed name and its own claim' : 'a fixed name' },
      '.',
    ],
    note,
  };
}
