// Keeps the work of lessons and drills after their clusters have ended. A learner may continue in a new cluster, or hand in a day later.
import type * as vscode from 'vscode';
import { host } from '#host';
import type { LessonWork } from '../../lab-cluster/features/hand-in/record/lesson-recorder.ts';
import type { KeptFolder } from '../host/host-types.ts';
import { sharedStorage } from '../host/places.ts';
import { readOrAsk } from '../lab/unreadable-work.ts';
import { parsedJson } from '../lessons/saved-progress.ts';

export interface KeptWork extends LessonWork {
  readonly attempt: string;
  readonly hints: number;
  /** The tasks whose solutions the learner had opened by then. Releases before 0.10.0 kept none. */
  readonly solutions?: readonly number[];
}

/** The name and the length of each file, the latest last. */
const listKey = 'kubelab.handIn.works';
/** Beyond it, the oldest steps lose their work. */
const MAX_CHARACTERS = 10_000_000;

export class WorkStore {
  readonly #folder: KeptFolder;
  readonly #memory: vscode.Memento;
  #saving: Promise<unknown> = Promise.resolve();

  constructor(extension: vscode.ExtensionContext) {
    this.#folder = host.keptFolder(host.path.join(sharedStorage(extension), 'work'));
    this.#memory = extension.globalState;
  }

  /** The latest attempt is the last. Each earlier one has done a task that no later one has. */
  async of(step: string, latest?: KeptWork): Promise<readonly KeptWork[]> {
    await this.#saving;
    const saved = parsedJson((await readOrAsk(this.#folder, fileOf(step), 'Your earlier work for a hand-in')) ?? '');
    const earlier = (Array.isArray(saved) ? saved.filter(isKeptWork) : []).filter(({ attempt }) => attempt !== latest?.attempt);
    const all = latest === undefined ? earlier : [...earlier, latest];
    const lastToDo = (task: number): KeptWork | undefined => all.findLast(({ marks }) => marks[task]?.status === 'done');
    return all.filter((work) => work === all.at(-1) || work.marks.some((_, task) => lastToDo(task) === work));
  }

  add(step: string, work: KeptWork): Promise<void> {
    const written = this.of(step, work).then((works) => this.#write(fileOf(step), JSON.stringify(works)));
    this.#saving = written.catch(() => undefined);
    return written;
  }

  async #write(name: string, text: string): Promise<void> {
    await this.#folder.write(name, text);
    const others = this.#memory.get<readonly (readonly [string, number])[]>(listKey, []).filter(([other]) => other !== name);
    let characters = text.length;
    const tooOld = others.splice(0, others.findLastIndex(([, length]) => (characters += length) > MAX_CHARACTERS) + 1);
    void this.#memory.update(listKey, [...others, [name, text.length]]);
    for (const [old] of tooOld) await this.#folder.remove(old);
  }
}

function fileOf(step: string): string {
  return `${host.sha256(step).slice(0, 24)}.json`;
}

function isKeptWork(work: Partial<KeptWork> | null): work is KeptWork {
  return typeof work?.text === 'string' && typeof work.hints === 'number' && Array.isArray(work.marks);
}
