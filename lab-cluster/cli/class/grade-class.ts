// `kubelab grade` for hand-ins: prints the table of a class, and writes it as CSV, or saves one learner's cluster.
import { availableParallelism, totalmem } from 'node:os';
import path from 'node:path';
import { expectedMessage } from '../../base/text/internal-error.ts';
import { csvOf } from '../../features/hand-in/class/class-csv.ts';
import { type ClassTable, tablesOf, taskNumber } from '../../features/hand-in/class/class-table.ts';
import { Gradebook, type Grader } from '../../features/hand-in/class/gradebook.ts';
import { loadReplays } from '../../features/hand-in/load-replays.ts';
import { packSession } from '../../host/node/disk/session-file.ts';
import type { Output } from '../../host/node/terminal-output.ts';
import { choiceIn, writeSession } from '../../index.ts';
import type { GradeArguments } from '../course-arguments.ts';
import { packageFolder } from '../package-folder.ts';
import { checkOutput, type OutputFile } from '../output-file.ts';
import { refuseLinks } from '../refuse-links.ts';
import { helperCount } from '../rehearsal/threads.ts';
import { listFiles, materialOf, readersOf } from './class-files.ts';
import { classJunit, tableLines } from './class-report.ts';
import { graderThread } from './grader-thread.ts';

const MAX_THREADS = 8;
/** A new thread must first load and compile the simulation. */
const FILES_PER_THREAD = 5;

/** Returns the exit code. `root`: the folder of the package. */
export async function gradeClass(
  args: GradeArguments,
  output: Output,
  root = packageFolder(),
  createGrader = graderThread,
): Promise<0 | 1> {
  try {
    if (Object.keys(choiceIn(args)).length > 0)
      throw new Error('a hand-in is replayed on the version of its lesson: leave out --kubernetes and --feature-gates');
    const material = materialOf(args, path.join(root, 'walkthroughs'));
    const written = [args.csv, args.junit, args.cluster].flatMap((file) =>
      file === undefined ? [] : [path.resolve(file)],
    );
    const files = await readersOf(
      listFiles(args.submission).filter((file) => !written.includes(path.resolve(file.path))),
    );
    if (files.length === 0) throw new Error(`"${args.submission}" has no files`);
    for (const file of written) refuseLinks(args.submission, file);
    const csv = args.csv === undefined ? undefined : checkOutput(args.csv, 'csv');
    const junit = args.junit === undefined ? undefined : checkOutput(args.junit, 'junit');
    const session = args.cluster === undefined ? undefined : checkOutput(args.cluster, 'session');
    if (session !== undefined && files.length > 1)
      throw new Error('--cluster saves the cluster of one hand-in: name its file, not a folder or an archive');
    const wanted = Math.min(MAX_THREADS, Math.ceil(files.length / FILES_PER_THREAD));
    const length = Math.max(
      1,
      helperCount({ worthwhile: wanted, usable: wanted }, availableParallelism(), [
        totalmem(),
        process.constrainedMemory(),
      ]),
    );
    const graders: readonly Grader[] = Array.from({ length }, () =>
      createGrader(path.join(root, 'dist/serve/thread.cjs')),
    );
    const book = new Gradebook(() => material, graders);
    await Promise.all(files.map((read) => book.add(read())));
    const tables = tablesOf(book.rows);
    const print = [csv, junit, session].some((file) => file?.isStandardOutput) ? output.err : output.out;
    for (const line of tables.flatMap((table) => ['', ...tableLines(table)]).slice(1)) print(line);
    csv?.write(csvOf(tables));
    junit?.write(classJunit(tables));
    if (session !== undefined && tables[0]?.graded === 1) print(await saveCluster(book, tables[0], args, session));
    return tables.every(
      ({ rows, graded, unverified, complete }) =>
        rows.length === (args.lesson === undefined ? graded - unverified : complete),
    )
      ? 0
      : 1;
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  }
}

/** Returns the sentence for the user. */
async function saveCluster(
  book: Gradebook,
  table: ClassTable,
  { task, cluster: name }: GradeArguments,
  file: OutputFile,
): Promise<string> {
  const column = table.columns.find((_, index) => taskNumber(table, index) === task);
  if (task !== undefined && column === undefined) throw new Error(`--task: the table has no task ${task}`);
  const { work, source, run } = (await book.clusterOf(0, column?.key)).fork;
  const { cluster, options } = loadReplays().forkWork(work, source, { run });
  file.write(await packSession(writeSession(cluster, options, []).text));
  return `\nSaved the cluster of ${table.rows[0]?.name}. Open it in the editor, or with: kubelab serve --session ${name}`;
}
