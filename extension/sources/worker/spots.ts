// Turns offsets into lines and columns, so that the extension can mark a file without opening it. Pure.
import type { Place, SourceFiles } from '../../../lab-cluster/clients/rendering/rendering.ts';
import type { SourceProblem } from '../../../lab-cluster/manifests/sources/source-types.ts';
import type { Point, Spot, SpotProblem } from '../source-protocol.ts';

/** It reads each file once, so it serves one request. */
export class Spots {
  readonly #files: SourceFiles;
  readonly #lineStarts = new Map<string, readonly number[]>();

  constructor(files: SourceFiles) {
    this.#files = files;
  }

  of({ path, start, end }: Place): Spot {
    return { path, start: this.#pointAt(path, start), end: this.#pointAt(path, end) };
  }

  problem(problem: SourceProblem): SpotProblem {
    const { path, severity, message, explanation, original, code, outcome, related, fixes } = problem;
    return {
      ...this.of(problem),
      severity,
      message,
      ...(explanation && { explanation }),
      ...(original && { original }),
      code,
      isAboutApplication: outcome !== undefined,
      related: related.map((place) => ({ ...this.of(place), message: place.message })),
      fixes: fixes.map(({ title, changes }) => ({
        title,
        changes: changes.map((change) => ({ ...this.of({ ...change, path }), text: change.text })),
      })),
    };
  }

  #pointAt(path: string, offset: number): Point {
    const starts = this.#lineStarts.get(path) ?? [
      0,
      ...[...(this.#files.text(path) ?? '').matchAll(/\n/g)].map(({ index }) => index + 1),
    ];
    this.#lineStarts.set(path, starts);
    const line = starts.findLastIndex((start) => start <= offset);
    return [line, offset - (starts[line] ?? 0)];
  }
}
