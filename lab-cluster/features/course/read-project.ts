// Reads the fields that chain lessons: a plain lesson continues the cluster of the one before it, and a milestone its
// reference files.
import type { FieldReader } from '../../api/shared/yaml/field-reader.ts';
import { MAX_MILESTONES } from '../paths/milestone-chain.ts';
import type { Lesson, LessonFolder } from './lesson.ts';

interface MilestoneParts extends Pick<Lesson, 'files' | 'images'> {
  readonly solution: LessonFolder;
  /** Undefined if no folder was joined. */
  readonly readBefore: () => { readonly lesson: Lesson } | { readonly problems: readonly string[] } | undefined;
}

export function readProject(
  file: FieldReader,
  parts: MilestoneParts,
): Pick<Lesson, 'files' | 'images' | 'project' | 'continues'> {
  const { files: added, images, solution } = parts;
  const [name, continues] = [file.text('project'), file.text('continues')];
  const before = continues === undefined ? undefined : lessonBefore(file, continues, parts);
  if (name === undefined)
    return before === undefined ? { files: added, images } : continuedCluster(file, before, parts);
  if (!/^[a-z][a-z\d-]{0,39}$/.test(name))
    file.addProblem('project', 'must be a short name of lowercase letters, digits and hyphens');
  if (before !== undefined && before.project?.name !== name)
    file.addProblem('continues', `${continues} must have \`project: ${name}\` too`);
  const files = { ...added, ...before?.project?.solved };
  const repeated = Object.keys(added).find((path) => files[path] !== added[path]);
  if (repeated !== undefined)
    file.addProblem(
      'continues',
      `the learner already has ${repeated}, so files/ cannot hand it out again; give it another name`,
    );
  const solved = Object.entries({ ...files, ...solution }).filter(([path]) => solution[path]?.trim() !== '');
  const application = file.text('application') ?? before?.project?.application;
  const number = (before?.project?.number ?? 0) + 1;
  return {
    files,
    images: { ...before?.images, ...images },
    project: {
      name,
      number,
      added,
      solved: Object.fromEntries(solved),
      ...(application && { application }),
      ...(before && { before }),
    },
  };
}

function continuedCluster(
  file: FieldReader,
  before: Lesson,
  own: MilestoneParts,
): Pick<Lesson, 'files' | 'images' | 'continues'> {
  if (before.project !== undefined)
    file.addProblem('continues', 'needs `project` beside it: the name of the folder that the learner keeps');
  if (file.has('cluster'))
    file.addProblem('cluster', 'must be left out, because this lesson continues the cluster of another');
  return { files: { ...before.files, ...own.files }, images: { ...before.images, ...own.images }, continues: before };
}

function lessonBefore(file: FieldReader, folder: string, { readBefore }: MilestoneParts): Lesson | undefined {
  const read = readBefore();
  if (read !== undefined && 'lesson' in read) return read.lesson;
  const missing = `must name the folder of an earlier lesson beside this one, in a chain of at most ${MAX_MILESTONES}, not "${folder}"`;
  const [problem] = read?.problems ?? [];
  // A problem further back in the chain has its folder already.
  file.addProblem(
    'continues',
    problem === undefined ? missing : (problem.split('lesson.yaml: continues: ')[1] ?? `${folder}/${problem}`),
  );
  return undefined;
}
