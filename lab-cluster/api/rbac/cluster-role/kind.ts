// ClusterRole: permissions for the whole cluster, or for one namespace if a RoleBinding refers to it. It can combine
// other roles.
import { type Kind, defineKind } from '../../kind.ts';
import { createdAtColumn, nameColumn } from '../../shared/columns.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { setRoleDefaults } from '../defaults.ts';
import type { AggregationRule, PolicyRule } from '../rules-and-subjects.ts';
import { validateClusterRole } from '../validate.ts';

export interface ClusterRole extends KubeObject {
  readonly apiVersion: 'rbac.authorization.k8s.io/v1';
  readonly kind: 'ClusterRole';
  readonly rules?: readonly PolicyRule[] | null;
  /** If set, a controller writes the rules: the union of all matching roles. */
  readonly aggregationRule?: AggregationRule;
}

export const clusterRoles: Kind<ClusterRole> = defineKind<ClusterRole>({
  group: 'rbac.authorization.k8s.io',
  version: 'v1',
  kind: 'ClusterRole',
  plural: 'clusterroles',
  singular: 'clusterrole',
  shortNames: [],
  categories: [],
  namespaced: false,
  createOnUpdate: true,
  subresources: [],
  nameRule: 'path-segment',
  setDefaults: setRoleDefaults,
  validate: validateClusterRole,
  columns: [nameColumn, createdAtColumn],
});
