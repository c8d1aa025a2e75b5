// The messages between the lesson page and the extension. The extension decides what the page shows, and sends all of
// it at every change.
import type { RealCommands } from '../../lab-cluster/pictures/real-clusters.ts';
import type {
  Analogy,
  CheckProgress,
  Lesson,
  LessonState,
  MilestoneResult,
  Role,
  WhatIf,
} from '../../lab-cluster/index.ts';
import type { LessonRecord, Score, Step } from '../../lab-cluster/features/paths/course-types.ts';
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Edit } from '../../lab-cluster/features/course/solution/solution-parts.ts';

export type { LessonRecord };

/** The choices of the setting, the lesson page and the cluster view. */
export const analogyLabels: Readonly<Record<Analogy, string>> = {
  plain: 'Plain words',
  port: 'A shipping port',
  office: 'An office',
  contractor: 'A main contractor',
  'clean-slate': 'A clean slate each day',
};

export const analogies = Object.keys(analogyLabels) as readonly Analogy[];

/** What Show me has opened. */
export interface Example {
  /** `answer/NAME` or `lesson/NAME`. */
  readonly subject: string;
  readonly task: number;
  /** Names the step to which Leave returns. */
  readonly interrupted?: string | undefined;
}

/** A lesson or drill in the course's table of contents. */
export interface CourseEntry {
  readonly example?: Example | undefined;
  /** `lessons/deployments`, `drills/wrong-port` or `workspace/PATH`. Saved progress uses it. */
  readonly id: string;
  readonly kind: Lesson['kind'];
  /**
   * Its position among the lessons or among the drills, from 1. Users never see it. A lesson of the workspace has 0.
   */
  readonly number: number;
  readonly title: string;
  readonly chapter: string;
  readonly summary: string;
  readonly minutes: number;
  readonly exams: readonly string[];
  readonly taskTitles: readonly string[];
  readonly optionalTasks?: number | undefined;
  /** How many of its required tasks its first revision lacked. */
  readonly addedTasks?: number | undefined;
  /** For a milestone: the name of its project. */
  readonly project?: string | undefined;
}

export interface MilestoneState {
  /** That of the project. */
  readonly name: string;
  /** What the learner builds, such as `the café`. */
  readonly application?: string | undefined;
  readonly number: number;
  /** The last milestone that the learner's files have begun, and the last that they have passed. */
  readonly begun: number;
  readonly passed: number;
  /** Sorted. The path of a folder ends with a slash. */
  readonly paths: readonly string[];
  readonly copies: readonly FolderCopy[];
  /** A project is in the extension's storage only if its move to a folder of the learner's own has failed. */
  readonly place: { readonly in: 'browser' } | { readonly in: 'own folder' | 'storage'; readonly folder: string };
  /** As they are before any check. */
  readonly requirements: MilestoneResult['requirements'];
  readonly check: CheckState;
  /** Undefined until the learner asks for the solution. */
  readonly differences: readonly Difference[] | undefined;
}

export interface FolderCopy {
  readonly id: number;
  readonly atMs: number;
  readonly begun: number;
  /** What replaced the files. It continues "before". */
  readonly before: string;
}

export interface CheckState {
  /** Only while a check runs. */
  readonly progress: CheckProgress | undefined;
  readonly result: MilestoneResult | undefined;
  /** The acts of the result's film. */
  readonly acts?: readonly ActResult[] | undefined;
  /** The files have changed since the result. */
  readonly isStale: boolean;
  /** Why the last check has no result, or empty. */
  readonly problem: string;
}

export interface ActResult {
  readonly title: string;
  readonly demand: string;
  readonly isMet: boolean;
  readonly served: number;
  readonly turnedAway: number;
  /** Data that was confirmed before the disturbance was still there afterwards. */
  readonly hasKeptData: boolean;
}

/** What the learner would do to one object or file to get the reference solution. */
export interface Difference {
  readonly change: 'add' | 'change' | 'remove';
  readonly path: string;
  /** `Deployment api`. Empty for a whole file. */
  readonly object: string;
  readonly movesTo?: string | undefined;
  /** False: the reference files had this before the milestone. */
  readonly isOfMilestone: boolean;
  readonly hunks: Edit['hunks'];
}

