// Reads a Job: the two counters that its tries fill, and its pods and back-offs over time.
import { finishedCondition } from '../../../api/batch/job/finished.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { Lane, LaneMark, LaneMoment, Said } from '../../../pictures/inside/lane-types.ts';
import type { Counter, JobBody, JobTry } from '../../../pictures/inside/workload/workload-types.ts';
import { STATES } from '../../../pictures/legend/states.ts';
import { minutesLeft } from '../../../pictures/time-left.ts';
import { SECOND_US } from '../pod/pod-facts.ts';
import { skipAction } from '../pod/point/situation.ts';
import { actionMoments, withMoments } from './incident.ts';
import { type BackOff, backOffsOf, endedTry, type PodEnd, podEnds, restartCountOf, restartTries } from './job-tries.ts';
import { chartLane, phaseBars } from './pod-lanes.ts';
import { isCounted, type Reading, type Situation, type Message } from './situation.ts';
import { deletionAction, suspensionAction } from './workload-actions.ts';
import { versionAt } from './workload-source.ts';

interface Course {
  readonly ends: readonly PodEnd[];
  readonly backOffs: readonly BackOff[];
  /** The back-off at the moment. */
  readonly waiting: BackOff | undefined;
  readonly restarts: readonly JobTry[];
}

export function readJob(situation: Situation<Job>): Reading {
  const { source, workload: job, lives, pods } = situation;
  const { atUs } = source;
  const ends = podEnds(situation);
  const backOffs = backOffsOf(situation, ends);
  const end = finishedCondition(job);
  const waiting =
    end || job.spec.suspend ? undefined : backOffs.find(({ fromUs, toUs }) => fromUs <= atUs && atUs < toUs);
  // Only the restarts of running pods count. The Job deletes those pods when it fails.
  const hasGivenUp = end?.type === 'Failed' || pods.some(({ phase }) => phase === 'stopping');
  const restarted = hasGivenUp
    ? lives.flatMap((life) => versionAt(life, atUs) ?? [])
    : pods.filter(isCounted).map(({ pod }) => pod);
  const restarts = restartsInPlace(job)
    ? restarted.filter(({ status }) => status.phase !== 'Succeeded').flatMap(restartTries)
    : [];
  const course = { ends, backOffs, waiting, restarts };
  return {
    status: statusOf(situation),
    body: bodyOf(situation, course),
    lanes: lanesOf(situation, course),
    message: messageOf(situation, course),
    cardActions: end
      ? []
      : [
          job.spec.suspend === true && suspensionAction(situation, 'Resume'),
          skipAction(waiting?.toUs),
          deletionAction(situation),
        ],
  };
}

function restartsInPlace({ spec }: Job): boolean {
  return spec.template.spec.restartPolicy === 'OnFailure';
}

function statusOf({ workload: job, why, isAssumed }: Situation<Job>): Said {
  const { completions = 1, suspend, parallelism = 1, template } = job.spec;
  const end = finishedCondition(job);
  const done = `${job.status.succeeded ?? 0} of ${completions} done`;
  if (end?.type === 'Complete') return { words: `${done} · Complete`, tone: isAssumed ? 'assumed' : STATES.done.tone };
  const reason = end?.reason === 'DeadlineExceeded' ? `deadline of ${job.spec.activeDeadlineSeconds} s` : end?.reason;
  if (end) return { words: [`${done} · Failed: ${reason}`, `${done} · Failed`], tone: 'bad' };
  if (suspend) return { words: `${done} · suspended`, tone: 'warn' };
  const setting = parallelism === 1 ? `restartPolicy: ${template.spec.restartPolicy}` : `parallelism: ${parallelism}`;
  return { words: [`${done} · ${setting}`, done], tone: why?.verdict === 'broken' ? 'bad' : undefined };
}

function bodyOf(situation: Situation<Job>, { ends, backOffs, waiting, restarts }: Course): JobBody {
  const { source, workload: job, pods } = situation;
  const { completions, backoffLimit = 0, backoffLimitPerIndex } = job.spec;
  const { succeeded = 0, failed = 0 } = job.status;
  const waitBefore = (createdUs: number): string | undefined =>
    backOffs.find(({ toUs }) => toUs <= createdUs && createdUs - toUs < 2 * SECOND_US)?.words || undefined;
  const past = ends.filter(({ atUs }) => atUs <= source.atUs);
  const successes = past.filter(({ hasFailed }) => !hasFailed).map((end) => endedTry(situation, end));
  const failures = past
    .filter(({ hasFailed }) => hasFailed)
    .map((end) => ({ ...endedTry(situation, end), wait: waitBefore(end.life.createdUs) }));
  const running = pods.filter(isCounted).map(({ member }) => ({ ...member, hasEnded: false }));
  const due: readonly JobTry[] = waiting
    ? [
        {
          title: 'The next pod',
          name: '',
          state: 'none',
          status: { words: `in ${minutesLeft(waiting.toUs - source.atUs)}`, tone: 'warn' },
          hasEnded: false,
          wait: waiting.words || undefined,
        },
      ]
    : [];
  const field = (name: string, value: number | undefined): Pick<Counter, 'name' | 'place'> => ({
    name:
      value === undefined
        ? ['completions: not set', 'one success']
        : [`${name}: ${value}`, `${name === 'backoffLimitPerIndex' ? 'per index' : 'up to'}: ${value}`],
    place: { object: source.object, path: ['spec', name] },
  });
  const shared = {
    form: 'job',
    successes: {
      ...field('completions', completions),
      count: succeeded,
      slots: completions ?? 1,
      tries: [...successes, ...running],
    },
  } as const;
  const tries = [...failures, ...due];
  if (backoffLimitPerIndex !== undefined)
    return {
      ...shared,
      failures: { ...field('backoffLimitPerIndex', backoffLimitPerIndex), count: failed, slots: failed, tries },
      end: `${counted(backoffLimitPerIndex + 1, 'failure')} will end an index`,
    };
  const limit = { ...field('backoffLimit', backoffLimit), slots: backoffLimit };
  if (restartsInPlace(job) && (restarts.length > 0 || failures.length === 0))
    return {
      ...shared,
      failures: { ...limit, count: restarts.length, tries: restarts },
      end: `restart ${Math.max(1, backoffLimit)} ends the Job`,
    };
  return { ...shared, failures: { ...limit, count: failed, tries }, end: `failure ${backoffLimit + 1} ends the Job` };
}

