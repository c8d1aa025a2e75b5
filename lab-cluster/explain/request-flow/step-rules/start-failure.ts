// The kubelet cannot start a pod or a container. A failure that a retry has overcome is no step.
import { claimNameOf } from '../../../api/core/pod/claim-name.ts';
import { isPullFailure, podSynced, ROLE_NAMES } from '../../../components/node/kubelet/decisions.ts';
import type { Plan, StartFailure } from '../../../components/node/kubelet/pass-facts.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { subjectOf } from '../actors.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { sandboxCells, secondsText } from '../pod-evidence.ts';
import {
  attemptsOf,
  definePodRule,
  type Description,
  isFirstInPod,
  isPodSync,
  kubeletAndRuntime,
  kubeletSentence,
  passesOver,
  type PodAct,
  podAt,
  reportedUs,
  shownOutput,
  sourceTitle,
} from '../pod-work.ts';
import type { SpanTree } from '../span-tree.ts';
import { brief, cell, code, nameOf, say } from '../wording.ts';
import { changeActs } from './pod-change.ts';
import { startActs } from './pod-start.ts';

const RETRIES = 'The kubelet keeps retrying.';
/** In a crash loop the container runs for a moment after each wait. */
const STABLE_US = 30_000_000;
/** A missing object may be the next one in the same file. */
const MIN_MOUNT_FAILURES = 3;

const REFUSED_USERS = {
  root: 'runAsNonRoot is set and the image runs as root',
  runAsUser: 'runAsNonRoot forbids runAsUser 0',
  name: 'runAsNonRoot needs a numeric user, and the image has a name',
};
const REASONS: Readonly<Record<string, string>> = {
  ErrImageNeverPull: 'imagePullPolicy is Never and the node lacks the image',
  InvalidImageName: 'the name of its image is invalid',
  PostStartHookError: 'its postStart hook failed',
};

export const startFailure = definePodRule({
  role: 'failure',
  find(span, tree) {
    const acts = failureActs(span, tree);
    return acts && passesOver(tree, span).every(({ verb }) => verb !== 'stop') ? acts : undefined;
  },
});

/** The failure of a pod that has stopped since does not end the flow. */
export const pastStartFailure = definePodRule({ find: failureActs });

function failureActs(span: SpanRow, tree: SpanTree): readonly PodAct[] | undefined {
  const plan = isPodSync(span) ? tree.facts(span, podSynced)?.plan : undefined;
  if (plan === undefined) return undefined;
  const acts =
    plan.kind === 'start'
      ? plan.attempts.flatMap((each) => (each.kind === 'failure' ? containerActs(tree, span, each) : []))
      : podActs(tree, span, plan);
  return acts.length > 0 ? [...startActs(tree, span), ...changeActs(tree, span), ...acts] : undefined;
}

function podActs(tree: SpanTree, span: SpanRow, plan: Plan): readonly PodAct[] {
  if (!('message' in plan) || (plan.kind === 'unmounted' && plan.failures < MIN_MOUNT_FAILURES)) return [];
  const name = plan.kind === 'unmounted' ? plan.volume : '';
  if (!isFirstInPod(tree, span, `${plan.kind} ${name}`)) return [];
  const last = tree.facts(passesOver(tree, span).findLast(({ verb }) => verb === 'sync') ?? span, podSynced)?.plan;
  const pod = podAt(tree, span);
  const volume = pod?.spec.volumes?.find((each) => each.name === name);
  // Attaching a disk takes its time. The verdict tells whether it is stuck.
  if (last?.kind !== plan.kind || (pod && volume && claimNameOf(pod, volume) !== undefined)) return [];
  const activity = {
    unmounted: `mount volume ${name}`,
    'no-sandbox': 'get the sandbox',
    'no-devices': 'prepare the devices',
  }[plan.kind];
  const because = plan.kind === 'unmounted' && lackText(plan.lack);
  const describe = (): Description => ({
    ...failedCall(tree, span, `cannot ${activity}`),
    sentence: kubeletSentence(span, `could not ${activity} of pod ${nameOf(span.object)}`, because),
    evidence: { cells: [cell('Reason', messageText(plan.message), 'failed')] },
    note: `No container starts before that. ${RETRIES}`,
  });
  return [
    {
      span,
      topic: `${activity} ${because}`,
      writes: [],
      activity: `could not ${activity} of`,
      variant: plan.message,
      describe,
    },
  ];
}

