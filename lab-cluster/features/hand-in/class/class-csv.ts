// Writes the tables of a class as CSV, with a column for each goal.
import { type ClassTable, taskIn, taskNumber } from './class-table.ts';

type Cell = string | number | undefined;

const HEADS = ['Name', 'File', 'Homework', 'Points', 'Out of', 'Hints', 'Note'];
const VALUES = { reached: 1, missed: 0, 'not tried': undefined } as const;

/** A file that is not graded has empty cells, never 0. The byte order mark makes Excel read UTF-8. */
export function csvOf(tables: readonly ClassTable[]): string {
  const goals = tables.flatMap((table) =>
    table.columns.flatMap((task, column) =>
      task.goals.map(({ title }, index) => {
        const place = `${tables.length > 1 ? `${table.title}, task` : 'Task'} ${taskNumber(table, column)}`;
        return { table, task, index, head: `${place}${task.isOptional ? ' (optional)' : ''}: ${title}` };
      }),
    ),
  );
  const lines = tables.flatMap((own) =>
    own.rows.map((row): readonly Cell[] => {
      const { name, file, grade, hints, problem = grade?.notes.join(' ') ?? 'Not graded yet.' } = row;
      const states = goals.map(({ table, task, index }) => (table === own ? taskIn(row, task)?.goals[index]?.state : undefined));
      return [
        name,
        file,
        grade?.title,
        grade?.points,
        grade?.maxPoints,
        grade && hints,
        problem,
        ...states.map((state) => state && VALUES[state]),
      ];
    }),
  );
  return `\uFEFF${[[...HEADS, ...goals.map(({ head }) => head)], ...lines].map((cells) => `${cells.map(fieldOf).join(',')}\r\n`).join('')}`;
}

/**
 * An apostrophe keeps a formula, or a name such as 007, a text. A spreadsheet that splits at semicolons can begin a cell after one, so
 * those get it, too.
 */
function fieldOf(cell: Cell): string {
  if (typeof cell !== 'string' || cell === '') return String(cell ?? '');
  const text = cell.replaceAll(/(?<=^|[;\t\r\n])(?=[\s"]*[=+\-@＝＋－＠])|^(?=\d[\d\s.,:/eE%+-]*$)/g, "'");
  return `"${text.replaceAll('"', '""')}"`;
}
