// Keeps the work of lessons and drills after their clusters have ended. A learner may continue in a new cluster, or
// hand in a day later.
import type * as vscode from 'vscode';
import { host } from '#host';
import type { KeptFolder } from '../host/host-types.ts';
import { sharedStorage } from '../host/places.ts';
import { Emitter } from '../lab/emitter.ts';
import { readOrAsk } from '../lab/unreadable-work.ts';
import { parsedJson } from '../lessons/saved-progress.ts';
import { isKeptWork, joinedWorks, type KeptWork, type PendingImport, type Works, worthKeeping } from './kept-work.ts';
import { type ListedFile, roomIn } from './work-room.ts';

/** The name and the length of each file, the latest last. */
const listKey = 'kubelab.handIn.works';

interface ParsedFile {
  readonly text: string;
  readonly works: readonly KeptWork[];
  /** False if the file or one of its attempts is damaged. */
  readonly isWhole: boolean;
}

export class WorkStore {
  readonly #folder: KeptFolder;
  readonly #memory: vscode.Memento;
  readonly #saves = new Emitter<void>();
  /** By the step. A backup asks for all steps every few seconds, and most files haven't changed by then. */
  readonly #parsed = new Map<string, ParsedFile>();
  #saving: Promise<unknown> = Promise.resolve();

  constructor(extension: vscode.ExtensionContext) {
    this.#folder = host.keptFolder(host.path.join(sharedStorage(extension), 'work'));
    this.#memory = extension.globalState;
  }

  readonly onSave = this.#saves.event;

  get isEmpty(): boolean {
    return this.#listed.length === 0;
  }

  /** The latest attempt is the last. */
  async of(step: string, latest?: KeptWork): Promise<readonly KeptWork[]> {
    await this.#saving;
    return withLatest(await this.#read(step), latest);
  }

  /** It neither asks nor waits, because the question about an unreadable file offers an export. */
  async ofAll(steps: readonly string[]): Promise<{ readonly works: Works; readonly unreadable: readonly string[] }> {
    const names = await this.#folder.names().catch(() => undefined);
    const works = new Map<string, readonly KeptWork[]>();
    const unreadable: string[] = [];
    for (const step of steps.filter((each) => names?.includes(fileOf(each)) !== false)) {
      try {
        const text = (await this.#folder.read(fileOf(step))) ?? '[]';
        const known = this.#parsed.get(step);
        const file = known?.text === text ? known : parsedFile(text);
        this.#parsed.set(step, file);
        if (!file.isWhole) unreadable.push(step);
        works.set(step, file.works);
      } catch {
        unreadable.push(step);
      }
    }
    return { works, unreadable };
  }

  /**
   * It takes the work while that is still being collected, so that a slow earlier version never replaces a later one.
   */
  add(step: string, collected: Promise<KeptWork>): Promise<void> {
    return this.#add(step, collected, () => this.#read(step));
  }

  /** Like `add`, but it rejects instead of asking about an unreadable file, because it runs after each command. */
  addQuietly(step: string, collected: Promise<KeptWork | undefined>): Promise<void> {
    return this.#add(step, collected, async () => worksIn(parsedJson((await this.#folder.read(fileOf(step))) ?? '')));
  }

  /** Adds the work of another computer. */
  join(added: Works): Promise<void> {
    return this.#inTurn(async () => {
      for (const [step, works] of added) await this.#write(step, joinedWorks(await this.#read(step), works));
    });
  }

  /** Keeps the work from which the step continues the next time that the learner opens it. */
  keepImported(step: string, work: PendingImport): Promise<void> {
    return this.#inTurn(() => this.#write(importedKey(step), [work]));
  }

  hasImported(step: string): boolean {
    const name = fileOf(importedKey(step));
    return this.#listed.some(([listed]) => listed === name);
  }

  async imported(step: string): Promise<PendingImport | undefined> {
    const works = this.hasImported(step) ? await this.of(importedKey(step)) : [];
    return works.find((work): work is PendingImport => work.unfinished !== undefined);
  }

  forgetImported(step: string): Promise<void> {
    if (!this.hasImported(step)) return Promise.resolve();
    const name = fileOf(importedKey(step));
    void this.#memory.update(
      listKey,
      this.#listed.filter(([listed]) => listed !== name),
    );
    return this.#inTurn(() => this.#folder.remove(name));
  }

  async #add(
    step: string,
    collected: Promise<KeptWork | undefined>,
    read: () => Promise<readonly KeptWork[]>,
  ): Promise<void> {
    const save = async (): Promise<void> => {
      const work = await collected;
      if (work === undefined) return;
      await this.#write(step, withLatest(await read(), work));
      await this.#makeRoom();
    };
    await Promise.all([collected, this.#inTurn(save)]);
  }

  async #read(step: string): Promise<readonly KeptWork[]> {
    return worksIn(parsedJson((await readOrAsk(this.#folder, fileOf(step), 'Your earlier work for a hand-in')) ?? ''));
  }

  async #write(step: string, works: readonly KeptWork[]): Promise<void> {
    const kept = worthKeeping(step, works);
    const [name, text] = [fileOf(step), JSON.stringify(kept)];
    // The step's own file has the recording of a waiting import too.
    const recorded = step.startsWith(importedKey('')) ? '' : recordedText(kept);
    await this.#folder.write(name, text);
    const others = this.#listed.filter(([other]) => other !== name);
    void this.#memory.update(listKey, [...others, [name, text.length, text.length - recorded.length]]);
  }

  async #makeRoom(): Promise<void> {
    const { trimmed, removed } = roomIn(this.#listed);
    const staying = this.#listed.filter(([name]) => !removed.includes(name));
    if (removed.length > 0) void this.#memory.update(listKey, staying);
    for (const name of removed) await this.#folder.remove(name);
    for (const name of trimmed) await this.#dropUnfinished(name);
  }

  /** A file that can't be read in full stays as it is. */
  async #dropUnfinished(name: string): Promise<void> {
    const { works, isWhole } = parsedFile((await this.#folder.read(name).catch(() => undefined)) ?? '');
    if (!isWhole) return;
    const text = recordedText(works);
    await this.#folder.write(name, text);
    const listed = this.#listed.map((file) => (file[0] === name ? [name, text.length] : file));
    void this.#memory.update(listKey, listed);
  }

  get #listed(): readonly ListedFile[] {
    return this.#memory.get(listKey, []);
  }

  #inTurn(change: () => Promise<void>): Promise<void> {
    const done = this.#saving.then(change).then(() => this.#saves.fire());
    this.#saving = done.catch(() => undefined);
    return done;
  }
}

export function withLatest(works: readonly KeptWork[], latest: KeptWork | undefined): readonly KeptWork[] {
  return latest === undefined ? works : [...works.filter(({ attempt }) => attempt !== latest.attempt), latest];
}

function parsedFile(text: string): ParsedFile {
  const saved = parsedJson(text);
  const works = worksIn(saved);
  return { text, works, isWhole: Array.isArray(saved) && saved.length === works.length };
}

function worksIn(saved: unknown): readonly KeptWork[] {
  return Array.isArray(saved) ? saved.filter(isKeptWork) : [];
}

function recordedText(works: readonly KeptWork[]): string {
  return JSON.stringify(works.map(({ unfinished: _, ...recorded }) => recorded));
}

function importedKey(step: string): string {
  return `imported/${step}`;
}

function fileOf(step: string): string {
  return `${host.sha256(step).slice(0, 24)}.json`;
}
