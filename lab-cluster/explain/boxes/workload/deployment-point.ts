// What the card of a Deployment says, unless the judge has found a problem.
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import { controllerOf } from '../../../api/shared/object/object.ts';
import { counted } from '../../../base/text/phrases.ts';
import { replicasOf } from '../../../components/controllers/deployment/deployment-math.ts';
import { isOfRevision } from '../../judge/revisions/pod-revision.ts';
import { boundsOf } from './pod-chart.ts';
import { minReadySecondsOf, phaseAt } from './pod-lives.ts';
import { isRolling, isUpdating, lossNote } from './rollout-words.ts';
import { isCounted, type Situation, type Message } from './situation.ts';
import { templateDifferences } from './template-fields.ts';
import { specVersions, type TimeWindow } from './workload-source.ts';

export function deploymentMessage(situation: Situation<Deployment>, window: TimeWindow): Message {
  const message = rolloutMessage(situation) ?? restMessage(situation, window);
  return { ...message, note: lossNote(situation, window) ?? message.note };
}

function rolloutMessage(situation: Situation<Deployment>): Message | undefined {
  const { workload, pods, revisions } = situation;
  const { paused, strategy, template } = workload.spec;
  if (paused)
    return {
      sentence: ['The rollout is ', { strong: 'paused' }, '.'],
      note: 'It still scales, but a new template has to wait.',
    };
  const isPending = revisions[0] !== undefined && templateDifferences(template, revisions[0].template).length > 0;
  if (
    strategy?.type === 'Recreate' &&
    (isPending || (isUpdating(situation) && !pods.some(({ member }) => !member.isOld && member.state === 'ready')))
  )
    return {
      sentence: ['Recreate ', { strong: 'stops all old pods first' }, '.'],
      note: 'Nothing serves until a new pod is ready.',
    };
  if (isPending)
    return {
      sentence: ['The template has changed, so ', { strong: 'a rollout begins' }, '.'],
      note: 'Each template has its own ReplicaSet.',
    };
  if (!isRolling(situation)) return undefined;
  const old = pods.filter((each) => each.member.isOld && isCounted(each));
  const { maxSurge = 0, maxUnavailable = 0 } = boundsOf(workload);
  const seconds = minReadySecondsOf(workload);
  const word = seconds > 0 ? 'available' : 'ready';
  const limits = `Limits: at most ${counted(maxSurge, 'pod')}, at least ${maxUnavailable} ${word}.`;
  const note = pods.some(({ phase }) => phase === 'warming')
    ? `A pod is available once it has been ready for ${seconds} s.`
    : limits;
  if (new Set(old.map(({ pod }) => controllerOf(pod)?.uid)).size > 1)
    return {
      sentence: ['A newer template ', { strong: 'has taken over the rollout' }, '.'],
      note: 'All earlier ReplicaSets count as old, and shrink.',
    };
  const missing = maxUnavailable + 1 - pods.filter(({ phase }) => phase === 'ready').length;
  if (missing <= 0) return { sentence: [`Enough pods are ${word}, so `, { strong: 'an old one can stop' }, '.'], note };
  const single = replicasOf(workload) === 1 ? 'The old pod ' : 'The last old pod ';
  const subject = old.length === 1 ? single : `${old.length} old pods `;
  const readyNew = pods.filter(({ member, phase }) => !member.isOld && phase === 'ready').length;
  // An old pod that is not available can go earlier.
  const needsSeveral = missing > 1 && old.every(({ phase }) => phase === 'ready');
  const awaited = needsSeveral ? `${readyNew + missing} new ones are` : `${readyNew > 0 ? 'another' : 'a'} new one is`;
  return {
    sentence: [subject, { strong: `${old.length === 1 ? 'waits' : 'wait'} until ${awaited} ${word}` }, '.'],
    note: shrinkNote(situation) ?? note,
  };
}

/** The `replicas` of an applied file overrule an autoscaler, and no limit of the rollout protects those pods. */
function shrinkNote({ source, workload }: Situation<Deployment>): string | undefined {
  const versions = source.life.versions.filter(({ timeUs }) => timeUs <= source.atUs).map(({ value }) => value);
  const index = versions.findLastIndex(({ spec }) => !deepEqual(spec.template, workload.spec.template));
  const [before, after] = [versions[index], versions[index + 1]];
  if (before === undefined || after === undefined || replicasOf(after) >= replicasOf(before)) return undefined;
  return `The update also set replicas from ${replicasOf(before)} to ${replicasOf(after)}.`;
}

function restMessage(
  { workload, pods, revisions, lives, source }: Situation<Deployment>,
  { fromUs }: TimeWindow,
): Message {
  const wanted = replicasOf(workload);
  const [newest] = revisions;
  const ready = pods.filter(({ phase }) => phase === 'ready' || phase === 'warming').length;
  if (wanted === 0)
    return {
      sentence: ['It is ', { strong: 'scaled to 0' }, '.'],
      note: 'Its ReplicaSet stays, and keeps the template.',
    };
  if (ready !== wanted || newest === undefined) {
    const sentence = [
      `It wants ${counted(wanted, 'pod')}, and `,
      { strong: `${ready} ${ready === 1 ? 'is' : 'are'} ready` },
      '.',
    ];
    return { sentence, note: 'The ReplicaSet adds or removes pods until it has that many.' };
  }
  const left = lives.filter(
    (life) =>
      life.createdUs <= source.atUs &&
      isCounted({ phase: phaseAt(life, Math.max(fromUs, life.createdUs)) }) &&
      !isCounted({ phase: phaseAt(life, source.atUs) }),
  );
  if (left.some(({ last }) => !isOfRevision(last, newest))) {
    const note = revisions.length > 1 ? 'The old ReplicaSet stays, so you can roll back.' : '';
    return {
      sentence: [
        wanted === 1 ? 'The pod now runs ' : 'All pods now run ',
        { strong: `revision ${newest.number}` },
        '.',
      ],
      note,
    };
  }
  const isScaled = specVersions(source.life).some(({ timeUs }) => timeUs >= fromUs && timeUs <= source.atUs);
  if (left.length > 0 && !isScaled && pods.some(({ life }) => life.createdUs > fromUs))
    return {
      sentence: ['The ReplicaSet ', { strong: `has replaced ${counted(left.length, 'pod')}` }, '.'],
      note: 'A replacement is a new pod, with a new name.',
    };
  return {
    sentence: ['One ReplicaSet ', { strong: `keeps ${counted(wanted, 'pod')} running` }, '.'],
    note: 'Only a new template starts a rollout.',
  };
}
