// What all steps of one build share: its files, options and limits, and what it could not do.
import type { SourceFiles } from '../../rendering/rendering.ts';
import type { ChartRenderer } from './chart-renderer.ts';
import type { MergeSchemas } from './changes/merge-schema.ts';
import { attempt, BuildFailure, fail } from './failure.ts';
import type { Additions } from './reading/additions.ts';
import type { Resource } from './resources.ts';

/** Where the files of a build show a remote base or file. `root` is the folder of its repository. */
export interface RemotePlace {
  readonly root: string;
  readonly path: string;
}

export interface BuildOptions {
  /** For commands that can download. An entry without a place is left out. */
  readonly placeOf?: (address: string) => RemotePlace | undefined;
  /** The folder of the repository, if the kustomization at the top is remote. */
  readonly repository?: string | undefined;
  /** kubectl contains kustomize 5.7 up to its release 1.35. Default: 5.8. */
  readonly version?: '5.7' | '5.8';
  /** Like `--load-restrictor LoadRestrictionsNone`. */
  readonly readsAnyFile?: boolean;
  /** Given with `--enable-helm`. */
  readonly renderChart?: ChartRenderer | undefined;
  readonly additions?: Additions | undefined;
  /**
   * For the reader of a project. An absent file that the repository keeps out on purpose is left out, like a remote
   * base.
   */
  readonly isKeptOut?: (path: string) => boolean;
  /**
   * For files that the user is still typing. A step that fails is skipped, and objects keep their names without affixes
   * or hash.
   */
  readonly draft?: {
    /** The manifests of a resource file, which the caller has already parsed. */
    manifestsIn(path: string): readonly unknown[] | undefined;
    /** Whether the caller knows that the manifest with this number has errors. */
    isUnsure(path: string, index: number): boolean;
  };
}

/** Bases that name each other twice double the work at each level, and so do copies of copies. */
const MAX_FOLDERS = 5000;
const MAX_COPIED_SIZE = 50_000_000;
/** A kustomization can name one file any number of times. */
const MAX_READ_SIZE = 100_000_000;

const ABOUT_FILES =
  /no such file or directory|MalformedYAMLError|invalid Kustomization|unable to find one of|already registered id/;

export class Context {
  readonly files: SourceFiles;
  readonly options: BuildOptions;
  /** The lines that kustomize prints on standard error. */
  readonly warnings: string[] = [];
  readonly unknown: BuildFailure[] = [];
  /** Whether a skipped step would have added objects. */
  lacksObjects = false;
  /** From the first `openapi` field of the build. */
  schemas: MergeSchemas | undefined;
  #folders = 0;
  #copiedSize = 0;
  #readSize = 0;

  constructor(files: SourceFiles, options: BuildOptions) {
    this.files = files;
    this.options = options;
  }

  /** Runs a step that adds objects. */
  adding(work: () => void): void {
    this.step(work, () => {
      this.lacksObjects = true;
      return [];
    });
  }

  /**
   * Runs a step. The build goes on without a step that needs a network. It then also skips the steps that fail, because
   * they may need the missing objects. `affected` returns the objects that the skipped step might have changed.
   */
  step(work: () => void, affected: () => readonly Resource[]): void {
    const failure = attempt(work);
    if (!(failure instanceof BuildFailure)) return;
    if (failure.isUnknown) this.unknown.push(failure);
    else if (this.options.draft === undefined && this.isCertain(failure)) throw failure;
    for (const resource of affected()) resource.isUnsure = true;
  }

  /** False if a part that is left out may be the cause. */
  isCertain({ message }: BuildFailure): boolean {
    return this.unknown.length === 0 || (this.options.isKeptOut !== undefined && ABOUT_FILES.test(message));
  }

  countFolder(): void {
    if (++this.#folders > MAX_FOLDERS)
      fail(`the build reads more than ${MAX_FOLDERS} kustomizations, which is the limit of this kustomize`);
  }

  countRead(size: number): void {
    this.#readSize += size;
    if (this.#readSize > MAX_READ_SIZE)
      fail('the build reads more than 100 MB of files, which is the limit of this kustomize');
  }

  countCopy(size: number): void {
    this.#copiedSize += size;
    if (this.#copiedSize > MAX_COPIED_SIZE)
      fail('the build copies more than 50 MB of values, which is the limit of this kustomize');
  }
}
