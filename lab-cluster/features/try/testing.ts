// Tries files in memory, for tests.
import { readProject } from '../../manifests/project/read-project.ts';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import { tryProject } from './try-project.ts';
import type { TryReport, TryRequest } from './try-types.ts';

/** Path below the project → its documents. Throws if the try is refused. */
export async function triedFiles(
  files: Readonly<Record<string, readonly string[]>>,
  more: Partial<TryRequest> = {},
): Promise<TryReport> {
  const texts = Object.fromEntries(
    Object.entries(files).map(([path, documents]) => [`/app/${path}`, `${documents.join('\n---\n')}\n`]),
  );
  const project = readProject({ paths: ['/app'], findsNamespace: true }, filesInMemory(texts));
  const showPath = (path: string): string => path.replace('/app/', '');
  const result = await tryProject({ project, cluster: {}, ignored: [], showPath, progress: () => undefined, ...more });
  if (result.type === 'refused') throw new Error(result.errors.join('\n'));
  return result.report;
}
