// Compares Table answers with those of a real API server: column definitions with their descriptions, and rows.
// Another test, api/tables.test.ts, compares the cells of every kind.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { descriptions } from '../../../api/generated/descriptions.ts';
import { kinds } from '../../../api/registry.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { BASE_RELEASE } from '../../../api/shared/releases/release.ts';
import { fieldOfColumn } from '../../../api/shared/schema/column-fields.ts';
import { Calendar } from '../../../base/sim/calendar.ts';
import { representList } from './tables.ts';
import { oracleFolder } from '../../../testing/oracle/recordings.ts';

const calendar = new Calendar();
const tables = join(oracleFolder(), 'tables');

interface Table {
  readonly kind: string;
  readonly apiVersion: string;
  readonly metadata: { readonly resourceVersion: string };
  readonly columnDefinitions: readonly { readonly name: string; readonly description: string }[];
  readonly rows: readonly { readonly cells: readonly unknown[]; readonly object: KubeObject }[];
}

describe('tables, compared with a real API server', () => {
  const read = (name: string) => JSON.parse(readFileSync(join(tables, `${name}.json`), 'utf8')) as Table;
  // There are two recordings of events, and this one is of the core group. Metrics have the same plurals as nodes and
  // pods.
  const recorded = kinds
    .filter(({ group, plural }) => group !== 'metrics.k8s.io' && (plural !== 'events' || group === ''))
    .filter((kind) => existsSync(join(tables, `${kind.plural}.json`)));

  it('are recorded for many kinds', () => expect(recorded.length).toBeGreaterThan(12));

  it.each(recorded.map((kind) => [kind.resource, kind] as const))(
    '%s have the same column definitions',
    (resource, kind) => {
      const form = { as: 'table', version: 'v1', includeObject: '' } as const;
      const empty = {
        apiVersion: kind.apiVersion,
        kind: `${kind.kind}List`,
        metadata: { resourceVersion: '1' },
        items: [],
      };
      const ours = representList(kind, empty, form, { nowUs: 0, calendar }, BASE_RELEASE) as unknown as Table;
      const theirs = read(kind.plural);
      const hasFieldDescription = ({ name }: { name: string }) => fieldOfColumn(resource, name) !== undefined;
      // The package does not preserve whitespace.
      const plain = ({ name, description }: { name: string; description: string }) => [
        name,
        description.replace(/\s+/g, ' '),
      ];
      expect(ours.columnDefinitions.filter(hasFieldDescription).length).toBeGreaterThan(0);
      expect(ours.columnDefinitions.filter(hasFieldDescription).map(plain)).toEqual(
        theirs.columnDefinitions.filter(hasFieldDescription).map(plain),
      );
      expect(ours.columnDefinitions.map(({ name }) => name)).toEqual(theirs.columnDefinitions.map(({ name }) => name));
    },
  );

  it('contain whole objects if the client asks for them', () => {
    const theirs = read('pods-includeobject');
    const kind = recorded.find(({ plural }) => plural === 'pods');
    const items = theirs.rows.map(({ object }) => object);
    const list = { apiVersion: 'v1', kind: 'PodList', metadata: theirs.metadata, items };
    const form = { as: 'table', version: 'v1', includeObject: 'Object' } as const;
    const nowUs = Math.max(...items.map(({ metadata }) => calendar.instantOf(metadata.creationTimestamp)));
    const ours =
      kind === undefined
        ? undefined
        : (representList(kind, list, form, { nowUs, calendar }, BASE_RELEASE) as unknown as Table);
    const aged = theirs.columnDefinitions.flatMap(({ name }, place) =>
      ['Age', 'Restarts'].includes(name) ? [place] : [],
    );
    const cells = (table: Table | undefined) =>
      table?.rows.map((row) => row.cells.filter((_, place) => !aged.includes(place)));
    expect({ kind: ours?.kind, apiVersion: ours?.apiVersion, metadata: ours?.metadata }).toEqual({
      kind: theirs.kind,
      apiVersion: theirs.apiVersion,
      metadata: theirs.metadata,
    });
    expect(cells(ours)).toEqual(cells(theirs));
    expect(ours?.rows.map(({ object }) => object)).toEqual(items);
  });
});

describe('columns', () => {
  it('that use the description of a field name a field that has one', () => {
    const named = kinds.flatMap((kind) => kind.columns.flatMap(({ name }) => fieldOfColumn(kind.resource, name) ?? []));
    expect(named.length).toBeGreaterThan(40);
    expect(named.filter((field) => (descriptions()[field] ?? '') === '')).toEqual([]);
  });
});
