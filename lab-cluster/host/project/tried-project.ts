// Gives the editor the result of `kubelab try` for the files that it applies.
import { loadTry } from '../../features/try/load-try.ts';
import type { ImageDefinition } from '../../index.ts';
import type { Project } from '../../manifests/project/project-types.ts';
import type { ProjectResult } from '../../pictures/result-types.ts';
import { ignoredBy } from './facts.ts';

export interface TriedProject {
  readonly result: ProjectResult;
  /** The screen of `kubelab try`, as plain text. */
  readonly lines: readonly string[];
}

const COLUMNS = 120;

/**
 * It runs in a cluster of its own. A text says why the files cannot be tried, for example because they ask for too many
 * pods.
 */
export async function triedProject(
  project: Project,
  images: readonly ImageDefinition[],
  progress: () => Promise<void>,
): Promise<TriedProject | string> {
  const { tryProject, screenLines, projectResult } = loadTry();
  const result = await tryProject({
    project,
    cluster: { images },
    ignored: ignoredBy(project, 'try'),
    showPath: (path) => path,
    writesCommands: true,
    progress,
  });
  if (result.type === 'refused') return result.errors.join(' ').replace(/^error: /, '');
  const screen = screenLines(result.report, { columns: COLUMNS, showsAll: false });
  const lines = screen.map(({ lead, body }) => [...lead, ...body].map(({ text }) => text).join(''));
  return { result: projectResult(result.report, result.written), lines };
}
