// The table columns of RoleBindings and ClusterRoleBindings.
import type { Column } from '../kind.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../shared/columns.ts';
import type { KubeObject } from '../shared/object/object.ts';
import { type BindingParts, subjectNames } from './rules-and-subjects.ts';

export const bindingColumns: readonly Column<KubeObject & BindingParts>[] = [
  nameColumn,
  column('Role', 'The role that it grants.', ({ roleRef }) => `${roleRef.kind}/${roleRef.name}`),
  ageColumn,
  wideColumn('Users', 'The users in this binding.', (binding) => subjectNames(binding, 'User')),
  wideColumn('Groups', 'The groups in this binding.', (binding) => subjectNames(binding, 'Group')),
  wideColumn('ServiceAccounts', 'The service accounts in this binding.', (binding) =>
    subjectNames(binding, 'ServiceAccount'),
  ),
];
