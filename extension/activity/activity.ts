// What a window can be doing, and what follows from that for its cluster. Pure.
import type { Example } from '../../webview/lesson/protocol.ts';
import type { Shelf } from '../lab/cluster-keeper.ts';
import type { NotedLesson } from '../lessons/noted-lesson.ts';

/** `practice` is a single exam task, with feedback. */
export type SittingKind = 'exam' | 'practice';

/** What the learner is trying to work out right now. */
export type Puzzle = 'drill' | 'question';

/** The user works with their own cluster, with or without the guide of Get Started. */
export interface OwnActivity {
  readonly kind: 'own' | 'tour';
  /** False if the user has stopped the cluster, or never started one. A reload then starts none. */
  readonly hasCluster: boolean;
}

/** A lesson, a drill or a milestone. */
export interface LessonActivity {
  readonly kind: 'lesson';
  readonly lesson: NotedLesson;
  /** A milestone's cluster has a folder of its own, so it can wait during a visit to another lesson. */
  readonly isProject?: true;
  readonly puzzle?: Puzzle | undefined;
}

export interface ExampleActivity {
  readonly kind: 'example';
  readonly lesson: NotedLesson;
  readonly example: Example;
  /** The page of Home on which the user clicked Show me. */
  readonly cameFrom?: string | undefined;
  readonly puzzle?: Puzzle | undefined;
}

export interface ExamActivity {
  readonly kind: 'exam';
  readonly sitting: SittingKind;
}

export interface LinkActivity {
  readonly kind: 'link';
  readonly folder: string;
  readonly before: Activity;
  /** The cluster is a replay of a learner's work. */
  readonly isCopy?: true;
}

export type Activity =
  | OwnActivity
  | LessonActivity
  | ExampleActivity
  | ExamActivity
  | LinkActivity
  /** The learner looks at the cluster in which their milestone was checked. */
  | { readonly kind: 'check'; readonly milestone: LessonActivity }
  | { readonly kind: 'rehearsal'; readonly before: Activity }
  | { readonly kind: 'recording' }
  /** A cluster without a lesson is left after a recording, and after Reset Cluster in a lesson or an example. */
  | { readonly kind: 'scratch'; readonly shelf: 'lesson-cluster' | 'example-cluster' };

export const NO_CLUSTER: OwnActivity = { kind: 'own', hasCluster: false };

export function isOwn(activity: Activity): activity is OwnActivity {
  return activity.kind === 'own' || activity.kind === 'tour';
}

export function isStopped(activity: Activity): boolean {
  return isOwn(activity) && !activity.hasCluster;
}

export function hasLesson(activity: Activity): activity is LessonActivity | ExampleActivity {
  return activity.kind === 'lesson' || activity.kind === 'example';
}

/** Only the course can start these again. */
export function needsCourse(activity: Activity): activity is LessonActivity | ExampleActivity | ExamActivity {
  return hasLesson(activity) || activity.kind === 'exam';
}

export function sittingOf(activity: Activity | undefined): SittingKind | undefined {
  return activity?.kind === 'exam' ? activity.sitting : undefined;
}

export function isMockExam(activity: Activity): boolean {
  return sittingOf(activity) === 'exam';
}

/** The visit of a link goes on while the user looks at a rehearsal of its files. */
export function linkOf(activity: Activity): LinkActivity | undefined {
  if (activity.kind === 'rehearsal') return linkOf(activity.before);
  return activity.kind === 'link' ? activity : undefined;
}

export function shelfOf(activity: Activity): Shelf {
  switch (activity.kind) {
    case 'own':
    case 'tour':
      return 'cluster';
    case 'lesson':
      return activity.isProject ? 'project-cluster' : 'lesson-cluster';
    case 'exam':
    case 'recording':
      return 'lesson-cluster';
    case 'example':
      return 'example-cluster';
    case 'link':
      return 'link-cluster';
    case 'check':
    case 'rehearsal':
      return 'rehearsal-cluster';
    case 'scratch':
      return activity.shelf;
  }
}

/** Where an activity's cluster is saved. One can wait in each slot. Exams save their clusters themselves. */
export function slotOf(activity: Activity): Shelf | SittingKind {
  return sittingOf(activity) ?? shelfOf(activity);
}

/** Where Leave returns to, if a link or a rehearsal interrupts this activity. Neither of them can wait behind one. */
export function wayBackTo(activity: Activity): Activity {
  if (activity.kind === 'tour') return { ...activity, kind: 'own' };
  if (activity.kind === 'check') return activity.milestone;
  return activity.kind === 'rehearsal' ? activity.before : activity;
}

/** What continues after a crash or a reload. The cluster of a check or a rehearsal makes no sense without its page. */
export function afterInterruption(activity: Activity): Activity {
  if (activity.kind === 'check') return activity.milestone;
  if (activity.kind === 'rehearsal') return activity.before;
  return activity;
}

/** Names the activity's cluster in the status bar and in Switch Cluster. */
export function clusterLabel(activity: Activity): string {
  if (activity.kind === 'check') return '$(beaker) Check’s cluster';
  if (activity.kind === 'link' && activity.isCopy) return '$(history) Copied cluster';
  return LABELS[slotOf(activity)];
}

const LABELS: Readonly<Record<ReturnType<typeof slotOf>, string>> = {
  cluster: '$(symbol-structure) My cluster',
  'lesson-cluster': '$(mortar-board) Lesson’s cluster',
  'project-cluster': '$(mortar-board) Lesson’s cluster',
  'example-cluster': '$(mortar-board) Example’s cluster',
  practice: '$(checklist) Exam task’s cluster',
  exam: '$(checklist) Exam’s cluster',
  'link-cluster': '$(link) Link’s cluster',
  'rehearsal-cluster': '$(beaker) Rehearsal’s cluster',
};
