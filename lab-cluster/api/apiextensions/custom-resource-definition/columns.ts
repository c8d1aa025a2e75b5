// The columns of `kubectl get crd`. Models
// apiextensions-apiserver/pkg/registry/customresourcedefinition/tableconvertor.
import { hasCondition } from '../../custom/conditions.ts';
import type { Column } from '../../kind.ts';
import { booleanColumn, column, createdAtColumn, nameColumn, wideColumn } from '../../shared/columns.ts';
import type { CustomResourceDefinition } from './types.ts';

type DefinitionColumn = Column<CustomResourceDefinition>;

export const definitionColumns: readonly DefinitionColumn[] = [
  nameColumn,
  newer(
    column('Scope', 'Whether its objects belong to a namespace or to the cluster.', ({ spec }) => spec.scope ?? ''),
  ),
  newer(column('Versions', 'The versions that the API server serves.', printedVersions)),
  createdAtColumn,
  newer(wideColumn('Group', 'The API group.', ({ spec }) => spec.group ?? '')),
  newer(wideColumn('Kind', 'The kind of its objects.', ({ spec }) => spec.names?.kind ?? '')),
  newer(wideColumn('ShortNames', 'Other names for kubectl.', ({ spec }) => spec.names?.shortNames?.join(',') ?? '')),
  {
    ...newer(
      booleanColumn('Established', 'Whether its objects can be created.', (one) => hasCondition(one, 'Established')),
    ),
    priority: 1,
  },
];

function newer(plain: DefinitionColumn): DefinitionColumn {
  return { ...plain, isIn: (release) => release.has('DefinitionColumns') };
}

function printedVersions({ spec: { versions = [] } }: CustomResourceDefinition): string {
  const names = versions
    .filter(({ served }) => served)
    .map(({ name, storage }) => (storage ? `${name}(storage)` : name));
  return names.sort().join(',');
}
