// The copy of a real folder in the simulated computer. It finds what the shell has changed, and takes over what the
// editor has changed.
import type { Task } from '../../base/sim/sim.ts';
import { Signal } from '../../base/sim/task.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Files } from '../../unix/files/files.ts';
import type { Bytes } from '../../unix/open-file.ts';
import type {
  Entry,
  FileChange,
  FileUpdate,
  ShellCommand,
  TerminalAnswer,
  TerminalQuestion,
} from './terminal-messages.ts';

export type Ask = (question: TerminalQuestion, done: (answer: TerminalAnswer) => void) => void;

/** The permission bits of real files, by the inode of their copy. So they follow a file that the shell moves. */
export type RealModes = Map<number, number>;

export class SharedFolder {
  readonly key: string;
  /** Where the shell has it. */
  readonly path: Bytes;
  readonly #files: Files;
  /** What both sides had at the last exchange. */
  #known = new Map<string, Entry>();
  readonly #realModes: RealModes;
  readonly #answered = new Signal();
  #isAsking = false;
  #hasAll = false;

  constructor(files: Files, key: string, path: Bytes, realModes: RealModes) {
    this.#realModes = realModes;
    this.#files = files;
    this.key = key;
    this.path = path;
    this.#makeRoot();
  }

  /**
   * Exchanges the changes of both sides, and returns the editor's problems. With `ifChanged`, only if the shell has
   * changes.
   */
  *sync(ask: Ask, when: 'always' | 'ifChanged', command: ShellCommand): Task<readonly string[]> {
    while (this.#isAsking) yield* this.#answered.wait();
    const changes = this.#takeChanges();
    if (changes.length === 0 && when === 'ifChanged') return [];
    let problems: readonly string[] | undefined;
    this.#isAsking = true;
    // The callback does the work, because a signal may end the process that waits here.
    ask({ type: 'sync', folder: this.key, changes, wantsAll: !this.#hasAll, command }, (answer) => {
      for (const update of answer.updates ?? []) this.#update(update);
      problems = answer.problems ?? [];
      this.#hasAll = true;
      this.#isAsking = false;
      this.#answered.wake();
    });
    while (problems === undefined) yield* this.#answered.wait();
    return problems;
  }

  /** Undefined for a path outside. `path` is absolute and has no links. */
  relative(path: Bytes): string | undefined {
    return path.startsWith(`${this.path}/`) ? toText(path.slice(this.path.length + 1)) : undefined;
  }

  /** The scripts that the command line names, and whose lines end with CRLF. */
  scriptsWithCrlf(line: string): readonly string[] {
    const words = new Set(line.split(/[\s/;&|<>()'"]+/));
    return [...this.#known].flatMap(([path, entry]) => {
      if (typeof entry !== 'string' || !words.has(path.slice(path.lastIndexOf('/') + 1))) return [];
      return (path.endsWith('.sh') || entry.startsWith('#!')) && entry.includes('\r\n') ? [path] : [];
    });
  }

  /** Removes the copy. The real folder stays as it is. */
  discard(): void {
    for (const path of [...this.#known.keys()].sort().reverse()) this.#update({ path, entry: false });
    this.#files.removeFolder(this.path);
  }

  /** Removals come first, with a folder after its content. */
  #takeChanges(): readonly FileChange[] {
    const known = this.#known;
    const present = new Map<string, Entry>();
    if (this.#entryAt(this.path) === true) this.#collect('', present);
    else this.#makeRoot();
    this.#known = present;
    const isGone = ([path, entry]: readonly [string, Entry]): boolean => typeof present.get(path) !== typeof entry;
    const removed = [...known].filter(isGone).sort(([left], [right]) => (left < right ? 1 : -1));
    const written = [...present].filter(([path, entry]) => known.get(path) !== entry);
    return [
      ...removed.map(([path, before]) => ({ path, before, entry: false })),
      ...written.map(([path, entry]) => ({
        path,
        entry,
        before: typeof known.get(path) === typeof entry && (known.get(path) ?? false),
        ...this.#realMode(path),
      })),
    ];
  }

  /** The shell may have removed the folder and those above it, or put something else in their place. */
  #makeRoot(): void {
    const whole = `${this.path}/`;
    for (let at = whole.indexOf('/', 1); at > 0; at = whole.indexOf('/', at + 1)) {
      this.#files.remove(whole.slice(0, at));
      this.#files.makeFolder(whole.slice(0, at));
    }
  }

  #realMode(relative: string): Pick<FileChange, 'mode'> {
    const facts = this.#files.linkFacts(`${this.path}/${toBytes(relative)}`);
    const mode = facts.ok ? this.#realModes.get(facts.value.inode) : undefined;
    return mode === undefined ? {} : { mode };
  }

  #collect(folder: Bytes, found: Map<string, Entry>): void {
    const names = this.#files.list(`${this.path}/${folder}`);
    for (const name of names.ok ? names.value : []) {
      const entry = this.#entryAt(`${this.path}/${folder}${name}`);
      if (entry !== false) found.set(toText(folder + name), entry);
      if (entry === true) this.#collect(`${folder}${name}/`, found);
    }
  }

  /** Links, pipes and devices stay in the simulation. */
  #entryAt(path: Bytes): Entry {
    const facts = this.#files.linkFacts(path);
    if (!facts.ok || facts.value.type !== 'file') return facts.ok && facts.value.type === 'folder';
    const content = this.#files.readFile(path);
    return content.ok && content.value;
  }

  #update({ path: relative, entry, mode }: FileUpdate): void {
    const files = this.#files;
    const path = `${this.path}/${toBytes(relative)}`;
    const present = this.#entryAt(path);
    // A background job has changed the file meanwhile. The next exchange reports the conflict.
    if (present !== (this.#known.get(relative) ?? false)) return;
    if (typeof present !== 'string' || typeof entry !== 'string') {
      if (present === true && entry !== true) files.removeFolder(path);
      else if (present !== true) files.remove(path);
    }
    if (entry === true) files.makeFolder(path);
    else if (entry !== false) {
      if (entry !== present) files.writeFile(path, entry);
      // Windows has no execute bit, and the files of a lesson come without one.
      if (present === false && (entry.startsWith('#!') || ((mode ?? 0) & 0o100) !== 0)) files.changeMode(path, 0o755);
    }
    const facts = files.linkFacts(path);
    if (facts.ok && mode !== undefined) this.#realModes.set(facts.value.inode, mode);
    const result = this.#entryAt(path);
    if (result === false) this.#known.delete(relative);
    else this.#known.set(relative, result);
  }
}