/**
 * The cluster of a check runs in place of the milestone's, paused where a requirement failed, or at a request of its
 * film.
 */
export interface MomentPage {
  readonly kind: 'moment';
  readonly entry: CourseEntry;
  readonly title: string;
  readonly text: string;
  readonly shows: 'request' | 'box';
  readonly isOfFilm?: boolean;
  readonly isBusy: boolean;
}

/** The project's last check has passed, and its cluster runs on in place of the milestone's. */
export interface EndPage {
  readonly kind: 'end';
  readonly entry: CourseEntry;
  readonly milestones: number;
  /** That of the last task. A short first paragraph is the headline. */
  readonly explanation: string;
  readonly acts: readonly ActResult[];
  /** What a customer's request creates, such as `order`. */
  readonly noun: string | undefined;
  readonly figures: NonNullable<MilestoneResult['figures']>;
  /** The folder has never had our reference files. */
  readonly isOwnWork: boolean;
  readonly isInBrowser: boolean;
  /** Those that deploy the learner's own files. */
  readonly commands: RealCommands;
  readonly notice: string;
  readonly isBusy: boolean;
}

export type MilestoneAction = { readonly type: 'milestone' } & (
  | { readonly act: 'check' | 'cancel' | 'compare' | 'openApp' | 'openFolder' }
  | { readonly act: 'takeAlong' }
  | { readonly act: 'showLine' | 'fix'; readonly requirement: number }
  | { readonly act: 'create' | 'rename' | 'delete'; readonly path: string }
);

/** The buttons of a milestone that replace its cluster, and the one that leads back to it. */
export type Detour = { readonly type: 'detour' } & (
  | { readonly to: 'milestone' | 'reference' | 'end' | 'folder' }
  | { readonly to: 'film'; readonly act: number }
  | { readonly to: 'copy'; readonly id: number }
  | { readonly to: 'lesson'; readonly name: string }
  | { readonly to: 'moment'; readonly requirement: number }
);

export interface DrillState {
  readonly score: Score;
  /** The indexes of the hints that the learner has paid for. */
  readonly hints: readonly number[];
  /** The time on the clock when this message was sent. Undefined while the clock is off. */
  readonly leftMs: number | undefined;
  readonly end: 'solved' | 'time is up' | 'given up' | undefined;
}

/** A lesson without a cluster: its overview, or the whole text once it is finished. */
export interface ReadingPage {
  readonly kind: 'reading';
  readonly hasClass?: boolean | undefined;
  readonly entry: CourseEntry;
  readonly lesson: Lesson;
  readonly record: LessonRecord;
  readonly hasClock: boolean;
  /** The teacher sees the whole text at once. */
  readonly isPreview?: true;
  /** The title of another lesson that runs in the cluster. */
  readonly running: string | undefined;
}

/** `untrusted`: VS Code asks before it opens one. `hidden`: the tab is closed, and the shell still runs. */
export type MissingTerminal = 'untrusted' | 'hidden' | 'ended';

export interface RunningPage {
  readonly kind: 'running';
  readonly hasClass?: boolean | undefined;
  /** Differs for each start of a lesson. */
  readonly attempt: number;
  readonly entry: CourseEntry;
  readonly lesson: Lesson;
  readonly state: LessonState;
  /** The index of the task on the page. The number of tasks stands for the page after the last one. */
  readonly shown: number;
  /** The lesson ends after this many tasks. The others are optional. */
  readonly taskCount: number;
  /** The index of the hint that answers what the learner has just done. */
  readonly unfoldedHint?: number | undefined;
  /** The minor version that the API server runs. */
  readonly kubernetes?: string | undefined;
  readonly skipped: number;
  readonly drill: DrillState | undefined;
  readonly milestone?: MilestoneState;
  /** In a milestone, as `TASK/HINT`. */
  readonly openedHints?: readonly string[];
  /** The title of the milestone from which the learner visits this lesson. */
  readonly origin?: string | undefined;
  readonly next: Step | undefined;
  /** The texts for the `analogy` of the shown task. */
  readonly role: Role | undefined;
  /** The name that the cluster view has for that component, such as `API server`. */
  readonly roleTitle: string;
  readonly analogy: Analogy;
  /** The result of the learner's last action, if the page does not show it otherwise. */
  readonly notice: string;
  /** The learner's files that a reset or a solution has replaced. Each has a copy. */
  readonly replaced: readonly string[];
  /** All files that have a copy, also from earlier attempts. */
  readonly copies: readonly string[];
  readonly whatIf: WhatIf | undefined;
  /**
   * What the cluster looks like after the shown task, once the learner has asked. A text says why it cannot be drawn.
   */
  readonly goal?: Diagram | string | undefined;
  readonly isBusy: boolean;
  /** How often the learner has run Show a Hint for the shown task. Each time, the page unfolds one more. */
  readonly hintRequests?: number;
  readonly missingTerminal?: MissingTerminal | undefined;
}

