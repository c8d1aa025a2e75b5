// Writes the tables of a class as CSV, with a column for each goal.
import { type ClassTable, revisionsOf, sameRevisionIn, scoreText, taskNumber } from './class-table.ts';

type Cell = string | number | undefined;

const HEADS = ['Name', 'File', 'Homework', 'Points', 'Out of', 'Hints', 'Note'];
const VALUES = { reached: 1, missed: 0, claimed: 'claimed', 'not tried': undefined } as const;

/** A file that is not graded, or not verified, has no points, never 0. The byte order mark makes Excel read UTF-8. */
export function csvOf(tables: readonly ClassTable[]): string {
  const goals = tables.flatMap((table) =>
    revisionsOf(table).flatMap(({ task, column }) =>
      task.goals.map(({ title }, index) => {
        const place = `${tables.length > 1 ? `${table.title}, task` : 'Task'} ${taskNumber(table, column)}`;
        const revision = task.revision === undefined ? '' : ` (earlier revision ${task.revision})`;
        return { table, task, index, head: `${place}${task.isOptional ? ' (optional)' : ''}${revision}: ${title}` };
      }),
    ),
  );
  const lines = tables.flatMap((own) =>
    own.rows.map((row): readonly Cell[] => {
      const { name, file, grade, hints, problem = grade?.notes.join(' ') ?? 'Not graded yet.' } = row;
      const states = goals.map(({ table, task, index }) =>
        table === own ? sameRevisionIn(row, task)?.goals[index]?.state : undefined,
      );
      return [
        name,
        file,
        grade?.title,
        grade?.claim ? undefined : grade?.points,
        (grade?.claim ?? grade)?.maxPoints,
        grade && hints,
        grade?.claim ? `${scoreText(grade)}. ${problem}` : problem,
        ...states.map((state) => state && VALUES[state]),
      ];
    }),
  );
  return `\uFEFF${[[...HEADS, ...goals.map(({ head }) => head)], ...lines].map((cells) => `${cells.map(fieldOf).join(',')}\r\n`).join('')}`;
}

/**
 * An apostrophe keeps a formula, or a name such as 007, a text. A spreadsheet that splits at semicolons can begin a
 * cell after one, so those get it, too.
 */
function fieldOf(cell: Cell): string {
  if (typeof cell !== 'string' || cell === '') return String(cell ?? '');
  const text = cell.replaceAll(/(?<=^|[;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])|^(?=\d[\d\s.,:/eE%+-]*$)/g, "'");
  return `"${text.replaceAll('"', '""')}"`;
}
