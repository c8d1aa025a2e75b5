// Table columns of NodeMetrics and PodMetrics. They have no age, because they are never stored. Models metrics-server's
// pkg/api/table.go.
import type { Column } from '../kind.ts';
import { column } from '../shared/columns.ts';
import type { KubeObject } from '../shared/object/object.ts';

type Measured = KubeObject & { readonly window: string };

export const windowColumn: Column<Measured> = {
  ...column<Measured>('Window', 'The length of the measured interval.', ({ window }) => window),
  format: 'duration',
};

export function usageColumn<T extends KubeObject>(
  name: string,
  description: string,
  cell: (object: T) => string | undefined,
): Column<T> {
  return { ...column<T>(name, description, (object) => cell(object) ?? '0'), format: 'quantity' };
}
