// ComponentStatus: whether a component of the control plane answers. Deprecated. The server asks the components at each
// request.
import { type Kind, defineKind } from '../../kind.ts';
import { column, nameColumn } from '../../shared/columns.ts';
import type { KubeObject } from '../../shared/object/object.ts';

export interface ComponentStatus extends KubeObject {
  readonly apiVersion: 'v1';
  readonly kind: 'ComponentStatus';
  readonly conditions?: readonly {
    readonly type: string;
    readonly status: 'True' | 'False' | 'Unknown';
    readonly message?: string;
    readonly error?: string;
  }[];
}

export const componentStatuses: Kind<ComponentStatus> = defineKind<ComponentStatus>({
  group: '',
  version: 'v1',
  kind: 'ComponentStatus',
  plural: 'componentstatuses',
  singular: 'componentstatus',
  shortNames: ['cs'],
  categories: [],
  namespaced: false,
  simplified: 'etcd is healthy while the API server is connected to it.',
  subresources: [],
  verbs: ['get', 'list'],
  computed: true,
  deprecated: 'deprecated in v1.19+',
  columns: [
    nameColumn,
    column('Status', 'Healthy, Unhealthy or Unknown.', printedHealth),
    column('Message', 'The answer of the component.', (status) => healthOf(status)?.message ?? ''),
    column('Error', 'Why the component could not be reached.', (status) => healthOf(status)?.error ?? ''),
  ],
});

function printedHealth(status: ComponentStatus): string {
  const health = healthOf(status);
  if (health === undefined) return 'Unknown';
  return health.status === 'True' ? 'Healthy' : 'Unhealthy';
}

function healthOf({ conditions }: ComponentStatus): NonNullable<ComponentStatus['conditions']>[number] | undefined {
  return conditions?.find(({ type }) => type === 'Healthy');
}
