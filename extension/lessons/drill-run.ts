// One attempt at a drill: its clock, the hints that the learner has paid for, the points and the end. It does not
// depend on VS Code.
import { earnedPoints, type Lesson, type LessonState } from '../../lab-cluster/index.ts';
import type { DrillState } from '../../webview/lesson/protocol.ts';

/** What an attempt needs to continue after a reload. */
export interface SavedDrill {
  readonly hints: readonly number[];
  readonly leftMs: number;
  readonly end: DrillState['end'];
}

export class DrillRun {
  readonly #lesson: Lesson;
  readonly #onEnd: () => void;
  readonly #hints: number[];
  #state: LessonState;
  #leftMs: number;
  #clock: { readonly endMs: number; readonly timer: ReturnType<typeof setTimeout> } | undefined;
  #end: DrillState['end'];

  /** `onEnd` is called when the time is up. */
  constructor(lesson: Lesson, state: LessonState, onEnd: () => void, saved?: SavedDrill) {
    this.#lesson = lesson;
    this.#onEnd = onEnd;
    this.#hints = [...(saved?.hints ?? [])];
    this.#leftMs = saved?.leftMs ?? lesson.minutes * 60_000;
    this.#end = saved?.end;
    this.#state = state;
    this.take(state);
  }

  /** After the end, the goals stay as they were then. */
  get lessonState(): LessonState {
    return this.#state;
  }

  get state(): DrillState {
    const goals = this.#lesson.tasks[0]?.goals ?? [];
    const sum = (counted: readonly number[]): number => counted.reduce((total, points) => total + points, 0);
    const earned = sum(earnedPoints(goals, this.#state.tasks[0]?.goals ?? []));
    return {
      score: { points: Math.max(0, earned - this.#hints.length), maxPoints: sum(goals.map(({ points }) => points)) },
      hints: [...this.#hints],
      leftMs: this.#clock && this.#clock.endMs - Date.now(),
      end: this.#end,
    };
  }

  save(): SavedDrill {
    return {
      hints: [...this.#hints],
      leftMs: this.#clock === undefined ? this.#leftMs : this.#clock.endMs - Date.now(),
      end: this.#end,
    };
  }

  take(state: LessonState): void {
    if (this.#end !== undefined) return;
    this.#state = state;
    if (state.current > 0) this.end('solved');
  }

  /** Reveals the hint that fits best among those that the learner has not seen. */
  buyHint(): void {
    const hint = this.#state.tasks[0]?.hints.find((index) => !this.#hints.includes(index));
    if (hint !== undefined && this.#end === undefined) this.#hints.push(hint);
  }

  startClock(): void {
    if (this.#clock !== undefined || this.#end !== undefined) return;
    const timer = setTimeout(() => {
      this.end('time is up');
      this.#onEnd();
    }, this.#leftMs);
    this.#clock = { endMs: Date.now() + this.#leftMs, timer };
  }

  stopClock(): void {
    if (this.#clock === undefined) return;
    clearTimeout(this.#clock.timer);
    this.#leftMs = this.#clock.endMs - Date.now();
    this.#clock = undefined;
  }

  end(reason: NonNullable<DrillState['end']>): void {
    this.#end ??= reason;
    this.stopClock();
  }
}
