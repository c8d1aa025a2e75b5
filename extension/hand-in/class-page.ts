// The teacher's side of homework: has workers grade the files that Home has read, and does what the buttons of the
// class page say.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { Archives } from '../../lab-cluster/features/hand-in/class/archives.ts';
import { csvOf } from '../../lab-cluster/features/hand-in/class/class-csv.ts';
import { tablesOf } from '../../lab-cluster/features/hand-in/class/class-table.ts';
import {
  Gradebook,
  type Grader,
  type Material,
  NO_ANSWER,
} from '../../lab-cluster/features/hand-in/class/gradebook.ts';
import { writeHandIn } from '../../lab-cluster/features/hand-in/hand-in-file.ts';
import { nameOf, stepIdOf } from '../../lab-cluster/features/paths/course-index.ts';
import { hashOf } from '../../webview/home/routes.ts';
import type { ClassAction, ClassState } from '../../webview/home/teach/protocol.ts';
import { counted, entryName } from '../../webview/lesson/protocol.ts';
import type { Home, HomeParts } from '../home/home.ts';
import { shippedPath } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import { throttle } from '../lab/throttle.ts';
import { readFolder, readLessonFolder } from '../lessons/folder-files.ts';
import { LessonWorker } from '../lessons/lesson-worker.ts';
import { configuredPage, editorAddress } from '../links/addresses.ts';
import { lessonDraft } from './drafts.ts';
import { openFork } from './open-fork.ts';
import { saveFile } from './save-file.ts';

type ClassParts = Pick<HomeParts, 'services' | 'catalog'> & { readonly home: Home };

const MAX_WORKERS = 4;
const POST_EVERY_MS = 200;
const EXAMPLE = { lesson: 'lessons/ingress', learners: 8 };

