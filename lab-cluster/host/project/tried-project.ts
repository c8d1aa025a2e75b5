// Gives the editor the result of `kubelab try` for the files that it applies.
import { loadTry } from '../../features/try/load-try.ts';
import type { ImageDefinition, TryReport } from '../../index.ts';
import type { Project } from '../../manifests/project/project-types.ts';
import { ignoredBy } from './facts.ts';

export interface TriedProject {
  /** Its places have absolute paths. */
  readonly report: TryReport;
  /** The screen of `kubelab try`, as plain text. */
  readonly lines: readonly string[];
}

const COLUMNS = 120;

/** It runs in a cluster of its own. Undefined if the files cannot be tried, for example because they ask for too many pods. */
export async function triedProject(
  project: Project,
  images: readonly ImageDefinition[],
  progress: () => Promise<void>,
): Promise<TriedProject | undefined> {
  const { tryProject, screenLines } = loadTry();
  const result = await tryProject({ project, cluster: { images }, ignored: ignoredBy(project, 'try'), showPath: (path) => path, progress });
  if (result.type === 'refused') return undefined;
  const screen = screenLines(result.report, { columns: COLUMNS, showsAll: false });
  return { report: result.report, lines: screen.map(({ lead, body }) => [...lead, ...body].map(({ text }) => text).join('')) };
}
