// A lesson or drill, as `read-lesson.ts` returns it. docs/reference/lesson-files.md describes the fields for authors.
import type { ReleaseChoice } from '../../api/shared/releases/choice.ts';
import type { PartKind } from '../../pictures/flow-types.ts';
import type { Check } from './check.ts';
import type { RehearsalPlan } from './milestone/requirement.ts';
import type { Selection } from './selection.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';

/** The text of each file in a lesson's folder, by its path with `/`: `lesson.yaml`, `files/web.yaml`. */
export type LessonFolder = Readonly<Record<string, string>>;

export interface Lesson {
  readonly kind: 'lesson' | 'drill';
  readonly title: string;
  /** It changes with the goals, and not with their wording. */
  readonly revision: string;
  /** The heading in the Lessons view. For a drill, its domain of the exam. */
  readonly chapter: string;
  readonly exams: readonly string[];
  /** The files with invalid UTF-8. The lesson still runs, with replacement characters. */
  readonly misread?: readonly { readonly path: string; readonly problem: string }[];
  /** One sentence. */
  readonly summary: string;
  /** The problem that its subject solves. It opens the lesson. Markdown. */
  readonly problem?: string;
  /** When to use its subject, and the classic mistake with it. Both follow the last task. Markdown. */
  readonly use?: string;
  readonly misuse?: string;
  /** Where to read on. It ends the lesson. */
  readonly docs?: { readonly title: string; readonly url: string };
  /** For a drill: the name of the lesson that teaches it. */
  readonly lesson?: string;
  /** How long it takes. For a drill, the time on its clock. */
  readonly minutes: number;
  readonly cluster: LessonCluster;
  /**
   * The lesson whose solutions run before `start`, so that one cluster goes on through both. A milestone has
   * `project.before` instead.
   */
  readonly continues?: Lesson;
  /** The script that makes the starting state. */
  readonly start: string;
  /** A drill has one task. */
  readonly tasks: readonly LessonTask[];
  /**
   * What the learner saw, for the page after the pass. For a drill: what was wrong, as a chain from cause to symptom.
   * Markdown.
   */
  readonly review: readonly string[];
  /** The files that the learner gets, from the folder `files/`. For a milestone: all reference files at its start. */
  readonly files: Readonly<Record<string, string>>;
  /** The files that only `start` can read, as `setup/NAME`. */
  readonly setup: Readonly<Record<string, string>>;
  /** The texts of image files, from the folder `images/`. */
  readonly images: Readonly<Record<string, string>>;
  /** The lesson is a milestone. Its last task has the requirements. */
  readonly project?: LessonProject;
  /** How the requirements of a milestone are tried. */
  readonly rehearsal?: RehearsalPlan;
}

export interface LessonProject {
  /** All milestones with this name share one folder of the learner. */
  readonly name: string;
  /** What the learner builds, as the button that opens it names it: `the café`. */
  readonly application?: string;
  /** The first milestone has 1. */
  readonly number: number;
  /** The files that this milestone hands out, from its own folder `files/`. */
  readonly added: LessonFolder;
  /** All reference files at its end. */
  readonly solved: LessonFolder;
  /** The milestone that it continues. */
  readonly before?: Lesson;
}

export interface LessonCluster extends ReleaseChoice {
  readonly preset?: string;
  readonly workers?: number;
  readonly maxWorkers?: number;
  readonly runtime?: string;
  readonly etcdMembers?: number;
  readonly etcdQuotaBytes?: number;
  readonly standby?: boolean;
  /** False: the API server does not compact etcd, so old revisions stay however long the learner takes. */
  readonly compaction?: boolean;
}

/** A tab of the cluster view. */
export type LessonPicture = 'application' | 'cluster' | 'file';

export interface LessonTask {
  readonly title: string;
  /** Markdown. The learner can run each `sh` block in the terminal. */
  readonly text: string;
  /** A file of the learner that opens beside the text. */
  readonly open: string | undefined;
  /** The editor scrolls to the first place in `open` that has this text. */
  readonly reveal?: string;
  /** The picture that teaches the task: its own, or else that of the lesson. Without one, the view stays as it is. */
  readonly picture?: LessonPicture;
  /** The box that the cluster view opens as soon as it exists. */
  readonly box?: BoxAddress;
  /**
   * The parts that the learner knows by now: the task's own list, or else that of the lesson. The Architecture tab
   * draws the others faint.
   */
  readonly taught?: readonly PartKind[];
  /** A component or kind whose analogy the page shows, as in `explain/view-model/roles.ts`. */
  readonly analogy: string | undefined;
  /** It is asked first. The goals count only after the answer. */
  readonly question: Question | undefined;
  readonly goals: readonly Goal[];
  /** Only exam paths require it. Such tasks are the last ones of their lesson. */
  readonly isOptional?: true;
  /** While one of these does not hold, the page says so and offers Undo. */
  readonly needs?: readonly Check[];
  readonly hints: readonly Hint[];
  /** As pages show it: a script whose edits are diffs. `runnable` makes it fit for a shell. */
  readonly solution: string;
  /** Markdown, shown after the task is done. */
  readonly explanation: string;
  /** Markdown in a fold below the explanation: what only the exams need. */
  readonly exam?: string;
  /** The objects whose newest change the explanation follows back to its causes. */
  readonly trace: Selection | undefined;
}

export interface Question {
  /** The facts for the prediction. Until the answer, this Markdown replaces the task's text. */
  readonly given?: string;
  readonly ask: string;
  readonly choices: readonly { readonly text: string; readonly isRight: boolean; readonly why: string }[];
  /** The cluster pauses as soon as the task before is done, and continues after the answer. */
  readonly pauses: boolean;
  /** A script that runs after the answer, and shows the outcome. */
  readonly outcome: string;
}

export interface Goal {
  readonly title: string;
  readonly points: number;
  readonly check: Check;
}

export interface Hint {
  /** Markdown. */
  readonly say: string;
  /** The state that this hint answers. Without it, the hint always fits. */
  readonly when: Check | undefined;
  /** A script that makes the mistake. `kubelab lesson check` runs it, and expects this hint. */
  readonly mistake: string | undefined;
  /** The name of a lesson that the hint offers to open. */
  readonly lesson?: string;
}

/** The points for each goal of a task. A goal with 0 points is a rule, and a task earns nothing while it fails. */
export function earnedPoints(
  goals: readonly Pick<Goal, 'points'>[],
  states: readonly { readonly isMet: boolean }[],
): readonly number[] {
  const keepsRules = goals.every(({ points }, index) => points > 0 || states[index]?.isMet === true);
  return goals.map(({ points }, index) => (keepsRules && states[index]?.isMet === true ? points : 0));
}
