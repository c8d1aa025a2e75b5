// PodMetrics: the CPU and memory that the containers of a pod use, as a metrics server reports them.
import { defineKind, type Kind, type KindDefinition } from '../../kind.ts';
import { nameColumn } from '../../shared/columns.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { addQuantities } from '../../shared/quantities/quantity.ts';
import type { ResourceList } from '../../shared/quantities/resource-list.ts';
import { usageColumn, windowColumn } from '../usage-columns.ts';
import { STABLE_VERSION } from '../stable-version.ts';

export interface PodMetrics extends KubeObject {
  readonly kind: 'PodMetrics';
  readonly timestamp: string;
  readonly window: string;
  readonly containers: readonly { readonly name: string; readonly usage: ResourceList }[];
}

function sumOf(containers: PodMetrics['containers'], name: string): string | undefined {
  const amounts = containers.flatMap(({ usage }) => usage[name] ?? []);
  return amounts.length === 0 ? undefined : amounts.reduce(addQuantities);
}

const definition: KindDefinition<PodMetrics> = {
  group: 'metrics.k8s.io',
  version: 'v1beta1',
  kind: 'PodMetrics',
  plural: 'pods',
  singular: '',
  shortNames: [],
  categories: [],
  namespaced: true,
  subresources: [],
  verbs: ['get', 'list'],
  computed: true,
  simplified:
    'The metrics server only collects the figures, and the API server makes the answer; processes share 4 CPUs, also on a larger node.',
  columns: [
    nameColumn,
    usageColumn('cpu', 'Processor time its containers use.', ({ containers }) => sumOf(containers, 'cpu')),
    usageColumn('memory', 'Memory its containers use.', ({ containers }) => sumOf(containers, 'memory')),
    windowColumn,
  ],
};

export const podMetrics: Kind<PodMetrics> = defineKind(definition);
export const podMetricsV1: Kind<PodMetrics> = defineKind({ ...definition, ...STABLE_VERSION });
