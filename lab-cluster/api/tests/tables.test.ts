// Compares the columns and cells of each kind with the tables of a real API server.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { dateOf } from '../../base/sim/calendar.ts';
import { columnsOf, type Kind } from '../kind.ts';
import { kinds } from '../registry.ts';
import type { KubeObject } from '../shared/object/object.ts';
import { oracleFolder } from '../../testing/oracle/recordings.ts';
import { BASE_RELEASE } from '../shared/releases/release.ts';

const tables = join(oracleFolder(), 'tables');

interface Table {
  readonly columnDefinitions: readonly {
    readonly name: string;
    readonly type: string;
    readonly format: string;
    readonly priority: number;
  }[];
  readonly rows: readonly { readonly cells: readonly unknown[]; readonly object: KubeObject }[];
}

describe('tables, compared with a real API server', () => {
  const read = (file: string) => JSON.parse(readFileSync(join(tables, file), 'utf8')) as unknown;

  // Computed kinds can have the same plural as stored ones, like the metrics of pods.
  const recorded = kinds.filter((kind) => kind.computed !== true && existsSync(join(tables, `${kind.plural}.json`)));

  it('are recorded for many kinds', () => expect(recorded.length).toBeGreaterThan(12));

  it.each(recorded.map((kind) => [kind.plural, kind] as const))('%s have the same columns', (plural, kind) => {
    const table = read(`${plural}.json`) as Table;
    const shape = ({
      name,
      type,
      format = '',
      priority,
    }: {
      name: string;
      type: string;
      format?: string;
      priority: number;
    }) => ({
      name,
      type,
      format,
      priority,
    });
    expect(columnsOf(kind, BASE_RELEASE).map(shape)).toEqual(table.columnDefinitions.map(shape));
    expect(kind.columns.every((column) => column.description.endsWith('.'))).toBe(true);
  });

  it.each(['services', 'nodes'])('%s have the same cells', (plural) => {
    const { items } = read(`get-${plural}.objects.json`) as { items: readonly KubeObject[] };
    const { rows } = read(`${plural}.json`) as Table;
    const kind = kinds.find((one) => one.plural === plural) as Kind;
    expect(items.length).toBe(rows.length);
    for (const [index, item] of items.entries()) {
      const cells = rows[index]?.cells ?? [];
      expect(
        columnsOf(kind, BASE_RELEASE).map((column, place) =>
          column.name === 'Age' ? cells[place] : column.cell(item, 0, BASE_RELEASE),
        ),
      ).toEqual(cells);
    }
  });

  it('pods have the same cells, including ages', () => {
    const { rows } = read('pods-includeobject.json') as Table;
    const kind = kinds.find((one) => one.plural === 'pods') as Kind;
    const youngest =
      rows.map((row) => dateOf(row.object.metadata.creationTimestamp)).sort((left, right) => right - left)[0] ?? 0;
    // The time of the recording is unknown. Within 100 seconds there must be one at which all cells agree.
    const nows = Array.from({ length: 200 }, (_, half) => youngest + half * 500_000);
    const print = (dateUs: number) =>
      rows.map((row) => columnsOf(kind, BASE_RELEASE).map((column) => column.cell(row.object, dateUs, BASE_RELEASE)));
    const recorded = rows.map((row) => row.cells);
    const best = nows.find((dateUs) => JSON.stringify(print(dateUs)) === JSON.stringify(recorded)) ?? youngest;
    expect(print(best)).toEqual(recorded);
  });
});
