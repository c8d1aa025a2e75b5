// Remembers attempts on this computer. Each has files of its own, so two windows never overwrite each other's. The
// memento only lists them.
import type * as vscode from 'vscode';
import { host } from '#host';
import { isMap, valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { Attempt } from '../../lab-cluster/features/paths/course-types.ts';
import { attemptsIn, joinedAttempts } from '../../lab-cluster/features/paths/saved-attempt.ts';
import { isSitting, type LessonState, type Sitting } from '../../lab-cluster/index.ts';
import { migrateGoalResults } from '../../lab-cluster/migrations/goal-results.ts';
import type { KeptFolder } from '../host/host-types.ts';
import { Emitter } from '../lab/emitter.ts';
import { parsedJson } from '../lessons/saved-progress.ts';
import { globalKeys } from './saved-learner.ts';

/** For all details together. Beyond it, the oldest attempts keep only their results. */
export const MAX_DETAIL_BYTES = 10_000_000;

/** What the review of an attempt needs. */
export interface AttemptDetails {
  /** Of a mock exam or an exam task. */
  readonly sitting?: Sitting;
  /** Of a lesson or a drill, at its end. */
  readonly state?: LessonState;
  /** The learner's folder of a drill, at its end. */
  readonly files?: Readonly<Record<string, string>>;
  /** The texts for replays, by the index of the result. */
  readonly work: Readonly<Record<string, string>>;
}

export interface DetailedAttempt {
  readonly attempt: Attempt;
  readonly details: AttemptDetails | undefined;
}

export class AttemptStore {
  readonly #memory: vscode.Memento;
  readonly #path: string;
  readonly #folder: KeptFolder;
  readonly #changes = new Emitter<void>();
  readonly #saves = new Emitter<void>();
  #saving: Promise<unknown> = Promise.resolve();

  constructor(memory: vscode.Memento, folder: string) {
    this.#memory = memory;
    this.#path = folder;
    this.#folder = host.keptFolder(folder);
  }

  readonly onChange = this.#changes.event;
  /** Fires when added attempts and their details are in the storage. */
  readonly onSave = this.#saves.event;

  /** Oldest first. */
  get all(): readonly Attempt[] {
    return attemptsIn(this.#memory.get(globalKeys.attempts));
  }

  find(id: string): Attempt | undefined {
    return this.all.find((attempt) => attempt.id === id);
  }

  /** Undefined if they are damaged, or have made room for newer ones. Rejects if their file cannot be read. */
  async details(id: string): Promise<AttemptDetails | undefined> {
    await this.#saving;
    const details = this.find(id) && (await this.#read(detailsFile(id)));
    if (!isDetails(details)) return undefined;
    return details.sitting === undefined ? details : { ...details, sitting: migrateGoalResults(details.sitting) };
  }

  /** Each replaces an earlier attempt with its id. Rejects if the disk fails; the results are then still listed. */
  add(added: readonly DetailedAttempt[]): Promise<void> {
    const kept = new Set(this.#list(added.map(({ attempt }) => attempt)));
    return this.#inTurn(async () => {
      for (const { attempt, details } of added.filter((each) => kept.has(each.attempt))) {
        await this.#folder.write(`${attempt.id}.json`, JSON.stringify(attempt));
        if (details !== undefined) await this.#folder.write(detailsFile(attempt.id), textWithinLimit(details));
      }
      await this.#readOthers();
      await this.#makeRoom();
      this.#saves.fire();
    });
  }

  /**
   * Adds the attempts of another computer. One that is here already stays, unless the other version is later or has
   * more work.
   */
  async join(imported: readonly DetailedAttempt[]): Promise<void> {
    const added: DetailedAttempt[] = [];
    for (const other of imported) {
      const { id, atMs } = other.attempt;
      const isKnown = this.find(id)?.atMs === atMs;
      if (!isKnown || amountOf(other.details) > amountOf(await this.details(id).catch(() => undefined)))
        added.push(other);
    }
    await this.add(added);
  }

  /** Finds the attempts that the list has lost, because two windows saved it at the same time. */
  readAgain(): Promise<void> {
    return this.#inTurn(() => this.#readOthers()).catch(() => undefined);
  }

  async #readOthers(): Promise<void> {
    const listed = new Set(this.all.map(({ id }) => `${id}.json`));
    const names = (await this.#folder.names()).filter((name) => /^[^.]+\.json$/.test(name) && !listed.has(name));
    const found = attemptsIn(await Promise.all(names.map((name) => this.#read(name).catch(() => undefined))));
    const kept = new Set(this.#list(found).map(({ id }) => id));
    for (const { id } of found.filter((attempt) => !kept.has(attempt.id)))
      for (const name of [detailsFile(id), `${id}.json`]) await this.#folder.remove(name);
  }

  async #makeRoom(): Promise<void> {
    const names = new Set(await this.#folder.names());
    const newestFirst = this.all.map(({ id }) => detailsFile(id)).reverse();
    let usedBytes = 0;
    for (const name of newestFirst.filter((each) => names.has(each))) {
      usedBytes += await host.files.sizeOf(host.path.join(this.#path, name)).catch(() => 0);
      if (usedBytes > MAX_DETAIL_BYTES) await this.#folder.remove(name);
    }
  }

  #list(added: readonly Attempt[]): readonly Attempt[] {
    const known = this.all;
    const joined = joinedAttempts(known, added);
    if (JSON.stringify(joined) === JSON.stringify(known)) return joined;
    void this.#memory.update(globalKeys.attempts, joined);
    this.#changes.fire();
    return joined;
  }

  async #read(name: string): Promise<unknown> {
    return parsedJson((await this.#folder.read(name)) ?? '');
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#saving.then(work);
    this.#saving = done.catch(() => undefined);
    return done;
  }
}

export function isDetails(value: unknown): value is AttemptDetails {
  const { sitting, state, work, files = {} } = isMap(value) ? value : {};
  const tasks = state === undefined ? [] : valueAt(state, ['tasks']);
  const hasGoals = Array.isArray(tasks) && tasks.every((task) => Array.isArray(valueAt(task, ['goals'])));
  return (
    hasGoals &&
    (sitting === undefined || isSitting(sitting)) &&
    [work, files].every((texts) => isMap(texts) && Object.values(texts).every((text) => typeof text === 'string'))
  );
}

/** One huge attempt loses its files and then its replay, rather than push out the details of all others. */
function textWithinLimit(details: AttemptDetails): string {
  const { files, ...rest } = details;
  const text = JSON.stringify(details);
  if (text.length <= MAX_DETAIL_BYTES / 2) return text;
  return files === undefined ? JSON.stringify({ ...rest, work: {} }) : textWithinLimit(rest);
}

/** A number that is higher for the more complete of two versions of the details. */
export function amountOf(details: AttemptDetails | undefined): number {
  return details === undefined ? 0 : 1 + Object.keys(details.work).length;
}

function detailsFile(id: string): string {
  return `${id}.details.json`;
}
