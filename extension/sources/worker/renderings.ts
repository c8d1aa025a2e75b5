// Keeps the last renderings, because underlines, previews and hovers all ask about the same state of the files.
import type { SourceFiles } from '../../../lab-cluster/clients/rendering/rendering.ts';
import type { RenderedSource, RenderOptions, Source } from '../../../lab-cluster/clients/sources/source-types.ts';
import type { Target } from '../source-protocol.ts';

export interface Renderer {
  render(source: Source, files: SourceFiles, options: RenderOptions): RenderedSource;
}

interface Kept {
  readonly rendered: RenderedSource;
  /** For each read of the rendering: whether other files give the same answer. */
  readonly reads: ReadonlyMap<string, (files: SourceFiles) => boolean>;
}

type Answer<Method extends keyof SourceFiles> = ReturnType<Required<SourceFiles>[Method]>;

const MAX_KEPT = 8;

/** It reads the files again for each question. That is much faster than rendering, and also right for folders that nothing watches. */
export class Renderings {
  readonly #renderer: Renderer;
  readonly #kept = new Map<string, Kept>();

  constructor(renderer: Renderer) {
    this.#renderer = renderer;
  }

  of(target: Target, files: SourceFiles): RenderedSource {
    const key = JSON.stringify(target);
    const known = this.#kept.get(key);
    const kept = known !== undefined && [...known.reads.values()].every((isSame) => isSame(files)) ? known : this.#render(target, files);
    this.#kept.delete(key);
    this.#kept.set(key, kept);
    for (const oldest of [...this.#kept.keys()].slice(0, -MAX_KEPT)) this.#kept.delete(oldest);
    return kept.rendered;
  }

  #render({ source, project: _, ...options }: Target, files: SourceFiles): Kept {
    const reads = new Map<string, (files: SourceFiles) => boolean>();
    const noting =
      <Method extends keyof SourceFiles>(method: Method) =>
      (path: string): Answer<Method> => {
        const answer = files[method]?.(path);
        reads.set(`${method} ${path}`, (others) => isSameAnswer(others[method]?.(path), answer));
        return answer as Answer<Method>;
      };
    const noted = { text: noting('text'), bytes: noting('bytes'), names: noting('names'), realPath: noting('realPath') };
    return { rendered: this.#renderer.render(source, noted, options), reads };
  }
}

function isSameAnswer(one: Answer<keyof SourceFiles>, other: Answer<keyof SourceFiles>): boolean {
  if (one === other || typeof one !== 'object' || typeof other !== 'object') return one === other;
  for (let index = 0; index < one.length; index++) if (one[index] !== other[index]) return false;
  return one.length === other.length;
}
