// Finds the hidden files of a learner's folder that their manifests, their commands or the lesson read. Pure.
// It looks at the texts and runs nothing, so that it also works for work that an earlier release recorded.
import { posix } from '../../../base/text/slash-paths.ts';
import { compileGlob } from '../../../base/text/glob.ts';
import { CONFIG_FILE } from '../../../manifests/project/project-root.ts';
import type { Lesson, LessonFolder } from '../../course/lesson.ts';
import { requirementsOf } from '../../course/milestone/stated.ts';
import { chartInputs, dockerfileInputs, flagInputs, kustomizeInputs, valuesOf, wordsOf } from './named-paths.ts';
import { MENTIONS_ONLY, type NeededPaths, scriptPaths } from './script-paths.ts';

/** What reads a folder, besides the files in it. */
export interface FolderReaders {
  /** The lessons whose scripts and checks run on the folder. */
  readonly lessons: readonly Lesson[];
  /** The command lines that the learner has typed. */
  readonly commands: readonly string[];
  /** What a lesson needs that can't be loaded now. */
  readonly recorded?: NeededPaths | undefined;
}

const KUSTOMIZATION = /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/;
const KUSTOMIZE_PLUGIN = /^apiVersion:\s*["']?builtin\b/m;
const DOCKERFILE = /(?:^|[/.])(?:Docker|Container)file(?:\.\w+)?$/;
const MANIFEST = /\.(?:ya?ml|json)$/;
const CLUSTER_COMMAND = /(?:^|\s)(?:k|kubectl|helm|kustomize)\s(?!.*\s--\s)/;
const APPLIED_PATH = /\s(?:-R?f|--filename)[ =]["']?([\w./-]+)/g;
const COPIED_PATH = /\s--from-file[ =]["']?([\w./-]+)(?![\w./=-])/g;

/** A file is also hidden if one of its folders is, as with `.kube/config`. */
export function isHidden(path: string): boolean {
  return path.split('/').some((name) => name.startsWith('.') && name !== '.' && name !== '..');
}

/** The hidden files that nothing reads. They may hold real passwords, and no mark depends on them. */
export function unreadHiddenFiles(files: LessonFolder, readers: FolderReaders): readonly string[] {
  const read = new Set(neededHiddenFiles(files, readers).read);
  return Object.keys(files).filter((path) => isHidden(path) && !read.has(path));
}

/** Such a hidden file holds only names, and the learner needs it on another computer too. */
export function isNameList(path: string): boolean {
  return /(?:^|\/)\.(?:gitignore|dockerignore|helmignore|gitkeep)$/.test(path);
}

/** The hidden files that a replay needs. */
export function neededHiddenFiles(files: LessonFolder, { lessons, commands, recorded }: FolderReaders): NeededPaths {
  const hidden = Object.keys(files).filter(isHidden);
  if (hidden.length === 0) return { read: [], present: [] };
  const folder = new ReadFolder(files);
  for (const lesson of lessons) folder.followLesson(lesson);
  for (const path of recorded?.read ?? []) folder.read.add(path);
  for (const path of recorded?.present ?? []) folder.present.add(path);
  for (const line of commands) folder.followCommand(line);
  // The set grows while the loop runs, so a hidden file that is read can name further ones.
  for (const path of folder.read) folder.followFile(path);
  return {
    read: hidden.filter((path) => folder.read.has(path)),
    present: hidden.filter((path) => folder.present.has(path)),
  };
}

class ReadFolder {
  /** All visible files, and the hidden ones that something reads. */
  readonly read: Set<string>;
  /** The hidden files that a script needs to exist. */
  readonly present = new Set<string>();
  readonly #files: LessonFolder;
  /** For each hidden file or folder, the files that a reader gets if it names that path. */
  readonly #hidden = new Map<string, string[]>();
  readonly #followedScripts = new Set<string>();

  constructor(files: LessonFolder) {
    const paths = Object.keys(files);
    this.#files = files;
    this.read = new Set(paths.filter((path) => !isHidden(path)));
    for (const path of paths)
      for (const place of [path, ...foldersAbove(path)].filter(isHidden)) {
        const below = this.#hidden.get(place) ?? [];
        below.push(path);
        this.#hidden.set(place, below);
      }
  }

  followLesson(lesson: Lesson): void {
    for (const script of scriptsOf(lesson)) this.#followScript(script);
    const { install } = lesson.rehearsal ?? {};
    if (install === undefined || !('folder' in install)) return;
    this.#add('', [CONFIG_FILE]);
    this.#addManifests(install.folder, 'with subfolders');
  }

  /** A learner who only edits or prints a file has not used it in the cluster. */
  followCommand(line: string): void {
    for (const command of commandsIn(line).filter((each) => CLUSTER_COMMAND.test(each)))
      this.#add('', flagInputs(command));
  }

  followFile(path: string): void {
    const [folder, text] = [posix.dirname(path), this.#files[path] ?? ''];
    if (KUSTOMIZATION.test(path)) this.#add(folder, kustomizeInputs(text));
    else if (DOCKERFILE.test(path)) this.#followDockerfile(folder, text);
    else if (posix.basename(path) === 'Chart.yaml') this.#followChart(folder);
    // The paths of a plugin are relative to the kustomization that lists it.
    else if (KUSTOMIZE_PLUGIN.test(text))
      for (const above of ['', ...foldersAbove(path)]) this.#add(above, kustomizeInputs(text));
  }

  #followScript(script: string): void {
    if (this.#followedScripts.has(script)) return;
    this.#followedScripts.add(script);
    const { read, present } = scriptPaths(script);
    for (const folder of ['', ...valuesOf(/\bcd\s+["']?([\w./-]+)/g, script)]) {
      this.#add(folder, read);
      for (const path of this.#named(folder, present)) this.present.add(path);
      for (const command of commandsIn(script)) this.#followFolderFlags(folder, command);
      for (const called of wordsOf(script).filter((word) => word.endsWith('.sh')))
        this.#followScript(this.#files[posix.join(folder, called)] ?? '');
    }
  }

  /** kubectl doesn't skip the hidden files of a folder. */
  #followFolderFlags(folder: string, command: string): void {
    const depth = /\s(?:-Rf?|--recursive)\b/.test(command) ? 'with subfolders' : 'alone';
    for (const path of valuesOf(APPLIED_PATH, command)) this.#addManifests(posix.join(folder, path), depth);
    for (const path of valuesOf(COPIED_PATH, command)) this.#add('', this.#filesIn(posix.join(folder, path), 'alone'));
  }

  /** `COPY . .` and `COPY * .` don't ask for a hidden file, but `COPY .env* .` does. */
  #followDockerfile(folder: string, text: string): void {
    const sources = dockerfileInputs(text);
    this.#add(folder, ['.dockerignore', ...sources]);
    this.#addMatching(
      folder,
      sources.filter(isHidden).map((source) => posix.join(source)),
    );
  }

  #followChart(folder: string): void {
    this.#add(folder, ['.helmignore']);
    const paths = this.#filesIn(folder, 'with subfolders');
    const textOf = (path: string): string => this.#files[path] ?? '';
    const templates = paths.filter((path) => !isHidden(posix.relative(folder, path)));
    const values = paths.filter((path) => /^values.*\.ya?ml$/.test(posix.basename(path)));
    this.#addMatching(folder, chartInputs(templates.map(textOf), values.map(textOf)));
  }

  #addMatching(folder: string, patterns: readonly string[]): void {
    const globs = [...new Set(patterns)].flatMap((pattern) => compileGlob(pattern, 'files') ?? []);
    const hidden = this.#filesIn(folder, 'with subfolders').filter(isHidden);
    for (const path of hidden)
      if (globs.some((matches) => matches(posix.relative(`/${folder}`, `/${path}`)))) this.read.add(path);
  }

  /** A folder with a kustomization is applied as that. */
  #addManifests(folder: string, depth: Depth): void {
    if (this.#filesIn(folder, 'alone').some((path) => KUSTOMIZATION.test(path) && this.#files[path]?.trim()))
      return this.#add('', [folder]);
    const manifests = this.#filesIn(folder, depth).filter((path) => MANIFEST.test(path));
    this.#add('', manifests);
  }

  #filesIn(folder: string, depth: Depth): readonly string[] {
    return Object.keys(this.#files).filter((path) => {
      const below = posix.relative(`/${folder}`, `/${path}`);
      return below !== '' && !below.startsWith('../') && (depth === 'with subfolders' || !below.includes('/'));
    });
  }

  #add(folder: string, names: readonly string[]): void {
    for (const path of this.#named(folder, names)) this.read.add(path);
  }

  #named(folder: string, names: readonly string[]): readonly string[] {
    return names.flatMap((name) => this.#hidden.get(posix.join(folder, name)) ?? []);
  }
}

type Depth = 'alone' | 'with subfolders';

/** The scripts that a replay runs on the learner's files. The solution of the last task replaces those files first. */
function scriptsOf(lesson: Lesson): readonly string[] {
  const { start, setup, tasks, rehearsal } = lesson;
  const steps = requirementsOf(lesson).flatMap((requirement) => requirement.steps);
  return [
    start,
    ...Object.entries(setup).flatMap(([path, text]) => (MANIFEST.test(path) || MENTIONS_ONLY.test(path) ? [] : [text])),
    ...tasks.slice(0, -1).map(({ solution }) => solution),
    ...tasks.map(({ question }) => question?.outcome ?? ''),
    ...(rehearsal !== undefined && 'script' in rehearsal.install ? [rehearsal.install.script] : []),
    ...steps.flatMap((step) => (step.type === 'script' && step.tiers.length === 0 ? [step.script] : [])),
  ];
}

function commandsIn(script: string): readonly string[] {
  return script.replaceAll('\\\n', ' ').split(/[\n;|&]+/);
}

function foldersAbove(path: string): readonly string[] {
  const names = path.split('/').slice(0, -1);
  return names.map((_, index) => names.slice(0, index + 1).join('/'));
}
