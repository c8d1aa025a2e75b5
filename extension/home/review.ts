// Serves the review in Home: sends what is saved at once, and then what a worker of its own finds out in copies of the
// learner's cluster.
import type * as vscode from 'vscode';
import { readWork } from '../../lab-cluster/features/hand-in/read-work.ts';
import { commandsOf, type WorkSource } from '../../lab-cluster/features/hand-in/work.ts';
import { findStep } from '../../lab-cluster/features/paths/course-index.ts';
import type { Attempt, StepResult } from '../../lab-cluster/features/paths/course-types.ts';
import { type ReviewMessage, type ReviewState, resultIndex } from '../../webview/home/review/review-protocol.ts';
import { hashOf, type Route } from '../../webview/home/routes.ts';
import { EXAM_RUNS } from '../activity/leaving.ts';
import type { MockExams } from '../exams/mock-exams.ts';
import { openFork } from '../hand-in/open-fork.ts';
import { shippedPath } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import type { Catalog, LoadedLesson } from '../lessons/catalog.ts';
import { readFolder } from '../lessons/folder-files.ts';
import { LessonWorker } from '../lessons/lesson-worker.ts';
import type { ProgressStore } from '../lessons/progress-store.ts';
import type { CourseServices } from '../lessons/services.ts';
import { drillDetailsOf, examDetailsOf, taskDetailsOf, withFindings } from './review-details.ts';

interface Recorded {
  readonly work: string;
  readonly source: WorkSource;
}

interface ReviewParts {
  readonly services: CourseServices;
  readonly catalog: Catalog;
  readonly progress: ProgressStore;
  readonly exams: MockExams;
  readonly post: (review: ReviewState) => void;
  readonly openRoute: (hash: string) => Promise<unknown>;
}

/** One task of an attempt, or the overview of an exam. */
interface Shown {
  readonly attempt: Attempt;
  readonly result: StepResult | undefined;
  state: ReviewState;
  recorded?: Recorded;
  files?: Readonly<Record<string, string>> | undefined;
}

const MAX_REMEMBERED = 25;
const NOTES = {
  gone: 'Only the points of this attempt are still saved.',
  unrecorded: 'Your commands and your cluster were not saved with this attempt.',
  unseen: 'You did not open this task.',
  different: 'This version of Kubelab marks your work differently, so it cannot explain more. Your score stays.',
};

export class Reviews implements vscode.Disposable {
  readonly #parts: ReviewParts;
  readonly #worker: LessonWorker;
  readonly #finished = new Map<string, Shown>();
  #shown: Shown | undefined;

  constructor(parts: ReviewParts) {
    this.#parts = parts;
    this.#worker = new LessonWorker(shippedPath(parts.services.extension, 'dist/host/node.cjs'));
  }

