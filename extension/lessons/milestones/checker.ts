// Runs the checks of milestones in the worker that waits for the next start, so that the learner's cluster keeps
// running and Cancel works at once. A third worker would need 150 MiB more.
import { host } from '#host';
import type { LabMethods } from '../../../lab-cluster/host/protocol.ts';
import type { CheckProgress, Figures, Lesson, LessonFolder, MilestoneResult } from '../../../lab-cluster/index.ts';
import type { LabClient, WaitingWorker } from '../../lab/lab-client.ts';
import { fingerprintOf } from './project-folder.ts';

type CheckMethod = 'prepareCheck' | 'checkMilestone' | 'referenceFigures';

export class Checker {
  readonly #lab: LabClient;
  #last: { readonly lesson: string; readonly files: string; readonly result: MilestoneResult } | undefined;
  /** The worker that has an unused cluster for this lesson. */
  #prepared: { readonly worker: WaitingWorker; readonly lesson: Lesson } | undefined;
  #ours: { readonly lesson: Lesson; readonly figures: Promise<Figures | undefined> } | undefined;

  constructor(lab: LabClient) {
    this.#lab = lab;
  }

  /**
   * Does the part of the next check that needs none of the learner's files. A failure shows when the check repeats that
   * part.
   */
  prepare(lesson: Lesson): void {
    const worker = this.#lab.borrowWorker();
    if (this.#prepared?.worker === worker && this.#prepared.lesson === lesson) return;
    const prepared = { worker, lesson };
    this.#prepared = prepared;
    call(worker, 'prepareCheck', { lesson })
      // If the learner has clicked or left meanwhile, that comes first.
      .then(() => (this.#prepared === prepared ? this.#figuresOfOurs(worker, lesson) : undefined))
      .catch(() => undefined);
  }

  /** The same files always get the same result, so the last one is kept with its history. */
  async check(
    lesson: Lesson,
    files: LessonFolder,
    onProgress: (progress: CheckProgress) => void,
  ): Promise<MilestoneResult> {
    const key = { lesson: host.sha256(JSON.stringify(lesson)), files: fingerprintOf(files) };
    if (this.#last?.lesson === key.lesson && this.#last.files === key.files) return this.#last.result;
    this.#prepared = undefined;
    const worker = this.#lab.borrowWorker();
    const events = worker.onEvent((message) => message.event === 'check' && onProgress(message.progress));
    const found = await call(worker, 'checkMilestone', { lesson, files }).finally(() => events.dispose());
    const isOursMissing = found.figures !== undefined && this.#ours?.lesson !== lesson;
    if (isOursMissing)
      onProgress({ requirements: found.requirements, film: found.film, text: 'Running our solution for comparison' });
    const result = found.figures
      ? { ...found, figures: { ...found.figures, ours: await this.#figuresOfOurs(worker, lesson) } }
      : found;
    this.#last = { ...key, result };
    return result;
  }

  /** Begins no further part of the preparation. */
  stopPreparing(): void {
    this.#prepared = undefined;
  }

  /** The running check fails. The next one starts a new worker. */
  cancel(): void {
    this.#lab.endWaitingWorker();
  }

  #figuresOfOurs(worker: WaitingWorker, lesson: Lesson): Promise<Figures | undefined> {
    if (this.#ours?.lesson === lesson) return this.#ours.figures;
    const ours = { lesson, figures: call(worker, 'referenceFigures', { lesson }) };
    this.#ours = ours;
    // The worker has ended, so the next check must ask again.
    ours.figures.catch(() => this.#ours === ours && (this.#ours = undefined));
    return ours.figures;
  }
}

function call<M extends CheckMethod>(
  worker: WaitingWorker,
  method: M,
  params: LabMethods[M]['params'],
): Promise<LabMethods[M]['result']> {
  return worker.call(method, params) as Promise<LabMethods[M]['result']>;
}