export class ClassPage implements vscode.Disposable {
  readonly #parts: ClassParts;
  readonly #workers: readonly LessonWorker[];
  readonly #post = throttle(POST_EVERY_MS, () =>
    this.#parts.home.post({ teach: { ...this.#shown, rows: this.#book.rows } }),
  );
  readonly #subscriptions: vscode.Disposable;
  #book: Gradebook;
  #archives = new Archives();
  #unpacked: Promise<unknown> = Promise.resolve();
  #shown: Omit<ClassState, 'rows'> = {};
  #samples: ReturnType<typeof readFolder> | undefined;

  constructor(parts: ClassParts) {
    const { home, services } = parts;
    const length = Math.min(MAX_WORKERS, Math.max(1, host.cores >> 1));
    this.#parts = parts;
    this.#workers = Array.from(
      { length },
      () => new LessonWorker(shippedPath(services.extension, 'dist/host/node.cjs')),
    );
    this.#book = this.#newBook();
    this.#subscriptions = vscode.Disposable.from(
      ...this.#workers,
      this.#post,
      home.panel.onMessage((message) => {
        if (message.type === 'teach')
          this.#act(message).catch((error: unknown) => home.post({ notice: textOf(error) }));
      }),
    );
  }

  dispose(): void {
    this.#book.stop();
    this.#subscriptions.dispose();
  }

  async #act(message: ClassAction): Promise<unknown> {
    switch (message.action) {
      case 'add':
        if (this.#shown.isExample === true) this.#clear();
        return this.#book.add(message.given);
      case 'unpack':
        if (this.#shown.isExample === true) this.#clear();
        if (message.isFirst) this.#archives = new Archives();
        return this.#unpack(message.file, message.packed);
      case 'clear':
        return this.#clear();
      case 'example':
        return this.#showExample();
      case 'copyLink':
        return this.#copyLink(message.step ?? (await this.#chooseStep()), message.address);
      case 'saveCsv': {
        const tables = tablesOf(this.#book.rows).filter(({ step }) => step === message.step);
        return saveFile(nameOf(message.step), { name: 'CSV', extension: 'csv' }, csvOf(tables));
      }
      case 'openCluster': {
        const { fork, files } = await this.#book.clusterOf(message.row, message.task);
        return openFork(this.#parts.services, fork, files);
      }
    }
  }

  /** One archive after the other, so that the limits refuse the same files each time. */
  async #unpack(file: string, packed: Uint8Array): Promise<void> {
    const [book, archives] = [this.#book, this.#archives];
    const unpacking = this.#unpacked.then(() => archives.unpack(file, packed));
    this.#unpacked = Promise.allSettled([unpacking]);
    const files = await unpacking;
    if (book === this.#book) await Promise.all(files.map((given) => book.add(given)));
  }

  #newBook(): Gradebook {
    return new Gradebook(() => this.#material(), this.#workers.map(graderIn), this.#post);
  }

  #clear(): void {
    this.#book.stop();
    for (const worker of this.#workers) worker.dispose();
    this.#book = this.#newBook();
    this.#shown = {};
    this.#post();
  }

  #material(): Material {
    const { catalog, services } = this.#parts;
    const shipped = (path: string): string => shippedPath(services.extension, `walkthroughs/${path}`);
    return {
      lessons: catalog.all.map((entry) => ({ step: stepIdOf(entry), read: () => readLessonFolder(entry.folder) })),
      tasks: catalog.tasks,
      readTask: async (name) => {
        const file = await host.files.readText(shipped(`exam-tasks/${name}.yaml`));
        return { name, file, samples: await (this.#samples ??= readFolder(shipped('samples'))) };
      },
      advice: 'Open the folder or the web app that has it, and add the file there.',
    };
  }

  async #showExample(): Promise<void> {
    const { catalog } = this.#parts;
    this.#clear();
    const book = this.#book;
    const entry = catalog.find(EXAMPLE.lesson) ?? catalog.all[0];
    const loaded = entry && (await catalog.load(entry.folder));
    if (entry === undefined || loaded === undefined || !('lesson' in loaded))
      throw new Error('This course has no lesson for an example.');
    this.#shown = { isExample: true, expectedRows: EXAMPLE.learners };
    this.#post();
    for (let learner = 0; learner < EXAMPLE.learners && book === this.#book; learner++) {
      const work = await this.#workers[0]
        ?.call('exampleWork', { folder: loaded.folder, learner })
        .catch((error: unknown) => {
          if (book !== this.#book) return undefined;
          this.#clear();
          throw error;
        });
      if (work === undefined) return;
      const name = `Example ${learner + 1}`;
      const { content } = lessonDraft(stepIdOf(entry), loaded.lesson, [{ ...work, attempt: name, hints: 0 }], {});
      await book.add({ file: name, text: writeHandIn({ name, savedMs: Date.now(), ...content }) });
    }
  }

  async #chooseStep(): Promise<string | undefined> {
    const items = this.#parts.catalog.index.steps.map((step) => {
      return { id: step.id, label: step.title, description: `${entryName(step)}, ${counted(step.minutes, 'minute')}` };
    });
    const placeHolder = 'Choose a lesson, a drill or an exam task to copy its link';
    return (
      await vscode.window.showQuickPick(items, { title: 'Choose homework', placeHolder, matchOnDescription: true })
    )?.id;
  }

  /** `address`: that of the web app, if Home runs there. */
  async #copyLink(step: string | undefined, address: string | undefined): Promise<void> {
    if (step === undefined) return;
    const route = hashOf(step.startsWith('exam/') ? { page: 'exams' } : { page: 'step', step });
    const link = `${address ?? configuredPage() ?? editorAddress()}${route}`;
    this.#shown = { ...this.#shown, link };
    this.#post();
    await vscode.env.clipboard.writeText(link);
  }
}

function graderIn(worker: LessonWorker): Grader {
  return (order, limitMs) =>
    new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        reject(new Error(NO_ANSWER));
        worker.dispose();
      }, limitMs);
      void worker
        .call('gradeHandIn', order)
        .then(resolve, reject)
        .finally(() => clearTimeout(timer));
    });
}
