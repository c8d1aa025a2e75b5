// Prints what `--format` asks for: JSON, or a Go template for each row.
import type { Task } from '../../base/sim/sim.ts';
import { textOf } from '../go-template/format.ts';
import { ExecError } from '../go-template/frame.ts';
import { ParseError } from '../go-template/parser.ts';
import { defineFunction } from '../go-template/template-function.ts';
import { TemplateSet } from '../go-template/template-set.ts';
import { fromJson, Int64 } from '../go-template/values.ts';
import { type Call, flagValue, hasFlag, say } from './command.ts';
import { EngineError } from './engine.ts';
import { printTable } from './tables.ts';

type Row = Readonly<Record<string, unknown>>;

const functions = {
  json: defineFunction(['any'], (value) =>
    JSON.stringify(value, (_, part: unknown) =>
      part instanceof Map ? Object.fromEntries(part) : part instanceof Int64 ? Number(part.value) : part,
    ),
  ),
  join: defineFunction(['list', 'string'], (list, separator) => list.map(textOf).join(separator)),
};

/** `heads`: the heading of each field of a row. Also obeys `--quiet`. */
export function printRows(call: Call, heads: Readonly<Record<string, string>>, rows: readonly Row[]): Task<number> {
  const format = flagValue(call, 'format') ?? (hasFlag(call, 'quiet') ? '{{.ID}}' : 'table');
  if (!format.startsWith('table')) return printValues(call, format, rows);
  const template = format.slice('table'.length).trim();
  const cellsOf = (row: Row): readonly string[] =>
    template === '' ? Object.keys(heads).map((field) => String(row[field])) : fill(template, row).split('\t');
  return printTable(call, [heads, ...rows].map(cellsOf));
}

export function printValues(call: Call, format: string, rows: readonly Row[]): Task<number> {
  return say(call, ...rows.map((row) => fill(format === 'json' ? '{{json .}}' : format, row)));
}

function fill(format: string, row: Row): string {
  const templates = new TemplateSet({ functions, missingKey: 'error' });
  try {
    const template = templates.add({ name: '', text: format.replaceAll('\\t', '\t').replaceAll('\\n', '\n') });
    return templates.execute(template, fromJson(JSON.parse(JSON.stringify(row)), 'int64'));
  } catch (error) {
    if (!(error instanceof ParseError || error instanceof ExecError)) throw error;
    throw new EngineError(
      `template parsing error: ${error.message}\nkubelab has the fields ${Object.keys(row).join(', ')}, and adds the functions json and join`,
    );
  }
}
