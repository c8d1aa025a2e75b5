// Finds the paths that a shared link needs for a line of the shell. It looks at the programs that start, so it parses
// no shell syntax. A path counts if the user has typed it, if a client of the cluster gets it, or if its content flows
// into a client.
import { posix } from '../../../base/text/slash-paths.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { OpenFile, Process } from '../../../unix/program.ts';
import type { NamedPath } from '../terminal-messages.ts';
import { argumentsOf, pathsOfClient } from './client-paths.ts';

/** The absolute path of a file, or the reading end of a pipe. */
type Channel = string | OpenFile;

interface StartedProgram {
  readonly sources: readonly Channel[];
  readonly output: Channel;
}

/** A loop can start any number of programs. The oldest ones have ended, so the watcher forgets them. */
const MAX_PROGRAMS = 1000;
/** These print names, counts or digests of files, and none of their content. */
const PRINTS_NO_CONTENT = /^(?:ls|find|xargs|wc|cmp|stat|du|test|\[|basename|dirname|realpath|\w+sum)$/;
/** With one of these flags, so does grep. */
const GREP_WITHOUT_CONTENT = /^(?:-[a-zA-Z]*[qlLc]|--(?:quiet|silent|count|files-with))/;
/** The shell's file for `<(…)`. */
const SUBSTITUTION = /^\/tmp\/sh-np\./;
const BEFORE_WORD = /(?:^|[\s;&|<>()`=,])(?:\.\/)?$/;
const AFTER_WORD = /^(?:$|[\s;&|<>()`,])/;

/** Serves one typed line. */
export class PathWatcher {
  /** Without quotes. */
  readonly #line: string;
  readonly #report: (path: NamedPath) => void;
  readonly #reported = new Set<string>();
  /** The programs whose output has reached no client so far. */
  #programs: readonly StartedProgram[] = [];
  /** The pipes that a client reads, directly or through other programs. */
  readonly #sent = new WeakSet<OpenFile>();
  /** The inputs of all programs. */
  readonly #read = new WeakSet<OpenFile>();
  #hasClient = false;

  /** `report` gets each absolute path once. */
  constructor(line: string, report: (path: NamedPath) => void) {
    this.#line = line.replace(/['"\\]/g, '');
    this.#report = report;
  }

  /** Call this before the program runs. */
  noteProgram({ argv, folder, descriptors, files }: Process): void {
    const program = posix.basename(toText(argv[0] ?? ''));
    const words = argumentsOf(argv.slice(1).map(toText));
    const resolve = (path: string): string => absolute(toText(folder), path);
    const [input, output] = [channelOf(descriptors.get(0)), channelOf(descriptors.get(1))];
    if (typeof input === 'object') this.#read.add(input);
    const given = pathsOfClient(program, words);
    // The `secrets` of `kubectl get secrets` names no file.
    const mayBePath = (word: string): boolean => /[./]/.test(word);
    const candidates = given === undefined ? words : words.includes('--') ? [] : words.filter(mayBePath);
    const redirected = typeof input === 'string' ? [posix.relative(toText(folder), input)] : [];
    for (const word of [...candidates, ...redirected])
      if (this.#isTyped(word)) this.#add({ path: resolve(word), folders: 'none' });
    if (given !== undefined) return this.#noteClient(given, resolve, input);
    if (output === undefined || !printsContent(program, words)) return;
    const isFile = (word: string): boolean => {
      const facts = files.facts(toBytes(word));
      return facts.ok && facts.value.type === 'file';
    };
    const sources = [...words.filter(isFile).map(resolve), ...(input === undefined ? [] : [input])];
    if (this.#isSent(output)) for (const source of sources) this.#send(source);
    else this.#programs = [...this.#programs.slice(1 - MAX_PROGRAMS), { sources, output }];
  }

  /**
   * Call this when the line has ended. A pipe that no program has read leads into the shell, as in `$(…)`, and from
   * there anywhere.
   */
  finish(): void {
    const inShell = this.#hasClient
      ? this.#programs.filter(({ output }) => typeof output === 'object' && !this.#read.has(output))
      : [];
    const sources = new Set(inShell.flatMap((program) => program.sources));
    for (const source of sources) {
      if (typeof source === 'string') this.#add({ path: source, folders: 'none', isUnsure: true });
      else for (const further of this.#writersOf(source).flatMap((program) => program.sources)) sources.add(further);
    }
  }

  #noteClient(given: readonly NamedPath[], resolve: (path: string) => string, input: Channel | undefined): void {
    this.#hasClient = true;
    for (const name of given) {
      if (name.isSent !== true) this.#add({ ...name, path: resolve(name.path) });
      else if (name.path !== '-') this.#send(resolve(name.path), name.folders);
      else if (input !== undefined) this.#send(input);
    }
  }

  /**
   * The programs of a pipeline start in any order, so this follows those that have started, and `noteProgram` the later
   * ones.
   */
  #send(channel: Channel, folders: NamedPath['folders'] = 'none'): void {
    if (typeof channel === 'string') this.#add({ path: channel, folders, isSent: true });
    else this.#sent.add(channel);
    const writers = this.#writersOf(channel);
    this.#programs = this.#programs.filter(({ output }) => output !== channel);
    for (const source of writers.flatMap(({ sources }) => sources)) this.#send(source);
  }

  /** A file can be written again after a client has read it, so only a pipe counts. */
  #isSent(output: Channel): boolean {
    return typeof output === 'object' && this.#sent.has(output);
  }

  #writersOf(channel: Channel): readonly StartedProgram[] {
    return this.#programs.filter(({ output }) => output === channel);
  }

  /** False for a word that comes from a pattern, a variable or a script. */
  #isTyped(word: string): boolean {
    const line = this.#line;
    if (word === '' || word.startsWith('-')) return false;
    for (let at = line.indexOf(word); at >= 0; at = line.indexOf(word, at + 1)) {
      const end = at + word.length;
      if (BEFORE_WORD.test(line.slice(Math.max(0, at - 3), at)) && AFTER_WORD.test(line.slice(end, end + 1)))
        return true;
    }
    return false;
  }

  #add(name: NamedPath): void {
    const key = [name.path, name.folders, name.isSent, name.isUnsure].join('\0');
    if (this.#reported.has(key) || SUBSTITUTION.test(name.path)) return;
    this.#reported.add(key);
    this.#report(name);
  }
}

function printsContent(program: string, words: readonly string[]): boolean {
  return /^[ef]?grep$/.test(program)
    ? !words.some((word) => GREP_WITHOUT_CONTENT.test(word))
    : !PRINTS_NO_CONTENT.test(program);
}

function channelOf(file: OpenFile | undefined): Channel | undefined {
  return file?.path === undefined ? file?.pipe : absolute('/', toText(file.path));
}

function absolute(folder: string, path: string): string {
  return posix.join(posix.isAbsolute(path) ? '/' : folder, path);
}
