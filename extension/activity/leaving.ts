// The rules for leaving an activity: whether the user may, what they are asked first, and what waits for them. Pure.
import type { Question } from '../notifications.ts';
import { type Activity, hasLesson, isMockExam, isOwn, linkOf, needsCourse, sittingOf, slotOf } from './activity.ts';
import type { Move } from './destination.ts';

export const EXAM_RUNS = 'A mock exam is running. End it first.';
const IS_RECORDING = 'A lesson is being recorded. Run “Kubelab: Stop Recording” first.';

/** What the rules need to know about the cluster that runs. */
export interface ClusterFacts {
  readonly isRunning: boolean;
  /** It is saved in its folder. */
  readonly isKept: boolean;
  /** Something has been done in it. */
  readonly isUsed: boolean;
}

/** Undefined if the user may leave. A mock exam and a recording must be ended with their own buttons. */
export function whyLocked(activity: Activity): string | undefined {
  if (isMockExam(activity)) return EXAM_RUNS;
  return activity.kind === 'recording' ? IS_RECORDING : undefined;
}

/** Undefined if the move is allowed. */
export function whyRefused({ from, to, mode }: Move): string | undefined {
  const stays = from.kind === to.kind && slotOf(from) === slotOf(to) && mode !== 'start';
  return stays ? undefined : whyLocked(from);
}

/** The user must agree to each of these. A link that opens asks a question of its own. */
export function questionsBefore(move: Move, cluster: ClusterFacts, waiting: readonly Activity[]): readonly Question[] {
  if (move.mode === 'stop') return [];
  // A reset is meant to end the running cluster. But in a milestone or an exam task, it takes a waiting one's folder.
  const mayLoseRunning = cluster.isRunning && move.mode !== 'reset';
  const questions = [aboutWaiting(move, waiting), mayLoseRunning ? aboutRunning(move, cluster) : undefined];
  return questions.filter((question) => question !== undefined);
}

/** The activities that the user can switch back to after the move, the newest first. */
export function waitingAfter(move: Move, { isKept }: ClusterFacts, waiting: readonly Activity[]): readonly Activity[] {
  const { from, to, linkWaits } = move;
  const isLesson = slotOf(from) === 'lesson-cluster' || slotOf(from) === 'project-cluster';
  const waits = sittingOf(from) === 'practice' || (isLesson && isKept && from.kind !== 'recording');
  const left = linkWaits ? linkOf(from) : undefined;
  const all = withWaiting(waits ? from : left, waiting);
  return all.filter((other) => slotOf(other) !== slotOf(to));
}

export function withWaiting(left: Activity | undefined, waiting: readonly Activity[]): readonly Activity[] {
  return left === undefined ? waiting : [left, ...waiting.filter((other) => slotOf(other) !== slotOf(left))];
}

/** Says what happens to the running cluster while the `other` one runs. */
export function switchText(from: Activity, { isKept }: Pick<ClusterFacts, 'isKept'>, other: string): string {
  const later = `It continues when you leave ${other}, as it does after a window reload.`;
  if (isKept && (isOwn(from) || linkOf(from) !== undefined)) return `Your cluster is saved and stopped. ${later}`;
  if (needsCourse(from) || from.kind === 'check') return `The lesson stops. ${later}`;
  return 'The current cluster is not saved. Its objects will be lost. Your files are kept.';
}

export function replaceQuestion(subject: string): Question {
  const detail = `${subject} needs a new cluster. The objects that you have created in this one will be lost. Your files are kept.`;
  return { message: 'Replace your cluster?', detail, action: 'Replace Cluster' };
}

function aboutWaiting({ to, mode }: Move, waiting: readonly Activity[]): Question | undefined {
  const replaced = mode === 'resume' ? undefined : waiting.find((other) => slotOf(other) === slotOf(to));
  if (replaced?.kind !== 'lesson' || replaced.lesson.hasOwnObjects !== true) return undefined;
  const detail =
    'You’ve also applied your own files to it. Those objects will be lost, but the files themselves are safe.';
  return { message: 'Replace the cluster of your last lesson?', detail, action: 'Replace Cluster' };
}

function aboutRunning(move: Move, cluster: ClusterFacts): Question | undefined {
  const { from, to, mode } = move;
  if (isOwn(to)) return hasLesson(from) && from.lesson.hasOwnObjects && !cluster.isKept ? STOP_LESSON : undefined;
  if (to.kind === 'rehearsal') return from.kind === 'rehearsal' ? undefined : rehearsalQuestion(from, cluster);
  if (to.kind === 'check' || isDisposable(from) || isWayBack(move)) return undefined;
  if (to.kind === 'link') return to.isCopy && mode === 'start' && copyLosesWork(from, cluster) ? REPLACE : undefined;
  return courseQuestion(from, to, cluster);
}

/** An exam saves its clusters itself, and a check or a replay can be opened again. */
function isDisposable(activity: Activity): boolean {
  return activity.kind === 'check' || activity.kind === 'exam' || linkOf(activity)?.isCopy === true;
}

/** The user has been told that the cluster of a link or a rehearsal ends when they return from it. */
function isWayBack({ from, to, mode }: Move): boolean {
  return mode === 'resume' && 'before' in from && slotOf(from.before) === slotOf(to);
}

function courseQuestion(from: Activity, to: Activity, { isKept, isUsed }: ClusterFacts): Question | undefined {
  if (from.kind === 'lesson' && to.kind === 'example') {
    if (isKept) return undefined;
    if (from.lesson.isOver === false && !from.lesson.hasOwnObjects) return exampleQuestion(from.lesson.title);
  }
  const hasOwnWork = hasLesson(from) ? from.lesson.hasOwnObjects : isUsed && !(isOwn(from) && isKept);
  return hasOwnWork ? replaceQuestion(`The ${nameOf(to)}`) : undefined;
}

function copyLosesWork(from: Activity, { isKept }: ClusterFacts): boolean {
  return linkOf(from) !== undefined || (!isKept && !needsCourse(from));
}

function nameOf(activity: Activity): string {
  if (sittingOf(activity) === 'practice') return 'task';
  return activity.kind === 'lesson' && activity.puzzle === 'drill' ? 'drill' : activity.kind;
}

function exampleQuestion(title = 'your lesson'): Question {
  const detail = `The cluster of “${title}” is not saved, so the example ends it. Your finished tasks are kept.`;
  return { message: 'Open the example?', detail, action: 'Open It' };
}

function rehearsalQuestion(from: Activity, cluster: ClusterFacts): Question {
  const detail = switchText(from, cluster, 'the rehearsal’s cluster');
  return { message: 'Switch to the rehearsal’s cluster?', detail, action: 'Switch Cluster' };
}

const STOP_LESSON: Question = {
  message: 'Stop the cluster of the lesson?',
  detail: 'It could not be saved, so the objects from your own files will be lost. Your files are kept.',
  action: 'Stop Cluster',
};

const REPLACE: Question = {
  message: 'Replace your cluster?',
  detail: 'Its objects will be lost. Your files are kept.',
  action: 'Replace Cluster',
};
