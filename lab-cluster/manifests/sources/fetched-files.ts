// The user's files for a web worker, which must ask the editor for each one. Renderers cannot wait, so a trial run
// finds what they read.
import { toByteArray } from '../../base/text/byte-text.ts';
import { sourceText } from '../../base/text/file-text.ts';
import { utf8ByteText } from '../../base/text/utf8.ts';
import { foldersAbove } from '../validation/warnings/folders.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';

export interface WantedFile {
  readonly type: 'file' | 'folder';
  readonly path: string;
}

/** The bytes of a file, or the names in a folder. Undefined if nothing of that type is there. */
export type FileContent = Uint8Array | readonly string[] | 'link' | undefined;

export class FetchedFiles {
  readonly #ask: (wanted: readonly WantedFile[]) => Promise<readonly FileContent[]>;
  readonly #contents = new Map<string, FileContent>();
  /** What the running trial has read. */
  #read: Map<string, WantedFile> | undefined;

  constructor(ask: (wanted: readonly WantedFile[]) => Promise<readonly FileContent[]>) {
    this.#ask = ask;
  }

  /** The files as they were last fetched. `unsaved` gives the text of a file that is open in an editor. */
  readonly files = (unsaved: (path: string) => string | undefined = () => undefined): SourceFiles => {
    const found = (wanted: WantedFile): FileContent =>
      this.#content(wanted) === 'link' ? undefined : this.#content(wanted);
    const saved = (path: string): Uint8Array | undefined => found({ type: 'file', path }) as Uint8Array | undefined;
    return {
      text(path) {
        const content = unsaved(path) ?? saved(path);
        return typeof content === 'object' ? sourceText(content) : content;
      },
      bytes(path) {
        const text = unsaved(path);
        return text === undefined ? saved(path) : toByteArray(utf8ByteText(text));
      },
      names: (path) => found({ type: 'folder', path }) as readonly string[] | undefined,
      // Simplified: the editor does not tell where a link leads, so it counts as being outside every folder.
      realPath: (path) =>
        [path, ...foldersAbove(path)].some((each) => this.#content({ type: 'folder', path: each }) === 'link')
          ? '?'
          : undefined,
    };
  };

  /**
   * Repeats `trial` until all that it reads was fetched during this call. The earlier contents let it find most files
   * in one round.
   */
  readonly fetchFor = async (trial: () => unknown): Promise<void> => {
    const fresh = new Set<string>();
    for (;;) {
      const stale = [...this.#readBy(trial)].filter(([key]) => !fresh.has(key));
      if (stale.length === 0) return;
      const contents = await this.#ask(stale.map(([, wanted]) => wanted));
      for (const [index, [key]] of stale.entries()) {
        this.#contents.set(key, contents[index]);
        fresh.add(key);
      }
    }
  };

  #readBy(trial: () => unknown): ReadonlyMap<string, WantedFile> {
    const read = (this.#read = new Map<string, WantedFile>());
    try {
      trial();
    } catch {
      // A file that is still missing may be the cause. The real run reports any other.
    }
    this.#read = undefined;
    return read;
  }

  #content(wanted: WantedFile): FileContent {
    const key = `${wanted.type} ${wanted.path}`;
    this.#read?.set(key, wanted);
    return this.#contents.get(key);
  }
}
