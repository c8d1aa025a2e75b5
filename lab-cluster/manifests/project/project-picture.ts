// The objects of a project's picture, for `kubelab draw` and the editor. `filesDiagram` makes the diagram of them.
import { checkManifest } from '../../api/check-manifest.ts';
import { finished, ManifestReader } from '../validation/manifest-reader.ts';
import { type DrawnObjects, drawnObjects } from '../validation/picture/drawn-objects.ts';
import { Kustomizations } from '../validation/warnings/kustomizations.ts';
import type { ManifestFile } from '../validation/warnings/written-document.ts';
import type { Project } from './project-types.ts';
import { partsOf } from './release.ts';
import { filledText } from './values/fills.ts';

export function projectObjects({ applications, definitions, namespace }: Project): {
  readonly drawn: DrawnObjects;
  readonly files: ReadonlyMap<string, ManifestFile>;
} {
  const files = new Map<string, ManifestFile>();
  const reader = new ManifestReader(checkManifest, definitions, 'command');
  const parts = partsOf(applications);
  for (const part of parts) {
    if ('text' in part) continue;
    const { path } = part.rendered.source;
    // Flux and Argo CD can install one chart several times.
    files.set(files.has(path) ? `${path} (${files.size})` : path, {
      ...part.rendered.file(),
      namespace: part.namespace,
    });
  }
  for (const part of parts) {
    if ('rendered' in part || part.vendored !== undefined) continue;
    const text = filledText(part.text, part.fills);
    finished(reader.read(part.path, text));
    const documents = reader.documentsOf(part.path);
    files.set(part.path, { text, documents: () => documents, namespace: part.namespace });
  }
  return {
    files,
    drawn: drawnObjects({
      files,
      kustomizations: new Kustomizations(new Map()),
      folders: [],
      loose: [...files.keys()],
      namespace,
    }),
  };
}
