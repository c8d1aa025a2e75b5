// Writes the tables of a class for a terminal, and as JUnit XML.
import { type JunitCase, junitXml } from '../../base/text/junit.ts';
import { type ClassTable, scoreText, summaryOf, taskIn, taskNumber } from '../../features/hand-in/class/class-table.ts';
import type { ClassRow } from '../../features/hand-in/class/class-types.ts';

const SIGNS = { reached: '+', missed: 'x', claimed: '?', 'not tried': '.' } as const;
const MAX_NAME_WIDTH = 32;

export function tableLines(table: ClassTable): readonly string[] {
  const { columns, rows, graded } = table;
  const numbers = columns.map(({ isOptional }, column) => `${taskNumber(table, column)}${isOptional ? '*' : ''}`);
  const cellsOf = (row: ClassRow): readonly string[] => {
    const marks = columns.map((column) => (taskIn(row, column)?.goals ?? []).map(({ state }) => SIGNS[state]).join(''));
    return row.grade === undefined ? [row.name] : [row.name, scoreText(row.grade), String(row.hints), ...marks];
  };
  const head = ['NAME', table.unit.toUpperCase(), 'HINTS', ...numbers];
  const all = [head, ...rows.map(cellsOf)];
  const widths = head.map((_, at) => Math.min(MAX_NAME_WIDTH, Math.max(...all.map((cells) => cells[at]?.length ?? 0))));
  const line = (cells: readonly string[], note = ''): string =>
    [...cells.map((cell, at) => cell.padEnd(widths[at] ?? 0)), note].join('  ').trimEnd();
  const body = rows.map((row) => line(cellsOf(row), row.grade?.notes.join(' ') ?? `Not graded. ${row.problem}`));
  if (graded === 0) return [...body, summaryOf(table)];
  const optional = columns.some(({ isOptional }) => isOptional) ? '. * optional, and not in the total' : '';
  const hasClaims = rows.some(({ grade }) =>
    grade?.tasks.some(({ goals }) => goals.some(({ state }) => state === 'claimed')),
  );
  const legend = `Each number is a task, with a sign for each goal: + reached, x missed, ${hasClaims ? '? claimed, ' : ''}. not tried${optional}`;
  const tasks = table.unit === 'Percent' ? columns.map(({ title }, column) => `  ${numbers[column]}  ${title}`) : [];
  return [table.title, summaryOf(table), '', line(head), ...body, '', legend, ...tasks, ...missedLines(table)];
}

function missedLines(table: ClassTable): readonly string[] {
  if (table.mostMissed === undefined) return [];
  const { column, title, missed, of, causes } = table.mostMissed;
  const lines = causes.map(({ text, rows }) => `${String(rows.length).padStart(4)}  ${text.replaceAll(/\s+/g, ' ')}`);
  return ['', `Most missed, by ${missed} of ${of}: "${title}" (task ${taskNumber(table, column)})`, ...lines];
}

/** A suite for each file. One that is not graded, or not verified, has an error, and no points. */
export function classJunit(tables: readonly ClassTable[]): string {
  const suites = tables
    .flatMap(({ rows }) => rows)
    .map((row) => ({
      name: `${row.name} (${row.file})`,
      cases: casesOf(row),
      output: row.grade?.notes.join(' ') ?? '',
    }));
  return junitXml(tables.map(({ title }) => title).join(', '), suites, ['failure', 'error']);
}

function casesOf({ file, grade, problem = '' }: ClassRow): readonly JunitCase[] {
  if (grade === undefined)
    return [{ className: file, name: 'The file can be graded', result: { type: 'error', message: problem } }];
  if (grade.claim !== undefined)
    return [
      { className: file, name: 'The marks can be verified', result: { type: 'error', message: scoreText(grade) } },
    ];
  return grade.tasks.flatMap(({ title, goals, isOptional }) =>
    (isOptional ? [] : goals).map(({ title: name, points, earned, state, found = state }): JunitCase => {
      const result = state === 'reached' ? undefined : ({ type: 'failure', message: found } as const);
      return { className: `${file}: ${title}`, name, properties: { points: earned, maxPoints: points }, result };
    }),
  );
}
