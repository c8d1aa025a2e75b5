// FlowSchema: assigns requests to a priority level.
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn, NONE } from '../../shared/columns.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import { beginGeneration, countGeneration, keepSpec, keepStatus } from '../../shared/object/generation-and-status.ts';
import { writable } from '../../shared/object/writable.ts';
import type { FlowSchema } from './types.ts';
import { validateFlowSchema } from './validate.ts';

const DEFAULT_PRECEDENCE = 1000;

export const flowSchemas: Kind<FlowSchema> = defineKind<FlowSchema>({
  group: 'flowcontrol.apiserver.k8s.io',
  version: 'v1',
  kind: 'FlowSchema',
  plural: 'flowschemas',
  singular: 'flowschema',
  shortNames: [],
  categories: [],
  namespaced: false,
  simplified: 'Stored and checked as in Kubernetes; requests are not queued.',
  unconditionalUpdate: false,
  subresources: ['status'],
  setDefaults: (schema) => {
    const spec = writable((schema.spec ??= {}));
    spec.priorityLevelConfiguration ??= { name: '' };
    spec.matchingPrecedence ||= DEFAULT_PRECEDENCE;
    schema.status ??= {};
  },
  prepareForCreate: (schema) => {
    beginGeneration(schema);
    writable(schema).status = {};
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: keepSpec,
  validate: validateFlowSchema,
  validateUpdate: validateFlowSchema,
  validateStatusUpdate: () => [],
  // In the order in which upstream tries the schemas.
  rowOrder: (left, right) =>
    (left.spec.matchingPrecedence ?? 0) - (right.spec.matchingPrecedence ?? 0) ||
    (left.metadata.name < right.metadata.name ? -1 : 1),
  columns: [
    nameColumn,
    column(
      'PriorityLevel',
      'The priority level of its requests.',
      ({ spec }) => spec.priorityLevelConfiguration?.name ?? '',
    ),
    column(
      'MatchingPrecedence',
      'If several schemas match, the one with the lowest number wins.',
      ({ spec }) => spec.matchingPrecedence ?? 0,
    ),
    column(
      'DistinguisherMethod',
      'How requests of this schema are divided into flows.',
      ({ spec }) => spec.distinguisherMethod?.type ?? NONE,
    ),
    ageColumn,
    column(
      'MissingPL',
      'Whether the priority level does not exist.',
      ({ status }) => status.conditions?.find(({ type }) => type === 'Dangling')?.status ?? '?',
    ),
  ],
});
