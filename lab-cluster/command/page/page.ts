// `kubelab page`: writes the page with the built-in course, or with a teacher's own lessons. It needs no bundler.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import type { CourseLists } from '../../features/paths/course-index.ts';
import type { Output } from '../../host/node/terminal-output.ts';
import type { PageArguments } from '../course-arguments.ts';
import { packageFolder } from '../lesson-folder.ts';
import { readOwnCourse } from './own-course.ts';
import { checkSiteFolder, type PageParts, SINGLE_FILE, siteFiles, writeSite } from './site.ts';
import { expectedMessage } from '../../base/text/internal-error.ts';

/** `scripts/lib/page-build.mjs` writes it. */
const KIT = 'dist/serve/page-kit.json.br';

interface Kit extends PageParts {
  /** Further files of the page, which the package has for other commands. */
  readonly installed: readonly string[];
}

/** Returns the exit code. */
export function buildPage({ lessons, folder }: PageArguments, output: Output, root = packageFolder()): number {
  try {
    checkSiteFolder(folder);
    if (!existsSync(path.join(root, KIT))) throw new Error(`this installation lacks ${KIT}. In a checkout, run "npm run build"`);
    const kit = JSON.parse(brotliDecompressSync(readFileSync(path.join(root, KIT))).toString()) as Kit;
    const installed = kit.installed
      .filter((file) => lessons === undefined || !/^walkthroughs\/(?:lessons|drills)\//.test(file))
      .map((file) => [file, readFileSync(path.join(root, file), 'utf8')] as const);
    const files = { ...kit.files, ...Object.fromEntries(installed) };
    const tasks = JSON.parse(files['dist/extension/exam-tasks.json'] ?? '[]') as CourseLists['tasks'];
    const course = lessons === undefined ? undefined : readOwnCourse(lessons, tasks);
    const site = siteFiles({ ...kit, files: { ...files, ...course?.files } });
    writeSite(folder, site);
    for (const line of course?.lines ?? []) output.out(line);
    const megabytes = ((site.get(SINGLE_FILE)?.length ?? 0) / 1e6).toFixed(1);
    output.out(`Hand out ${path.join(folder, SINGLE_FILE)} (${megabytes} MB), or copy the folder ${folder} to a web server.`);
    return 0;
  } catch (error) {
    for (const line of expectedMessage(error).split('\n')) output.err(`error: ${line}`);
    return 1;
  }
}