function containerActs(tree: SpanTree, span: SpanRow, failure: StartFailure): readonly PodAct[] {
  const { name, role, reason, image, backOff, refusedUser, lack } = failure;
  const pull = tree
    .children(span, 'runtime')
    .find((call) => call.verb === 'pull' && call.code > 0 && call.object === image);
  if (isPullFailure(reason) && pull === undefined) return [];
  const because = pull
    ? tree.words(pull).because
    : backOff
      ? loopText(backOff, lastTry(tree, span, name))
      : refusedUser
        ? REFUSED_USERS[refusedUser]
        : (lackText(lack) ?? REASONS[reason]);
  const topic = `${reason} ${pull ? image : role} ${because}`;
  if (!isFirstInPod(tree, span, `${topic} ${name}`) || isOvercome(tree, span, failure)) return [];
  const container = `${ROLE_NAMES[role]} ${name}`;
  const cells = [cell('Pod', nameOf(span.object)), cell('Reason', reason, 'failed')];
  if (backOff) {
    const most =
      backOff.maxMs >= 120_000 && backOff.maxMs % 60_000 === 0
        ? `${backOff.maxMs / 60_000} minutes`
        : secondsText(backOff.maxMs);
    const describe = (): Description => ({
      ...failedCall(tree, span, reason),
      sentence: kubeletSentence(span, 'now waits before each restart', `${container} ${because}`),
      evidence: { cells: [...cells, cell('Back-off', secondsText(backOff.delayMs))] },
      note: `The wait doubles, up to ${most}.`,
    });
    return [{ span, topic, writes: [], atUs: (tree.writes(span)[0]?.commit ?? span).endUs, describe }];
  }
  const describe = (): Description =>
    pull
      ? describePull(tree, span, pull)
      : {
          ...failedCall(tree, span, 'cannot start the pod'),
          sentence: kubeletSentence(span, `could not start ${container}`, because),
          evidence: {
            cells: refusedUser
              ? cells
              : [
                  ...cells,
                  cell(
                    'Message',
                    messageText(
                      reason === 'CreateContainerConfigError'
                        ? failure.message
                        : shownOutput(tree, span, failure.message),
                    ),
                  ),
                ],
          },
          note: reason === 'CreateContainerConfigError' ? RETRIES : undefined,
        };
  const variant = because ?? failure.message;
  return [{ span, topic, writes: [], atUs: reportedUs(tree, span), activity: 'could not start', variant, describe }];
}

function isOvercome(tree: SpanTree, span: SpanRow, { name, backOff }: StartFailure): boolean {
  const last = passesOver(tree, span)
    .flatMap((pass) => attemptsOf(tree, pass))
    .findLast((each) => each.name === name);
  const untilUs = passesOver(tree, span).find(({ verb }) => verb === 'stop')?.startUs ?? tree.source.nowUs;
  return last?.kind === 'start' && (backOff === undefined || untilUs - last.atUs > STABLE_US);
}

function describePull(tree: SpanTree, span: SpanRow, pull: SpanRow): Description {
  const [kubelet, runtime] = kubeletAndRuntime(span);
  const cells = [cell('Pull', brief(nameOf(pull.object), 24), 'failed'), cell('Start', 'Not reached', 'skipped')];
  return {
    actors: [runtime, kubelet],
    name: 'Runtime',
    sentence: say`${subjectOf(runtime)} could not pull the image ${code(brief(pull.object, 64))}, because ${tree.words(pull).because ?? ''}.`,
    evidence: { cells: [...sandboxCells(tree, tree.children(span, 'runtime')), ...cells] },
    note: 'The kubelet keeps retrying, with longer waits: ImagePullBackOff.',
    messages: [...watchBefore(tree, span), { ...messageOf(tree, pull), isFailed: true }],
    isFailed: true,
  };
}

function failedCall(tree: SpanTree, span: SpanRow, label: string): Pick<Description, 'messages' | 'isFailed'> {
  const call = tree.children(span, 'runtime').find((each) => each.code > 0 && each.verb !== 'pull');
  const message = call ? messageOf(tree, call) : messageOf(tree, span, label, 'wait');
  return { messages: [...watchBefore(tree, span), { ...message, isFailed: true }], isFailed: true };
}

/** The container's last start, or failed start, before a back-off. */
function lastTry(tree: SpanTree, span: SpanRow, name: string): ReturnType<typeof attemptsOf>[number] | undefined {
  const isTry = (each: ReturnType<typeof attemptsOf>[number]): boolean => each.name === name && !('backOff' in each);
  const pass = tree
    .workOn(span.object)
    .findLast((each) => each.startUs < span.startUs && attemptsOf(tree, each).some(isTry));
  return pass && attemptsOf(tree, pass).find(isTry);
}

function loopText({ restart }: NonNullable<StartFailure['backOff']>, last: ReturnType<typeof lastTry>): string {
  // The kubelet has stopped the container, so its exit code says nothing.
  if (last?.kind === 'failure' && last.reason === 'PostStartHookError') return 'keeps failing its postStart hook';
  return restart.cause === 'exit'
    ? `keeps ending with exit code ${restart.exitCode}`
    : restart.cause === 'probe'
      ? 'keeps failing its probe'
      : 'keeps ending';
}

function lackText(lack: StartFailure['lack']): string | undefined {
  return lack && `${sourceTitle(lack)} ${lack.key === undefined ? 'does not exist' : `has no key ${lack.key}`}`;
}

/** Go wraps errors from the outside in, so the end of a long message says most. */
function messageText(message: string): string {
  const parts = message.replace(/\s+/g, ' ').trim().split(': ');
  while (parts.length > 1 && parts.join(': ').length > 100) parts.shift();
  return brief(parts.join(': '), 100);
}
