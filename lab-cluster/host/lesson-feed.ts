// Sends the learner's progress in the running lesson whenever it changes, and says when the cluster must wait for an
// answer.
import { LessonRecorder, type LessonRecording } from '../features/hand-in/record/lesson-recorder.ts';
import { asksForRewind } from '../features/hand-in/asks-for-rewind.ts';
import type { Begin } from '../features/hand-in/work.ts';
import type { LabMessage } from './lab-messages.ts';
import type { Cluster, ClusterOptions, Progress } from '../index.ts';
import type { Loss } from '../features/course/losses/loss-watch.ts';
import { shownState } from '../features/course/misses/shown-state.ts';
import type { LabFeature } from './lab-feature.ts';
import type { Lab } from './lab.ts';

export class LessonFeed implements LabFeature {
  readonly #lab: Lab;
  #progress: Progress | undefined;
  #recorder: LessonRecorder | undefined;
  #loss: Loss | undefined;
  #sent = '';
  /** The task for whose question the cluster has paused. The user may continue it without an answer. */
  #pausedFor: number | undefined;

  constructor(lab: Lab) {
    this.#lab = lab;
  }

  get progress(): Progress {
    if (this.#progress === undefined) throw new Error('no lesson is running: start one first');
    return this.#progress;
  }

  /** Undefined if no lesson is running. */
  get running(): Progress | undefined {
    return this.#progress;
  }

  /** Without `progress`, the lesson ends. */
  set(progress: Progress | undefined): void {
    if (this.#progress !== undefined && progress === undefined) this.#lab.post({ event: 'lesson', state: undefined });
    this.#progress?.stop();
    this.#progress = progress;
    this.#recorder?.stop();
    this.#recorder = undefined;
    this.#loss = undefined;
    this.#sent = '';
    this.#pausedFor = undefined;
  }

  /** Undefined also in a lesson that an earlier release has started. */
  get recorder(): LessonRecorder | undefined {
    return this.#recorder;
  }

  /** Records the learner's work from here on. */
  record(begin: Begin, earlier: LessonRecording | undefined): void {
    this.#recorder = new LessonRecorder(this.progress, this.#lab.options, begin, earlier);
  }

  /**
   * Throws an error if this cluster is from before the start of an open drill. The grader of hand-ins rejects such work
   * too.
   */
  expectAfterDrillStart(cluster: Cluster, options: ClusterOptions): void {
    const progress = this.#progress;
    if (progress?.isOpenDrill !== true || asksForRewind(progress.lesson)) return;
    if (this.#recorder?.undoesStart(cluster, options) === true)
      throw new Error(
        'a drill cannot go back to before its start or into a reload, because that could remove its fault: choose a later point',
      );
  }

  onMessage(message: LabMessage): void {
    if ('event' in message && message.event === 'terminal' && message.change.type === 'line')
      this.#recorder?.noteCommand(message.change.line, message.change.exitCode);
  }

  beforeReplace(cluster: Cluster, options: ClusterOptions): void {
    this.#recorder?.follow(cluster, options);
  }

  get loss(): Loss | undefined {
    return this.#loss;
  }

  noteLoss(loss: Loss | undefined): void {
    const isNews = loss?.text !== this.#loss?.text;
    this.#loss = loss;
    if (isNews) this.update();
  }

  beforeStart(): void {
    this.set(undefined);
  }

  afterReplace(cluster: Cluster): void {
    if (this.#progress !== undefined)
      cluster.actionsSinceUs = Math.min(this.#progress.cluster.actionsSinceUs, cluster.nowUs);
    this.#progress?.follow(cluster);
    this.#recorder?.afterFollow();
    this.#pausedFor = undefined;
  }

  print(text: string): void {
    this.#progress?.print(text);
  }

  afterEvent(): boolean {
    const progress = this.#progress;
    if (progress === undefined) return false;
    progress.observe();
    // The request that finished the last task still gets its answer.
    if (!progress.waitsForAnswer || this.#pausedFor === progress.current || progress.cluster.waiting.length > 0)
      return false;
    this.#pausedFor = progress.current;
    return true;
  }

  afterChange(): void {
    if (this.afterEvent()) this.#lab.pace.set({ paused: true });
    this.update();
  }

  update(): void {
    const loss = this.#loss && { loss: { text: this.#loss.text, canUndo: this.#loss.at !== undefined } };
    const state = this.#progress && { ...shownState(this.#progress), ...loss };
    const text = JSON.stringify(state) ?? '';
    if (text !== this.#sent) this.#lab.post({ event: 'lesson', state });
    this.#sent = text;
  }
}
