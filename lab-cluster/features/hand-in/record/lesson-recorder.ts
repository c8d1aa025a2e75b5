// Records the work in a lesson or drill, across skips, undos and reloads.
import { RELEASE } from '../../../base/release.ts';
import type { Cluster, ClusterOptions } from '../../../cluster/cluster-types.ts';
import { checksIn } from '../../course/check.ts';
import type { Interaction } from '../../course/interactions.ts';
import type { Lesson } from '../../course/lesson.ts';
import type { Progress } from '../../course/progress.ts';
import { setupOf } from '../../course/revisions/revision.ts';
import { marksBefore, marksOf, type TaskMarks } from '../lesson-marks.ts';
import { outlinesOf, type TaskOutline } from '../marks/points.ts';
import type { Begin, Note, Work } from '../work.ts';
import { type Recording, WorkRecorder } from './work-recorder.ts';

/** What has marked the learner. */
interface Marker extends Pick<Work, 'release' | 'revision' | 'setup' | 'spansUpdate'> {
  readonly tasks: readonly TaskOutline[];
}

export interface LessonRecording {
  /** Releases before 0.10.0 saved none. */
  readonly marker?: Marker;
  readonly recording: Recording;
  readonly before: readonly TaskMarks[];
  /** The marks at the end of the recording. */
  readonly marks: readonly TaskMarks[];
}

export interface LessonWork {
  readonly text: string;
  readonly marks: readonly TaskMarks[];
  /** Those of the work's revision. Releases before 0.10.0 kept none. */
  readonly tasks?: readonly TaskOutline[];
  /** Why the later work is missing. It continues "because". */
  readonly cut?: string;
}

/** In a longer recording, only the tasks that ask for a printed text keep the terminal's output. */
const ALL_OUTPUT_CHARACTERS = 100_000;

export class LessonRecorder {
  readonly #work: WorkRecorder;
  readonly #progress: Progress;
  readonly #marker: Marker;
  #before: readonly TaskMarks[];
  #marks: readonly TaskMarks[];
  #isCommandRunning = false;

  /** `earlier`: the recording before a skip or a reload. */
  constructor(progress: Progress, options: ClusterOptions, begin: Begin, earlier?: LessonRecording) {
    this.#progress = progress;
    this.#marker = markerOf(progress.lesson, earlier);
    this.#work = new WorkRecorder(earlier?.recording);
    this.#marks = earlier?.marks ?? [];
    this.#before = begin.type === 'start' ? marksBefore(begin.task, this.#marks) : (earlier?.before ?? []);
    this.#work.begin(begin, progress.cluster, options);
    this.#listenTo(progress.cluster);
    progress.listener = {
      onInteraction: (interaction) => this.#noteInteraction(interaction),
      onEnd: (task) => this.#noteEnd(task),
    };
    if (progress.lesson.kind === 'drill' && progress.current > 0) this.stop();
  }

  get work(): LessonWork {
    const { recording, marks } = this.save();
    const { tasks, ...origin } = this.#marker;
    return { text: this.#work.text(origin), marks, tasks, ...(recording.end && { cut: recording.end }) };
  }

  save(): LessonRecording {
    const { recording } = this.#work;
    if (recording.end === undefined)
      this.#marks = marksOf(this.#progress.state(), this.#before, recording.runs.length - 1);
    return { marker: this.#marker, recording: { ...recording }, before: this.#before, marks: this.#marks };
  }

  /** Call this before the progress follows the cluster. */
  follow(cluster: Cluster, options: ClusterOptions): void {
    this.save();
    this.#work.follow(cluster, options);
    this.#listenTo(cluster);
  }

  undoesStart(cluster: Cluster, options: ClusterOptions): boolean {
    return this.#work.undoesStart(cluster, options);
  }

  /** A rewind can open a task again that a solution did. */
  afterFollow(): void {
    this.#before = this.#before.slice(0, this.#progress.current);
  }

  noteCommand(line: string, exitCode: number): void {
    const note = { type: 'command', line, exitCode } as const;
    if (this.#isCommandRunning && this.#work.recording.end === '') this.#work.noteLate(note);
    else this.#work.note(note);
    this.#isCommandRunning = false;
  }

  /** `answer` runs the script of the question, which a replay takes from its own copy of the lesson. */
  noteChoice(choice: number, files: Readonly<Record<string, string>>, answer: () => void): void {
    const { current: task, lesson } = this.#progress;
    this.#work.note({ type: 'choice', task, choice, ...(lesson.tasks[task]?.question?.outcome && { files }) });
    this.#work.without(answer);
    for (let ended = task; ended < this.#progress.current; ended++) this.#work.note({ type: 'next', task: ended });
  }

  noteCheck(files: Lesson['files']): void {
    this.#work.note({ type: 'check', files });
  }

  /** The marks of a drill stay as they are at its end. */
  stop(): void {
    this.save();
    this.#work.stop();
  }

  #listenTo(cluster: Cluster): void {
    cluster.parts.answers.onFrozenRead = (request) => this.#work.note({ type: 'read', request });
  }

  #noteInteraction({ eventCount: _, ...interaction }: Interaction): void {
    const { characters, end } = this.#work.recording;
    if (end === undefined && interaction.type !== 'output') this.#isCommandRunning = true;
    // A replay sees requests and packets by itself.
    if (interaction.type !== 'output' && interaction.type !== 'answer') return;
    if (characters + interaction.text.length < ALL_OUTPUT_CHARACTERS || this.#asksForText())
      this.#work.note(interaction satisfies Note);
  }

  #asksForText(): boolean {
    const { goals = [], hints = [] } = this.#progress.task ?? {};
    return checksIn([goals.map(({ check }) => check), hints.map(({ when }) => when)]).some(
      ({ key }) => key === 'printed',
    );
  }

  #noteEnd(task: number): void {
    this.#work.note({ type: 'next', task });
    if (this.#progress.lesson.kind === 'drill') this.stop();
  }
}

function markerOf(lesson: Lesson, earlier: LessonRecording | undefined): Marker {
  const [{ revision }, setup, before] = [lesson, setupOf(lesson), earlier?.marker];
  const isSame = before?.release === RELEASE && before.revision === revision && (before.setup ?? setup) === setup;
  // A recording that has ended keeps its marks.
  if (before !== undefined && (isSame || earlier?.recording.end !== undefined)) return before;
  return { release: RELEASE, revision, setup, tasks: outlinesOf(lesson), ...(earlier && { spansUpdate: true }) };
}
