// Keeps in the worker what the warnings about applications need: the files of the workspace, the open files, and the
// cluster's objects.
import { nextTurn } from './next-turn.ts';
import { checkManifest, ImageCatalogue, type KubeObject } from '../../lab-cluster/index.ts';
import { stringAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { FileRole } from '../../lab-cluster/manifests/validation/file-role.ts';
import { finished, ManifestReader } from '../../lab-cluster/manifests/validation/manifest-reader.ts';
import type { CheckObject, Problem } from '../../lab-cluster/manifests/validation/manifest-types.ts';
import { FileWarnings } from '../../lab-cluster/manifests/validation/warnings/file-warnings.ts';
import { KUSTOMIZATION } from '../../lab-cluster/manifests/validation/warnings/kustomizations.ts';
import { unknownNameHint } from '../../lab-cluster/manifests/validation/warnings/switches.ts';
import type { ManifestFile, PlacedDocument } from '../../lab-cluster/manifests/validation/warnings/written-document.ts';
import type { Fill } from '../../lab-cluster/manifests/project/project-types.ts';
import { filledText } from '../../lab-cluster/manifests/project/values/fills.ts';
import { createFiller, type Filler, writtenProblems } from '../project/filled-file.ts';
import { type ProjectFacts, settingsKey, settingsOf } from '../project/project-settings.ts';
import type { WarningSettings } from './manifest-protocol.ts';
import { SLICE_MS } from './reading-slices.ts';
import { Definitions } from '../../lab-cluster/manifests/validation/definitions.ts';

/** Real definitions are large, and the warnings need only their names. */
const checkClosed: CheckObject = (object, catalogFor) =>
  stringAt(object, 'kind') === 'CustomResourceDefinition' ? [] : checkManifest(object, catalogFor);

/** Its text has the values of its variables. */
interface FilledFile extends ManifestFile {
  readonly fills?: readonly Fill[];
}

export interface WorkspaceState {
  readonly files: ReadonlyMap<string, FilledFile>;
  readonly warnings: FileWarnings;
  readonly settings: Settings;
}

export interface Settings {
  readonly namespace: string;
  readonly ignored: readonly string[];
  readonly images: ImageCatalogue;
  readonly objects: readonly KubeObject[];
  readonly projects: readonly ProjectFacts[];
}

export class WorkspaceWarnings {
  readonly #roleOf: (file: string) => FileRole;
  readonly #pathOf: (file: string) => string | undefined;
  readonly #indexed = new Map<string, FilledFile & { readonly written: string }>();
  readonly #open = new Map<string, FilledFile>();
  /** Those of closed files have only the release. */
  readonly #definitions = new Definitions();
  #projects: readonly ProjectFacts[] = [];
  #settings: Settings | undefined;
  /** Undefined after a change. */
  #warnings: FileWarnings | undefined;

  constructor(roleOf: (file: string) => FileRole, pathOf: (file: string) => string | undefined = () => undefined) {
    this.#roleOf = roleOf;
    this.#pathOf = pathOf;
  }

  fillerOf(file: string): Filler {
    const path = KUSTOMIZATION.test(file) ? undefined : this.#pathOf(file);
    return createFiller(path === undefined ? undefined : settingsOf(path, this.#projects).variables);
  }

  /** Returns whether the variables of an open file have changed. */
  setProjects(projects: readonly ProjectFacts[]): boolean {
    const before = this.#projects;
    const keyIn = (facts: readonly ProjectFacts[], file: string): string =>
      settingsKey(settingsOf(this.#pathOf(file) ?? '', facts));
    const differs = (file: string): boolean => keyIn(before, file) !== keyIn(projects, file);
    this.#projects = projects;
    for (const [file, { written }] of this.#indexed)
      if (differs(file)) this.#indexed.set(file, this.#closedFile(file, written));
    return [...this.#open.keys()].some(differs);
  }

  setRelease(release: Definitions['release']): void {
    this.#definitions.release = release;
    for (const [file, { written }] of this.#indexed) this.#indexed.set(file, this.#closedFile(file, written));
    this.#warnings = undefined;
  }

  /** Null removes a file. A file is parsed only when an application needs it. */
  index(files: readonly { readonly file: string; readonly text: string | null }[]): void {
    const changed = files.filter(({ file, text }) => (this.#indexed.get(file)?.written ?? null) !== text);
    // These files say which others are patches or templates.
    if (changed.some(({ file }) => KUSTOMIZATION.test(file) || file.endsWith('/Chart.yaml')))
      for (const [file, { written }] of this.#indexed) this.#indexed.set(file, this.#closedFile(file, written));
    for (const { file, text } of changed) {
      if (text === null) this.#indexed.delete(file);
      else this.#indexed.set(file, this.#closedFile(file, text));
      this.#warnings = undefined;
    }
  }

  /** The text in the editor replaces that on disk. */
  open(
    file: string,
    { filled: text, fills }: { readonly filled: string; readonly fills: readonly Fill[] },
    documents: readonly PlacedDocument[],
  ): void {
    // A new file has no folder, so it is an application of its own.
    this.#open.set(file, {
      text,
      fills,
      documents: () => documents,
      ...(file.startsWith('untitled:') && { group: file }),
    });
    this.#warnings = undefined;
  }

  close(file: string): void {
    if (this.#open.delete(file)) this.#warnings = undefined;
  }

  /** Returns a hint for each ignored name that no warning has. */
  configure({ namespace, ignored, images, objects }: WarningSettings): readonly string[] {
    const projects = this.#projects;
    const catalogue = new ImageCatalogue([...images, ...projects.flatMap((each) => each.images)]);
    this.#settings = {
      namespace,
      projects,
      ignored: [...ignored, ...projects.flatMap((each) => each.ignored)],
      images: catalogue,
      objects: JSON.parse(objects) as readonly KubeObject[],
    };
    this.#warnings = undefined;
    return ignored.flatMap((name) => unknownNameHint(name) ?? []);
  }

  /**
   * Null if the worker has started again, and lacks the settings. It works in slices, so that the next keystroke does
   * not wait.
   */
  async of(file: string): Promise<readonly Problem[] | null> {
    for (let warnings = this.#current(); warnings !== undefined; warnings = this.#current()) {
      const steps = this.#steps(warnings, file);
      // After a change, the loop begins again with the new files.
      while (this.#warnings === warnings) {
        const until = performance.now() + SLICE_MS;
        let step = steps.next();
        while (step.done !== true && performance.now() < until) step = steps.next();
        if (step.done === true) return step.value;
        await nextTurn();
      }
    }
    return null;
  }

  get settings(): Settings | undefined {
    return this.#settings;
  }

  /** Undefined if the worker lacks the settings. */
  get state(): WorkspaceState | undefined {
    const [warnings, settings] = [this.#current(), this.#settings];
    return (
      warnings &&
      settings && { files: new Map<string, FilledFile>([...this.#indexed, ...this.#open]), warnings, settings }
    );
  }

  *#steps(warnings: FileWarnings, file: string): Generator<void, readonly Problem[]> {
    for (const other of warnings.groupOf(file)) {
      (this.#open.get(other) ?? this.#indexed.get(other))?.documents();
      yield;
    }
    return writtenProblems(yield* warnings.of(file), this.#open.get(file)?.fills ?? []);
  }

  #current(): FileWarnings | undefined {
    if (this.#settings === undefined) return undefined;
    const { ignored, images, projects: _, ...cluster } = this.#settings;
    return (this.#warnings ??= new FileWarnings(new Map<string, FilledFile>([...this.#indexed, ...this.#open]), {
      purpose: 'editor',
      release: this.#definitions.release,
      ignored,
      images,
      cluster,
    }));
  }

  #closedFile(file: string, written: string): FilledFile & { readonly written: string } {
    let found: readonly Fill[] | undefined;
    const fills = (): readonly Fill[] => (found ??= finished(this.fillerOf(file)(written)));
    let documents: readonly PlacedDocument[] | undefined;
    const read = (): readonly PlacedDocument[] => {
      const reader = new ManifestReader(checkClosed, this.#definitions);
      finished(reader.read(file, filledText(written, fills()), this.#roleOf(file)));
      return reader.documentsOf(file);
    };
    return {
      written,
      get fills() {
        return fills();
      },
      get text() {
        return filledText(written, fills());
      },
      documents: () => (documents ??= read()),
    };
  }
}
