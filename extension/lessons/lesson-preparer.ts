// Has the waiting worker start the lesson that the learner is about to start. It changes no file, and nothing on the
// screen.
import { vscode } from '../vscode.ts';
import type { ContinuableWork } from '../hand-in/kept-work.ts';
import { lessonOptions } from './begin-lesson.ts';
import { type Catalog, typedText } from './catalog.ts';
import type { LikelyStart } from './likely-start.ts';
import { ProjectFolder } from './milestones/project-folder.ts';
import type { CourseServices } from './services.ts';
import { importParams } from './transfer/imported-lessons.ts';

/** The page itself comes first, and a learner who clicks through several lessons or tasks starts none of them. */
const DELAY_MS = 500;

type FindImported = (id: string) => Promise<ContinuableWork | undefined>;

export class LessonPreparer implements vscode.Disposable {
  readonly #services: CourseServices;
  readonly #catalog: Catalog;
  readonly #findImported: FindImported;
  #expected: LikelyStart | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(services: CourseServices, catalog: Catalog, findImported: FindImported) {
    this.#services = services;
    this.#catalog = catalog;
    this.#findImported = findImported;
  }

  /**
   * Call this with each change of the page. The worker keeps what it has prepared, unless the lesson or its files have
   * changed.
   */
  expect(start: LikelyStart | undefined): void {
    if (this.#timer !== undefined && start?.id === this.#expected?.id && start?.task === this.#expected?.task) return;
    clearTimeout(this.#timer);
    this.#expected = start;
    this.#timer = start && setTimeout(() => this.#prepareNow(start), DELAY_MS);
  }

  dispose(): void {
    this.expect(undefined);
  }

  #prepareNow(start: LikelyStart): void {
    this.#timer = undefined;
    // The start itself meets the same error, and reports it.
    this.#prepare(start).catch(() => undefined);
  }

  async #prepare(start: LikelyStart): Promise<void> {
    const { lab, extension } = this.#services;
    const entry = this.#catalog.find(start.id);
    if (entry === undefined || entry.example !== undefined) return;
    // A stranger's lesson may keep the worker busy for long, so it runs only when the learner asks for it.
    if (!this.#catalog.builtIn.includes(entry) && !vscode.workspace.isTrusted) return;
    const loaded = await this.#catalog.load(entry.folder, typedText(entry.folder), lab);
    if ('problems' in loaded) return;
    const { lesson, folder } = loaded;
    const files =
      lesson.project && (await ProjectFolder.textsAtStart(extension, entry.id, lesson.project.name, lesson));
    const task = start.task < lesson.tasks.length ? start.task : 0;
    const work = await this.#findImported(start.id);
    const imported = importParams(work?.unfinished.task === task ? work : undefined);
    if (this.#expected === start)
      await lab.prepareLesson({ folder, task, options: lessonOptions(), ...(files && { files }), ...imported });
  }
}
