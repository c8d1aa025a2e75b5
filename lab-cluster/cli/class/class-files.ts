// Finds the hand-ins in a folder or archive, and the teacher's own copies of their lessons and tasks.
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { decodeText, shownText } from '../../base/text/file-text.ts';
import { readBytes } from '../../manifests/validation/manifest-file.node.ts';
import type { GivenFile } from '../../features/hand-in/class/class-types.ts';
import { Archives } from '../../features/hand-in/class/archives.ts';
import { isArchive, isHidden, sizeProblem } from '../../features/hand-in/class/file-limits.ts';
import type { Material } from '../../features/hand-in/class/gradebook.ts';
import { HAND_IN_EXTENSION, kindOfFile } from '../../features/hand-in/class/file-kind.ts';
import { nameOf } from '../../features/paths/course-index.ts';
import { reasonOf } from '../../host/node/disk/error-code.ts';
import type { TaskEntry } from '../../index.ts';
import type { GradeArguments } from '../course-arguments.ts';
import { filesBelow, folderOf, lessonAt, lessonFiles, readFolder } from '../lesson-folder.ts';
import { startOf } from '../output-file.ts';
import { lessonFolders } from '../page/own-course.ts';

/** `file`: its name in the table. */
interface ListedFile {
  readonly file: string;
  readonly path: string;
}

const DEFAULT_TASK_MINUTES = 6;

/** `given` is a folder, or one file. Links, pipes and hidden files are left out. */
export function listFiles(given: string): readonly ListedFile[] {
  const facts = statSync(given, { throwIfNoEntry: false });
  if (facts?.isFile() === true) return [{ file: path.basename(given), path: given }];
  if (facts?.isDirectory() !== true) throw new Error(`"${given}" is not a folder or a file`);
  return filesBelow(given)
    .filter((file) => !isHidden(file))
    .map((file) => ({ file, path: path.join(given, file) }));
}

/**
 * One reader for each file, also in archives. Only the archives are read at once, because other files have no limit
 * together.
 */
export async function readersOf(files: readonly ListedFile[]): Promise<readonly (() => GivenFile)[]> {
  const archives = new Archives();
  const readers: (() => GivenFile)[] = [];
  for (const listed of files) {
    const { file, path: place } = listed;
    if (isArchive(file)) {
      const unpacked = await readOrRefuse(listed, () => archives.unpack(file, readFileSync(place)));
      readers.push(...[unpacked].flat().map((given) => () => given));
    } else readers.push(() => readOrRefuse(listed, () => ({ file, text: shownText(readBytes(place)) })));
  }
  return readers;
}

function readOrRefuse<Content>({ file, path: place }: ListedFile, read: () => Content): Content | GivenFile {
  try {
    const problem = sizeProblem(file, statSync(place).size);
    return problem === undefined ? read() : { file, problem };
  } catch (error) {
    return { file, problem: `The file cannot be read: ${reasonOf(error)}.` };
  }
}

/**
 * False for a submission of scripts or manifests. A link or a progress export alone must not be graded as one, with 0
 * points.
 */
export function hasHandIns({ lesson, submission }: GradeArguments): boolean {
  if (lesson === undefined) return true;
  try {
    const files = listFiles(submission).map(({ file, path: place }) => {
      if (isArchive(file)) return { file, kind: 'archive' };
      return {
        file,
        kind: file.endsWith(`.${HAND_IN_EXTENSION}`) ? 'hand-in' : kindOfFile(shownText(startOf(place))),
      };
    });
    if (files.some(({ file }) => /^(?:solution|task-\d+)\.sh$/.test(file))) return false;
    const hasOwnWork = files.some(({ file, kind }) => kind === undefined && /\.(?:sh|ya?ml|json)$/i.test(file));
    return files.some(({ kind }) => kind === 'hand-in' || (kind !== undefined && !hasOwnWork));
  } catch {
    // The grading of a submission reports that.
    return false;
  }
}

/** `course`: the folder `walkthroughs`. With `lesson`, hand-ins for any other step are not graded. */
export function materialOf({ lesson, lessons }: GradeArguments, course: string): Material {
  const entry = (step: string, folder: string): Material['lessons'][number] => ({
    step,
    read: async () => lessonFiles(folder),
  });
  const own = (folder: string, name = path.basename(path.resolve(folder))) =>
    entry(`${lessonAt(folder).kind}/workspace/${name}`, folder);
  const readTask: Material['readTask'] = async (name) => {
    return {
      name,
      file: decodeText(readBytes(path.join(course, 'exam-tasks', `${name}.yaml`)), name),
      samples: readFolder(path.join(course, 'samples')).files,
    };
  };
  if (lesson !== undefined)
    return { lessons: [own(folderOf(lesson))], tasks: [], readTask, advice: 'The command names another one.' };
  const builtIn = ['lesson', 'drill'].flatMap((kind) =>
    namesIn(path.join(course, `${kind}s`)).map((name) =>
      entry(`${kind}/${nameOf(name)}`, path.join(course, `${kind}s`, name)),
    ),
  );
  const ownIn = (root: string): Material['lessons'] =>
    lessonFolders(root).map((name) =>
      own(path.join(root, name), path.posix.join(path.basename(path.resolve(root)), name)),
    );
  let tasks: readonly TaskEntry[] | undefined;
  return {
    lessons: [...builtIn, ...(lessons === undefined ? [] : ownIn(lessons))],
    get tasks() {
      return (tasks ??= tasksIn(path.join(course, 'exam-tasks')));
    },
    readTask,
    advice: 'Name its folder with --lessons.',
  };
}

function tasksIn(folder: string): readonly TaskEntry[] {
  const files = namesIn(folder).filter((file) => file.endsWith('.yaml'));
  return files.map((file) => {
    const {
      title = '',
      items = [],
      minutes = DEFAULT_TASK_MINUTES,
    } = parse(decodeText(readBytes(path.join(folder, file)), file)) as Partial<TaskEntry>;
    return { name: path.basename(file, '.yaml'), title, items, minutes };
  });
}

function namesIn(folder: string): readonly string[] {
  return existsSync(folder) ? readdirSync(folder) : [];
}
