// Reads the files, charts and overlays of `kubelab draw`, and chooses those that form the application.
import { Definitions } from '../clients/manifests/definitions.ts';
import { folderOf } from '../clients/manifests/warnings/folders.ts';
import { KUSTOMIZATION } from '../clients/manifests/warnings/kustomizations.ts';
import type { ManifestFile } from '../clients/manifests/warnings/written-document.ts';
import { diskFiles } from '../clients/sources/disk-files.node.ts';
import { kustomizationIn } from '../clients/sources/source-of.ts';
import type { SourceArguments } from '../features/cluster-commands/chart-arguments.ts';
import { type Checked, checkSource, type Source } from './check-file.ts';
import { readSources } from './check-sources.ts';
import { keyOf } from './check-warnings.ts';
import { isInChart, type NamedSource, renderNamed } from './named-sources.ts';

export interface DrawnFile extends ManifestFile {
  readonly source: Source;
  checked(): Checked;
}

export interface DrawSources {
  /** The plain files. */
  readonly files: ReadonlyMap<string, DrawnFile>;
  readonly rendered: readonly NamedSource[];
  /** The plain files to draw. */
  readonly loose: readonly string[];
  /** Files beside a kustomization that does not name them. */
  readonly unlisted: readonly string[];
  readonly errors: readonly string[];
}

export function readDrawSources(args: SourceArguments): DrawSources {
  const definitions = new Definitions();
  const { sources: rendered, plain, errors } = renderNamed(args, definitions);
  const parts = new Set(rendered.flatMap((each) => each.rendered.paths));
  const read = readSources(plain, (file) => parts.has(keyOf(file)) || isInChart(file, rendered) || KUSTOMIZATION.test(keyOf(file)));
  const files = new Map<string, DrawnFile>();
  for (const source of read.sources) {
    definitions.setFile(source.file, source.text);
    let known: Checked | undefined;
    const checked = (): Checked => (known ??= checkSource(source, definitions));
    files.set(keyOf(source.file), { text: source.text, source, checked, documents: () => checked().documents });
  }
  const disk = diskFiles();
  const unlisted = [...files].flatMap(([key, { source }]) =>
    source.file !== source.named && kustomizationIn(folderOf(key), disk) ? [key] : [],
  );
  return {
    files,
    rendered,
    loose: [...files.keys()].filter((key) => !unlisted.includes(key)),
    unlisted,
    errors: [...new Set([...errors, ...read.errors])],
  };
}