  async show(route: Route): Promise<void> {
    const { progress, exams, post } = this.#parts;
    if (this.#shown?.state.pending !== undefined) this.#worker.dispose();
    this.#shown = undefined;
    const attempt = route.page === 'review' ? progress.attempts.find(route.attempt) : undefined;
    if (route.page !== 'review' || attempt === undefined) return;
    const index = resultIndex(attempt, route.task);
    // Each check of a practised task renews its attempt.
    const key = `${attempt.id} ${attempt.atMs} ${index}`;
    const shown = this.#finished.get(key) ?? {
      attempt,
      result: attempt.results[index ?? -1],
      state: { attempt: attempt.id, index },
    };
    this.#shown = shown;
    if (exams.running === 'exam') return post({ attempt: attempt.id, index, note: EXAM_RUNS });
    exams.noteReview(attempt.id, shown.result?.step);
    if (this.#finished.has(key)) return post(shown.state);
    try {
      await this.#readSaved(shown);
      await Promise.all([this.#addDocs(shown), this.#explain(shown)]);
      if (this.#finished.size >= MAX_REMEMBERED) this.#finished.clear();
      if (shown.state.pending === undefined) this.#finished.set(key, shown);
    } catch (error) {
      this.#update(shown, { pending: undefined, note: `Your work could not be replayed: ${textOf(error)}` });
    }
  }

  async act({ action, command }: ReviewMessage): Promise<unknown> {
    const { exams, openRoute, services } = this.#parts;
    const { attempt, result, recorded, files } = this.#shown ?? {};
    if (result === undefined) return undefined;
    await services.layout().releaseHome();
    if (action === 'cluster')
      return recorded && openFork(services, { ...recorded, ...(command !== undefined && { command }) }, files);
    if (!result.step.startsWith('task/')) return openRoute(hashOf({ page: 'step', step: result.step }));
    return exams.practise(result.step.replace('task/', ''), action === 'same' ? attempt?.seed : undefined);
  }

  dispose(): void {
    this.#shown = undefined;
    this.#worker.dispose();
  }

  async #readSaved(shown: Shown): Promise<void> {
    const { progress, services } = this.#parts;
    const {
      attempt,
      result,
      state: { index = -1 },
    } = shown;
    const details = await progress.attempts.details(attempt.id);
    if (result === undefined && details?.sitting !== undefined)
      return this.#update(shown, { exam: examDetailsOf(details.sitting) });
    const [sat, work] = [details?.sitting?.tasks[index], details?.work[index]];
    const drill = result?.step.startsWith('drill/') === true ? await this.#load(result.step) : undefined;
    const task = sat ? taskDetailsOf(sat) : drill && result && drillDetailsOf(drill.lesson, result);
    if (task === undefined) return this.#update(shown, { note: details === undefined ? NOTES.gone : undefined });
    if (sat?.problem !== undefined)
      return this.#update(shown, { task, note: `It was left out, because ${sat.problem}.` });
    if (work === undefined || sat?.isSeen === false)
      return this.#update(shown, { task, note: sat?.isSeen === false ? NOTES.unseen : NOTES.unrecorded });
    // A damaged record must not hide the saved sentences.
    shown.state = { ...shown.state, task };
    const commands = commandsOf(readWork(work));
    const samples = sat === undefined ? {} : await readFolder(shippedPath(services.extension, 'walkthroughs/samples'));
    shown.files = details?.files ?? drill?.lesson.files;
    shown.recorded = {
      work,
      source: sat
        ? { name: sat.name, file: sat.file, kubernetes: task.kubernetes, samples }
        : { folder: drill?.folder ?? {} },
    };
    this.#update(shown, {
      task: { ...task, commands },
      pending: task.goals.every(({ isMet }) => isMet) ? undefined : 'findings',
    });
  }

  async #explain(shown: Shown): Promise<void> {
    const { recorded } = shown;
    if (recorded === undefined || shown.state.pending === undefined || this.#shown !== shown) return;
    const findings = await this.#worker.call('reviewWork', recorded);
    const task = shown.state.task && withFindings(shown.state.task, findings);
    if (task === undefined) return this.#update(shown, { pending: undefined, note: NOTES.different });
    this.#update(shown, { task, pending: 'repair' });
    if (this.#shown !== shown) return;
    const repair = (await this.#worker.call('repairWork', recorded)) ?? undefined;
    this.#update(shown, { task: { ...task, ...shown.state.task, repair }, pending: undefined });
  }

  async #addDocs(shown: Shown): Promise<void> {
    if (shown.state.task === undefined || shown.state.task.docs !== undefined) return;
    const loaded = await this.#load(findStep(this.#parts.catalog.index, shown.result?.step)?.lesson);
    this.#update(shown, { task: { ...shown.state.task, docs: loaded?.lesson.docs } });
  }

  async #load(step: string | undefined): Promise<LoadedLesson | undefined> {
    const { catalog } = this.#parts;
    const entry = catalog.find(findStep(catalog.index, step)?.recordId ?? '');
    const loaded = entry && (await catalog.load(entry.folder));
    return loaded !== undefined && 'lesson' in loaded ? loaded : undefined;
  }

  #update(shown: Shown, change: Partial<ReviewState>): void {
    shown.state = { ...shown.state, ...change };
    if (this.#shown === shown) this.#parts.post(shown.state);
  }
}