export type Page =
  /** No lesson runs, as in a window that has restored the page. */
  | { readonly kind: 'start' }
  | ReadingPage
  | RunningPage
  | MomentPage
  | EndPage
  | { readonly kind: 'starting'; readonly entry: CourseEntry }
  | { readonly kind: 'broken'; readonly entry: CourseEntry; readonly problems: readonly string[] };

/** What the learner does in a running lesson. */
export type LessonAction =
  | { readonly type: 'showTask'; readonly task: number }
  | { readonly type: 'answer'; readonly choice: number }
  | { readonly type: 'run' | 'whatIf'; readonly script: string }
  | { readonly type: 'openFile' | 'applyFile' | 'openReplaced'; readonly file: string }
  | { readonly type: 'showStep'; readonly task: number; readonly step: number }
  /** The learner has opened a hint of the current task, or without `hint` its solution. */
  | { readonly type: 'opened'; readonly hint?: number }
  | { readonly type: 'drawGoal' }
  | { readonly type: 'lookAtFiles' }
  | MilestoneAction
  | { readonly type: 'skip' | 'undo' | 'showHint' | 'buyHint' | 'giveUp' };

export type FromPage =
  | LessonAction
  | Detour
  | { readonly type: 'start'; readonly id: string; readonly task: number }
  /** Opens a step, or a page of Home. */
  | { readonly type: 'go'; readonly route: string }
  | { readonly type: 'clock'; readonly isOn: boolean }
  | { readonly type: 'analogy'; readonly analogy: Analogy }
  | { readonly type: 'ready' | 'open' | 'openTerminal' | 'review' | 'report' | 'leave' };

/** It has no number, because each path has its own order. */
export function entryName({
  kind,
  project,
  example,
}: Pick<Step, 'kind' | 'project'> & Pick<CourseEntry, 'example'>): string {
  if (example !== undefined) return 'Example';
  if (project !== undefined) return 'Milestone';
  return { lesson: 'Lesson', drill: 'Drill', task: 'Exam task' }[kind];
}

/** `1 point`, `5 points`. */
export function counted(count: number, word: string): string {
  return `${count} ${word}${count === 1 ? '' : 's'}`;
}

/** The sentence that announces the end of a lesson or drill. */
export function resultText({ entry, skipped, drill }: Pick<RunningPage, 'entry' | 'skipped' | 'drill'>): string {
  if (entry.example !== undefined) return 'Example finished';
  if (drill === undefined) {
    return skipped === 0
      ? `${entryName(entry)} passed`
      : `${entryName(entry)} finished, ${counted(skipped, 'task')} skipped`;
  }
  const end =
    drill.end === 'solved' ? `${entryName(entry)} passed` : drill.end === 'time is up' ? 'Time is up' : 'Drill ended';
  return `${end}: ${drill.score.points} of ${counted(drill.score.maxPoints, 'point')}`;
}

/** The task at which a reset begins. */
export function firstTask({ example }: CourseEntry): number {
  return example?.task ?? 0;
}

/** The titles of later tasks often name the repair, and so the answer to the open question. */
export function hidesTitle(
  { lesson, state }: { readonly lesson?: Pick<Lesson, 'tasks'>; readonly state: LessonState },
  task: number,
): boolean {
  const { current, tasks } = state;
  return task > current && lesson?.tasks[current]?.question !== undefined && tasks[current]?.answer === undefined;
}
