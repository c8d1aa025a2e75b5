// Renders an open chart or overlay as the reader of projects does. It keeps the last renderings, because underlines,
// previews and hovers all ask about the same state of the files.
import { chartPart } from '../../../lab-cluster/manifests/project/applications/chart-part.ts';
import { overlayPart } from '../../../lab-cluster/manifests/project/applications/parts.ts';
import type { Reading } from '../../../lab-cluster/manifests/project/applications/reading.ts';
import type { RenderedPart } from '../../../lab-cluster/manifests/project/project-types.ts';
import type { SourceFiles } from '../../../lab-cluster/clients/rendering/rendering.ts';
import { type NotedFiles, notedFiles } from '../../../lab-cluster/manifests/sources/noted-files.ts';
import type { SourceReader } from '../../../lab-cluster/manifests/sources/source-reader.ts';
import { type FileSettings, settingsKey } from '../../project/project-settings.ts';
import type { Target } from '../source-protocol.ts';

const MAX_KEPT = 8;

/**
 * It reads the files again for each question. That is much faster than rendering, and also right for folders that
 * nothing watches.
 */
export class Renderings {
  readonly #reader: SourceReader;
  readonly #kept = new Map<string, { readonly part: RenderedPart; readonly noted: NotedFiles }>();

  constructor(reader: SourceReader) {
    this.#reader = reader;
  }

  of(target: Target, files: SourceFiles, settings: FileSettings): RenderedPart {
    const { minor, switches } = this.#reader.release;
    const key = JSON.stringify([target, minor, switches]) + settingsKey(settings);
    let kept = this.#kept.get(key);
    if (kept?.noted.agreeWith(files) !== true) {
      const noted = notedFiles(files);
      kept = { noted, part: this.#render(target, noted, settings) };
    }
    this.#kept.delete(key);
    this.#kept.set(key, kept);
    for (const oldest of [...this.#kept.keys()].slice(0, -MAX_KEPT)) this.#kept.delete(oldest);
    return kept.part;
  }

  #render(
    { source, project, isLiteral, ...options }: Target,
    files: SourceFiles,
    { variables, isDelivered }: FileSettings,
  ): RenderedPart {
    if (project === undefined || isLiteral || options.preparation !== undefined)
      return { files, rendered: this.#reader.render(source, files, options) };
    // Nothing is searched, so that a keystroke costs one rendering.
    const reading: Reading = {
      request: { paths: [source.path], project, isLiteral: true },
      root: project,
      named: source.path,
      files,
      config: { applications: [], prefer: [], exclude: [] },
      errors: [],
      covered: new Set(),
      knownUsers: new Map(),
      reader: () => this.#reader,
      outside: () => undefined,
      allPaths: () => [],
      pathsBelow: () => [],
      yamlBelow: () => [],
    };
    if (source.type === 'chart')
      return chartPart(reading, { ...options, source, hasAllValues: true, ...(variables && { variables }) });
    return overlayPart(reading, source.path, {
      ...options,
      variables,
      ...(isDelivered && { build: { readsAnyFile: true } }),
    });
  }
}
