// Prints the tables that the API server computes for `kubectl get`.
// Models cli-runtime/pkg/printers/tableprinter.go.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { ageOf } from '../../../api/shared/time/age.ts';
import { qualified, type Resource } from '../resources.ts';
import { plainText, sortedEntries } from '../../../api/shared/go/go-values.ts';
import { escapeTerminal } from './tab-writer.ts';

export const TABLE_ACCEPT = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';

const PLAIN_COLUMNS = [
  { name: 'Name', format: 'name', priority: 0 },
  { name: 'Age', format: '', priority: 0 },
];

export interface Table {
  readonly metadata: { readonly resourceVersion?: string };
  readonly columnDefinitions:
    | readonly { readonly name: string; readonly format: string; readonly priority: number }[]
    | null;
  readonly rows: readonly { readonly cells: readonly unknown[]; readonly object: KubeObject }[];
}

export interface TableOptions {
  readonly output: string;
  readonly 'all-namespaces': boolean;
  readonly 'show-kind': boolean;
  readonly 'show-labels': boolean;
  readonly 'label-columns': readonly string[];
}

/** An aggregated server may send its objects instead of a table. kubectl then prints their names and ages. */
export function asTable(body: object, dateMs: number): Table {
  const {
    kind,
    rows,
    items = [body],
  } = body as { kind?: string; rows?: Partial<Table['rows'][number]>[] | null; items?: object[] };
  const withMetadata = (object: object | null | undefined): KubeObject => ({ metadata: {}, ...object }) as KubeObject;
  if (kind === 'Table')
    return {
      ...(body as Table),
      rows: (rows ?? []).map(({ cells, object }) => ({ cells: cells ?? [], object: withMetadata(object) })),
    };
  const rowOf = (object: KubeObject): Table['rows'][number] => {
    const { name, creationTimestamp } = object.metadata;
    return { cells: [name, ageOf(creationTimestamp, dateMs * 1000)], object };
  };
  return { metadata: {}, columnDefinitions: PLAIN_COLUMNS, rows: items.map(withMetadata).map(rowOf) };
}

/** The cells of the header, and then those of each row. */
export function tableCells(
  { columnDefinitions, rows }: Table,
  resource: Resource,
  options: TableOptions,
): readonly (readonly string[])[] {
  const columns = (columnDefinitions ?? [])
    .map((column, at) => ({ ...column, at }))
    .filter(({ priority }) => priority === 0 || options.output === 'wide');
  const hasNamespace = options['all-namespaces'];
  const prefix = options['show-kind'] ? `${qualified(resource.kind.toLowerCase(), resource)}/` : '';
  const header = [
    ...(hasNamespace ? ['Namespace'] : []),
    ...columns.map(({ name }) => name),
    ...options['label-columns'].map((label) => label.slice(label.lastIndexOf('/') + 1)),
    ...(options['show-labels'] ? ['Labels'] : []),
  ];
  const lines = rows.map(({ cells, object: { metadata } }) => {
    const labels = new Map(sortedEntries(metadata.labels));
    return [
      ...(hasNamespace ? [metadata.namespace ?? ''] : []),
      ...columns.map(({ at, format }) => (format === 'name' ? prefix : '') + cellText(cells[at])),
      ...options['label-columns'].map((label) => labels.get(label) ?? ''),
      ...(options['show-labels'] ? [[...labels].map((pair) => pair.join('=')).join(',') || '<none>'] : []),
    ];
  });
  return [header.map((name) => name.toUpperCase()), ...lines];
}

function cellText(cell: unknown): string {
  return escapeTerminal(plainText(cell ?? '').replace(/[\f\n\r].*/s, '...'));
}