function lanesOf(situation: Situation<Job>, { ends, backOffs }: Course): Reading['lanes'] {
  const { source, workload: job, lives, isAssumed } = situation;
  const fromUs = source.life.createdUs;
  const good = isAssumed ? 'assumed' : 'good';
  const finished = source.life.versions.find(({ value }) => finishedCondition(value));
  const isComplete = finishedCondition(source.life.last)?.type === 'Complete';
  const closing: readonly LaneMoment[] = finished
    ? [{ atUs: finished.timeUs, words: isComplete ? 'done' : 'failed', tone: isComplete ? STATES.done.tone : 'bad' }]
    : [];
  const retryUs = backOffs.find(({ toUs }) => toUs > source.nowUs)?.toUs;
  const toUs = Math.ceil(fromUs + Math.max(4 * SECOND_US, (finished?.timeUs ?? source.nowUs) - fromUs) * 1.06);
  const window = withMoments(
    source,
    { fromUs, toUs },
    [...actionMoments(situation), ...closing],
    retryUs === undefined ? undefined : { atUs: retryUs, words: 'retry', tone: 'warn' },
  );
  const restarts = lives.flatMap(({ versions }) =>
    versions.filter(({ value }, index) => restartCountOf(value) > restartCountOf(versions[index - 1]?.value ?? value)),
  );
  const marks: readonly LaneMark[] = [
    ...ends.map(
      ({ atUs, hasFailed }): LaneMark =>
        hasFailed
          ? { atUs, kind: 'kill', label: 'failed' }
          : { atUs, kind: isAssumed ? 'assumed' : 'pass', label: 'succeeded' },
    ),
    ...restarts.map(({ timeUs }): LaneMark => ({ atUs: timeUs, kind: 'fail', label: 'restarted' })),
  ];
  const summary: Said | undefined = job.status.failed
    ? { words: `${job.status.failed} failed`, tone: 'bad' }
    : undefined;
  const bars = lives.flatMap((life) =>
    phaseBars(life, {
      starting: { tone: 'starting', words: 'starting' },
      waiting: { tone: 'warn', words: 'waiting' },
      ready: { tone: life.last.status.phase === 'Succeeded' ? good : 'run', words: 'runs' },
      failing: { tone: 'bad', words: life.last.status.phase === 'Failed' ? 'failed' : 'failing' },
    }),
  );
  const ofPods: readonly Lane[] =
    (job.spec.parallelism ?? 1) > 1
      ? [chartLane(situation, window), { id: 'results', name: 'Results', marks, summary }]
      : [{ id: 'pods', name: 'Pods', bars, marks, summary }];
  const waits: Lane = {
    id: 'back-off',
    name: 'Back-off',
    bars: backOffs.map((each) => ({ ...each, tone: 'warn' })),
    summary: { words: 'doubles' },
  };
  return { ...window, lanes: [...ofPods, ...(backOffs.length > 0 ? [waits] : [])] };
}

function messageOf({ workload: job }: Situation<Job>, { waiting, restarts }: Course): Message {
  const { completions, parallelism = 1, ttlSecondsAfterFinished: ttl, suspend } = job.spec;
  const { succeeded = 0 } = job.status;
  const end = finishedCondition(job);
  if (end) {
    const note =
      ttl === undefined
        ? 'It stays until it is deleted, and never runs again.'
        : `It is deleted ${ttl} s after its end.`;
    return {
      sentence: [
        'The Job ',
        { strong: end.type === 'Complete' ? 'is complete' : 'has failed' },
        `: ${counted(succeeded, 'pod')} succeeded.`,
      ],
      note,
    };
  }
  if (suspend)
    return { sentence: ['The Job is ', { strong: 'suspended' }, '.'], note: 'It runs no pod until you resume it.' };
  if (waiting)
    return {
      sentence: ['Each retry is ', { strong: 'a new pod' }, ', after a wait that doubles.'],
      note: 'Failed pods stay, with their logs.',
      explainsFinding: true,
    };
  if (restarts.length > 0)
    return {
      sentence: ['Each retry is ', { strong: 'a restart in the same pod' }, '.'],
      note: 'At the limit, the Job deletes the pod with its logs.',
      explainsFinding: true,
    };
  const note = `It runs at most ${counted(parallelism, 'pod')} at a time.`;
  if (completions === undefined)
    return { sentence: ['The Job ends when ', { strong: 'one pod has succeeded and all have ended' }, '.'], note };
  return {
    sentence: ['The Job needs ', { strong: `${counted(completions, 'pod')} to succeed` }, `, and has ${succeeded}.`],
    note,
  };
}
