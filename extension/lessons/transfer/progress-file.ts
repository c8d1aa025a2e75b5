// The file that carries progress, work, attempts and projects to another computer. Earlier releases read the parts that
// they know.
import { isMap, valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import { readWork } from '../../../lab-cluster/features/hand-in/read-work.ts';
import type { Attempt } from '../../../lab-cluster/features/paths/course-types.ts';
import { attemptProblem } from '../../../lab-cluster/features/paths/saved-attempt.ts';
import { isKeptWork, type KeptWork, type Works } from '../../hand-in/kept-work.ts';
import type { SeenSolutions } from '../../hand-in/opened-solutions.ts';
import { type AttemptDetails, type DetailedAttempt, isDetails } from '../../home/attempt-store.ts';
import { type ImportedProject, projectData, readProject } from '../milestones/exported-project.ts';
import { isCount, parsedJson, progressData, type Records, readProgress } from '../saved-progress.ts';

const MAX_STEPS = 2000;
const MAX_WORKS_OF_A_STEP = 100;
const MAX_PROJECTS = 100;

export interface ProgressFile {
  readonly records: Records;
  readonly path: string | undefined;
  /** Whether the pages offer Hand in. */
  readonly hasClass: boolean;
  readonly attempts: readonly DetailedAttempt[];
  /** What the hand-ins of lessons and drills are made of. An exam's work is in its attempt. */
  readonly works: Works;
  readonly solutions: SeenSolutions;
  readonly projects: readonly ImportedProject[];
}

export function progressFileText({
  records,
  path,
  hasClass,
  attempts,
  works,
  solutions,
  projects,
}: ProgressFile): string {
  const listed = attempts.map(({ attempt, details }) => ({ ...attempt, details }));
  const carried = projects.length > 0 && { projects: projects.map(projectData) };
  const homework = { hasClass, work: Object.fromEntries(works), solutions };
  return `${JSON.stringify({ ...progressData(records), path, attempts: listed, ...homework, ...carried }, undefined, 2)}\n`;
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
  const works = readWorks(valueAt(data, ['work']) ?? {});
  if (typeof works === 'string') return works;
  const solutions = valueAt(data, ['solutions']) ?? { tasks: {}, dates: {} };
  if (!isSeenSolutions(solutions)) return '"solutions" must have the maps tasks and dates, with whole numbers';
  const hasClass = valueAt(data, ['hasClass']) === true;
  const projects = readProjects(valueAt(data, ['projects']) ?? [], platform);
  return typeof projects === 'string' ? projects : { records, path, hasClass, attempts, works, solutions, projects };
}

function readWorks(data: unknown): Works | string {
  if (!isMap(data) || Object.keys(data).length > MAX_STEPS) return `"work" must be a map of at most ${MAX_STEPS} steps`;
  const works = new Map<string, readonly KeptWork[]>();
  for (const [step, listed] of Object.entries(data)) {
    const field = `work[${JSON.stringify(step)}]`;
    if (!Array.isArray(listed) || listed.length > MAX_WORKS_OF_A_STEP)
      return `${field} must be a list of at most ${MAX_WORKS_OF_A_STEP}`;
    const damaged = listed.findIndex((work) => !isKeptWork(work) || !isWorkText(work.text));
    if (damaged >= 0) return `${field}[${damaged}] is damaged`;
    works.set(step, listed as readonly KeptWork[]);
  }
  return works;
}

function isWorkText(text: string): boolean {
  try {
    readWork(text);
    return true;
  } catch {
    return false;
  }
}

function isSeenSolutions(value: unknown): value is SeenSolutions {
  const { tasks, dates } = isMap(value) ? value : {};
  if (!isMap(tasks) || !isMap(dates)) return false;
  const isOfLesson = ([step, opened]: readonly [string, unknown]): boolean =>
    /^(?:lesson|drill)\//.test(step) && Array.isArray(opened) && opened.every(isCount);
  return Object.entries(tasks).every(isOfLesson) && Object.values(dates).every(isCount);
}

function readProjects(listed: unknown, platform: string): readonly ImportedProject[] | string {
  if (!Array.isArray(listed) || listed.length > MAX_PROJECTS)
    return `"projects" must be a list of at most ${MAX_PROJECTS}`;
  const projects: ImportedProject[] = [];
  for (const [index, each] of listed.entries()) {
    const project = readProject(each, platform);
    if (typeof project === 'string') return `projects[${index}]${project}`;
    projects.push(project);
  }
  return projects;
}
