// NodeMetrics: the CPU and memory that a node uses, as a metrics server reports them.
import { defineKind, type Kind, type KindDefinition } from '../../kind.ts';
import { nameColumn } from '../../shared/columns.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import type { ResourceList } from '../../shared/quantities/resource-list.ts';
import { usageColumn, windowColumn } from '../usage-columns.ts';
import { STABLE_VERSION } from '../stable-version.ts';

export interface NodeMetrics extends KubeObject {
  readonly kind: 'NodeMetrics';
  /** The end of the measured interval. */
  readonly timestamp: string;
  /** The length of the interval, as Go prints a duration. */
  readonly window: string;
  readonly usage: ResourceList;
}

const definition: KindDefinition<NodeMetrics> = {
  group: 'metrics.k8s.io',
  version: 'v1beta1',
  kind: 'NodeMetrics',
  plural: 'nodes',
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: false,
  subresources: [],
  verbs: ['get', 'list'],
  computed: true,
  simplified:
    'The metrics server only collects the figures, and the API server makes the answer; the use of a node’s own processes is invented.',
  columns: [
    nameColumn,
    usageColumn('cpu', 'Processor time it uses.', ({ usage }) => usage['cpu']),
    usageColumn('memory', 'Memory it uses.', ({ usage }) => usage['memory']),
    windowColumn,
  ],
};

export const nodeMetrics: Kind<NodeMetrics> = defineKind(definition);
export const nodeMetricsV1: Kind<NodeMetrics> = defineKind({ ...definition, ...STABLE_VERSION });
