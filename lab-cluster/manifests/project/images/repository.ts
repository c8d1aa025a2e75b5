// The files of a repository, for finding and building its images. It reads nothing outside the root, also through
// links.
import { cleanPath } from '../../../base/text/clean-path.ts';
import { foldersAbove } from '../../validation/warnings/folders.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { projectFiles, sealedFiles } from '../../sources/project-files.ts';

const DOCKERFILE = /\/(?:[^/.][^/]*[._-])?(?:docker|container)file[^/]*$/i;
const OTHER_FORMAT =
  /\.(?:dockerignore|md|txt|ya?ml|json|sh|go|py|[jt]s|java|rs|swp|bak|old|orig|j2|tm?pl|template|png)$/i;
/** Larger files are generated. */
const MAX_CHARACTERS = 200_000;
const MAX_DOCKERFILES = 500;

export class Repository {
  readonly root: string;
  readonly files: SourceFiles;
  readonly paths: readonly string[];
  readonly dockerfiles: readonly string[];
  readonly #texts = new Map<string, string>();
  #index: Map<string, string[]> | undefined;

  constructor(root: string, files: SourceFiles, paths: readonly string[]) {
    this.root = root.replace(/\/$/, '');
    this.files = sealedFiles(projectFiles(files, root, []), this.root);
    this.paths = paths;
    this.dockerfiles = paths
      .filter((path) => DOCKERFILE.test(path) && !OTHER_FORMAT.test(path))
      .slice(0, MAX_DOCKERFILES);
  }

  /** With Unix line ends. Empty for a missing or a huge file. */
  text(path: string): string {
    const known = this.#texts.get(path);
    if (known !== undefined) return known;
    const whole = this.files.text(path) ?? '';
    const text = whole.length > MAX_CHARACTERS ? '' : whole.replace(/^\ufeff/, '').replaceAll('\r\n', '\n');
    this.#texts.set(path, text);
    return text;
  }

  /** The files below a folder, or the file itself. */
  filesAt(path: string): readonly string[] {
    if (this.#index === undefined) {
      const index = (this.#index = new Map<string, string[]>());
      for (const file of this.paths)
        for (const holder of [file, ...this.foldersOf(file)]) {
          const files = index.get(holder) ?? [];
          files.push(file);
          index.set(holder, files);
        }
    }
    return this.#index.get(path) ?? [];
  }

  /** From the file's own folder up to the root. */
  foldersOf(file: string): readonly string[] {
    return foldersAbove(file).filter((folder) => isBelow(folder, this.root));
  }

  /** `path` is relative to `folder`. Undefined if it leads out of the repository. */
  resolve(folder: string, path: string): string | undefined {
    const inside = cleanPath(`.${folder.slice(this.root.length)}/${path.replaceAll('\\', '/')}`);
    return inside === '.' ? this.root : isBelow(inside, '..') ? undefined : `${this.root}/${inside}`;
  }
}
