// Amounts and durations, as the picture of a pod writes them.

export type Resource = 'memory' | 'cpu';

export const RESOURCE_NAMES = { memory: 'Memory', cpu: 'CPU' } as const;

/** Of bytes or millicores. */
export function amountText(resource: Resource, value: number): string {
  if (resource === 'cpu') return value >= 1000 && value % 100 === 0 ? `${value / 1000} CPU` : `${Math.round(value)}m`;
  if (value >= 2 ** 30 && value % 2 ** 28 === 0) return `${value / 2 ** 30}Gi`;
  if (value % 2 ** 20 !== 0 && value % 1e6 === 0) return value % 1e9 === 0 ? `${value / 1e9}G` : `${value / 1e6}M`;
  if (value >= 2 ** 20 || value === 0) return `${Math.floor(value / 2 ** 20)}Mi`;
  return value >= 1024 ? `${Math.floor(value / 1024)}Ki` : `${value} B`;
}

/** `12 ms`, `0.9 s`, `40 s`, `5 min`. */
export function periodText(us: number): string {
  if (us < 100_000) return `${Math.round(us / 1000)} ms`;
  if (us < 5e6) return `${Math.round(us / 1e5) / 10} s`;
  return us < 180e6 ? `${Math.round(us / 1e6)} s` : `${Math.round(us / 60e6)} min`;
}
