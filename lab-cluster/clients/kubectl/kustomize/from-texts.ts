// Builds a kustomization whose files are given as texts, for programs that have no file system.
import { filesInMemory } from '../../rendering/files-in-memory.ts';
import { pathIn } from './reading/folder.ts';
import { renderOverlay } from './render-overlay.ts';

/**
 * `texts` maps paths to contents. They are relative to the folder `/repository`. Throws an Error if the build fails.
 */
export function kustomizeFiles(texts: Readonly<Record<string, string>>, folder: string): string {
  const absolute = (path: string): string => pathIn('/repository', `./${path}`);
  const files = filesInMemory(Object.fromEntries(Object.entries(texts).map(([path, text]) => [absolute(path), text])));
  const { documents, failures, unknown } = renderOverlay(files, absolute(folder));
  const [failure] = [...failures, ...unknown];
  if (failure !== undefined) throw new Error(failure.message);
  return documents.map(({ text }) => text).join('---\n');
}
