// The file that carries progress, attempts, projects and the chosen path to another computer. Earlier releases read the progress in it.
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { Attempt } from '../../lab-cluster/features/paths/course-types.ts';
import { attemptProblem } from '../../lab-cluster/features/paths/saved-attempt.ts';
import { type ImportedProject, projectData, readProject } from '../lessons/milestones/exported-project.ts';
import { parsedJson, progressData, type Records, readProgress } from '../lessons/saved-progress.ts';
import { type AttemptDetails, type DetailedAttempt, isDetails } from './attempt-store.ts';

const MAX_PROJECTS = 100;

export interface ProgressFile {
  readonly records: Records;
  readonly path: string | undefined;
  readonly attempts: readonly DetailedAttempt[];
  readonly projects: readonly ImportedProject[];
}

export function progressFileText({ records, path, attempts, projects }: ProgressFile): string {
  const listed = attempts.map(({ attempt, details }) => ({ ...attempt, details }));
  const carried = projects.length > 0 && { projects: projects.map(projectData) };
  return `${JSON.stringify({ ...progressData(records), path, attempts: listed, ...carried }, undefined, 2)}\n`;
}

/** Returns the content, or what is wrong with it. `platform` decides which file names a project may have. */
export function readProgressFile(text: string, platform = 'linux'): ProgressFile | string {
  const data = parsedJson(text);
  const records = readProgress(data);
  if (typeof records === 'string') return records;
  const [path, listed = []] = [valueAt(data, ['path']), valueAt(data, ['attempts'])];
  if (path !== undefined && (typeof path !== 'string' || path.length > 255)) return '"path" must be the name of a path';
  if (!Array.isArray(listed)) return '"attempts" must be a list';
  const attempts: DetailedAttempt[] = [];
  for (const [index, each] of listed.entries()) {
    const problem = attemptProblem(each);
    if (problem !== undefined) return `attempts[${index}]${problem}`;
    const { details, ...attempt } = each as Attempt & { readonly details?: AttemptDetails };
    if (details !== undefined && !isDetails(details)) return `attempts[${index}].details is damaged`;
    attempts.push({ attempt, details });
  }
  const projects = readProjects(valueAt(data, ['projects']) ?? [], platform);
  return typeof projects === 'string' ? projects : { records, path, attempts, projects };
}

function readProjects(listed: unknown, platform: string): readonly ImportedProject[] | string {
  if (!Array.isArray(listed) || listed.length > MAX_PROJECTS) return `"projects" must be a list of at most ${MAX_PROJECTS}`;
  const projects: ImportedProject[] = [];
  for (const [index, each] of listed.entries()) {
    const project = readProject(each, platform);
    if (typeof project === 'string') return `projects[${index}]${project}`;
    projects.push(project);
  }
  return projects;
}
