// A learner who uses the real lab through its messages: types in a terminal, reloads the window, and hands in.
import { toBytes } from '../../unix/bytes.ts';
import type { LessonFolder } from '../../features/course/lesson.ts';
import type { LessonState } from '../../features/course/lesson-state.ts';
import { seenText, writeHandIn } from '../../features/hand-in/hand-in-file.ts';
import { readWork } from '../../features/hand-in/read-work.ts';
import type { ImportedWork } from '../../host/methods/start-lesson.ts';
import { HostedLab } from '../fixtures/hosted-lab.ts';
import { labWithFolder } from '../fixtures/kept-lab.ts';

const COMMAND_LIMIT_MS = 600_000;
const TURN_MS = 250;

export class Learner {
  lab = new HostedLab();
  readonly #name: string;
  #folder: LessonFolder;
  readonly #lists = new Map<string, readonly unknown[]>();
  /** The goals of each skipped task, as the page showed them before the skip. */
  readonly #skipped = new Map<number, string>();

  constructor(name: string, folder: LessonFolder) {
    this.#name = name;
    this.#folder = folder;
  }

  get state(): LessonState {
    return this.lab.events('lesson').findLast(({ state }) => state !== undefined)?.state as LessonState;
  }

  /** For each task, the marks that the lesson's page has shown. */
  get seen(): readonly string[] {
    return this.state.tasks.map(({ goals }, task) => this.#skipped.get(task) ?? seenText(goals));
  }

  /** Also for Reset. */
  async start(): Promise<void> {
    this.#skipped.clear();
    await this.#openWindow({ afresh: true });
    await this.#write({});
  }

  /** `folder`: the lesson after an update. */
  async reload(folder = this.#folder): Promise<void> {
    this.#folder = folder;
    await this.#openWindow({ afresh: false });
  }

  /** Continues on another computer, from the recorded work alone. */
  async move(): Promise<void> {
    const work = await this.lab.ask('lessonWork', null);
    if ('problem' in work) throw new Error(work.problem);
    await this.#openWindow({ afresh: true, imported: { work: work.text } });
  }

  async skip(): Promise<void> {
    this.#skipped.set(this.state.current, this.seen[this.state.current] ?? '');
    await this.#write((await this.lab.ask('skipTask', {})).files);
  }

  wait(seconds: number): Promise<void> {
    return this.lab.platform.advance(seconds * 1000);
  }

  type(script: string, ...keys: readonly string[]): Promise<void> {
    return typeIn(this.lab, script, ...keys);
  }

  async handIn(step: string, hints = 0): Promise<string> {
    const work = await this.lab.ask('lessonWork', null);
    if ('problem' in work) throw new Error(work.problem);
    const [savedMs, parts] = [Math.floor(this.lab.platform.dateMs()), [{ work: readWork(work.text) }]];
    return writeHandIn({ name: this.#name, savedMs, step, seed: 1, hints, seen: this.seen, files: {}, parts });
  }

  async #openWindow({
    afresh,
    imported,
  }: {
    readonly afresh: boolean;
    readonly imported?: ImportedWork;
  }): Promise<void> {
    await this.lab.ask('unkeep', null);
    const sleptMs = this.lab.platform.sleptMs + this.lab.platform.ms + 600_000;
    const lab = labWithFolder(this.#lists, { createSecret: () => `secret of ${this.#name}` });
    this.lab = lab;
    lab.platform.sleptMs = sleptMs;
    await lab.ask('keep', { dir: 'lesson', holder: 'test', afresh });
    await lab.ask('startLesson', { folder: this.#folder, options: { timeOfDay: true }, ...(imported && { imported }) });
    await lab.call('openTerminal', { terminal: 1, columns: 160, rows: 30, history: [], editor: 'terminal' }, TURN_MS);
  }

  /** The terminal has no shared folder, so the lesson's files are typed. */
  async #write(changed: LessonFolder): Promise<void> {
    const given = Object.entries(this.#folder).flatMap(([path, text]) =>
      path.startsWith('files/') ? [[path.slice(6), text] as const] : [],
    );
    for (const [path, text] of [...given, ...Object.entries(changed)])
      await this.type(
        `mkdir -p "$(dirname ${path})"; base64 -d > ${path} <<END\n${btoa(toBytes(text)).replaceAll(/.{76}/g, '$&\n')}\nEND`,
      );
  }
}

/** Runs a script as one command. `keys` are typed after it has started. */
export async function typeIn(lab: HostedLab, script: string, ...keys: readonly string[]): Promise<void> {
  const lines = (): number => lab.events('terminal').filter(({ change }) => change.type === 'line').length;
  const before = lines();
  const text = script.includes('\n') ? `{\n${script.trimEnd()}\n}` : script;
  await lab.call('typeInTerminal', { terminal: 1, text, isScript: true }, TURN_MS);
  for (const each of keys) await lab.call('typeInTerminal', { terminal: 1, text: each }, TURN_MS);
  for (let ms = 0; lines() === before && ms < COMMAND_LIMIT_MS && !lab.state.paused; ms += TURN_MS)
    await lab.platform.advance(TURN_MS);
}
