// `kubelab page`: writes the page with the built-in course, or with a teacher's own lessons. It needs no bundler.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { courseIndexOf, type CourseLists, stepIdOf, stepsIn } from '../../features/paths/course-index.ts';
import { MANUAL_FILE, type Manual, stepPage } from '../../features/manual/manual-types.ts';
import type { Output } from '../../host/node/terminal-output.ts';
import type { PageArguments } from '../course-arguments.ts';
import { packageFolder } from '../package-folder.ts';
import { type PlacedLesson, readOwnCourse } from './own-course.ts';
import { checkSiteFolder, type PageParts, SINGLE_FILE, siteFiles, writeSite } from './site.ts';
import { expectedMessage } from '../../base/text/internal-error.ts';

/** `scripts/lib/page-build.mjs` writes it. */
const KIT = 'dist/serve/page-kit.json.br';

/** Brotli's next qualities save a tenth of the file, but take up to eight times as long. */
const QUALITY = 6;

interface Kit extends PageParts {
  /** Further files of the page, which the package has for other commands. */
  readonly installed: readonly string[];
}

/** Returns the exit code. */
export function buildPage({ lessons, folder }: PageArguments, output: Output, root = packageFolder()): number {
  try {
    checkSiteFolder(folder);
    if (!existsSync(path.join(root, KIT)))
      throw new Error(`this installation lacks ${KIT}. In a checkout, run "npm run build"`);
    const kit = JSON.parse(brotliDecompressSync(readFileSync(path.join(root, KIT))).toString()) as Kit;
    const installed = kit.installed.map((file) => [file, readFileSync(path.join(root, file), 'utf8')] as const);
    const files = { ...kit.files, ...Object.fromEntries(installed) };
    const course = lessons === undefined ? undefined : withOwnCourse(files, lessons);
    const site = siteFiles({ ...kit, files: course?.files ?? files }, QUALITY);
    writeSite(folder, site);
    for (const line of course?.lines ?? []) output.out(line);
    const megabytes = ((site.get(SINGLE_FILE)?.length ?? 0) / 1e6).toFixed(1);
    output.out(
      `Hand out ${path.join(folder, SINGLE_FILE)} (${megabytes} MB), or copy the folder ${folder} to a web server.`,
    );
    return 0;
  } catch (error) {
    for (const line of expectedMessage(error).split('\n')) output.err(`error: ${line}`);
    return 1;
  }
}

/**
 * Of the built-in lessons and drills, only those stay that the teacher's paths or hints name. `lines` list the course
 * for the teacher.
 */
function withOwnCourse(shipped: PageParts['files'], folder: string) {
  const builtIn = JSON.parse(shipped['dist/extension/course.json'] ?? '[]') as readonly PlacedLesson[];
  const tasks = JSON.parse(shipped['dist/extension/exam-tasks.json'] ?? '[]') as CourseLists['tasks'];
  const { files, entries, paths } = readOwnCourse(folder, [
    ...builtIn.map(stepIdOf),
    ...tasks.map(({ name }) => `task/${name}`),
  ]);
  const named = courseIndexOf({ entries: [...entries, ...builtIn], tasks, paths }).paths.flatMap(({ stages }) =>
    stepsIn(stages),
  );
  const listed = builtIn.filter((entry) => named.includes(stepIdOf(entry)));
  const milestones = [...entries, ...listed].flatMap(({ project, folder: place }) =>
    project ? [`${place}/lesson.yaml`] : [],
  );
  const hinted = milestones.flatMap((file) => hintedSteps(files[file] ?? shipped[file] ?? ''));
  const kept = builtIn.filter((entry) => listed.includes(entry) || hinted.includes(stepIdOf(entry)));
  const needed = kept.flatMap((entry) => withEarlierLessons(entry, builtIn));
  const isKept = (file: string): boolean =>
    !/^walkthroughs\/(?:lessons|drills)\//.test(file) || needed.some((entry) => file.startsWith(`${entry.folder}/`));
  const manual = JSON.parse(shipped[MANUAL_FILE] ?? '{}') as Partial<Manual>;
  const builtInSteps = (manual.steps ?? []).filter(({ id }) => id.startsWith('task/') || named.includes(id));
  const ownSteps = entries.map((entry) => stepPage({ ...entry, id: stepIdOf(entry) }));
  return {
    files: {
      ...Object.fromEntries(Object.entries(shipped).filter(([file]) => isKept(file))),
      ...files,
      [MANUAL_FILE]: JSON.stringify({ ...manual, steps: [...ownSteps, ...builtInSteps] }),
      'dist/extension/course.json': JSON.stringify([...entries, ...kept]),
      'dist/extension/paths.json': JSON.stringify(paths),
    },
    lines: [
      ...entries.map(({ kind, number, title }) => `${kind} ${number}: ${title}`),
      ...kept.map(({ kind, title }) => `built-in ${kind}: ${title}`),
      ...paths.map(({ name, title }) => `path ${name}: ${title}`),
    ],
  };
}

/** A lesson is read together with those that it continues. A project stays whole. */
function withEarlierLessons(entry: PlacedLesson, all: readonly PlacedLesson[]): readonly PlacedLesson[] {
  if (entry.project !== undefined) return all.filter(({ project }) => project === entry.project);
  const before = all.find(({ folder }) => folder.split('/').at(-1) === entry.continues);
  return before === undefined ? [entry] : [entry, ...withEarlierLessons(before, all)];
}

/** The lessons that the hints in a milestone's lesson.yaml offer to visit. */
function hintedSteps(text: string): readonly string[] {
  return [...text.matchAll(/\blesson: ["']?(?:\d+-)?([\w-]+)/g)].map(([, name]) => `lesson/${name}`);
}
