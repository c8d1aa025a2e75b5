// The health checks of a node: load balancers ask them which nodes have pods of a Service whose externalTrafficPolicy
// is Local.
// Simplified: load balancers see the answers at once or after a fixed lag, not at their next check.
import type { Machine } from './machine.ts';

/** Slot in a machine's kernel state. */
const HEALTH_CHECKS_SLOT = 'service-health-checks';

/** healthCheckNodePort → the number of endpoints on this node. */
export type HealthChecks = ReadonlyMap<number, number>;

export function healthChecksOf(machine: Machine): HealthChecks {
  return (machine.kernel.get(HEALTH_CHECKS_SLOT) as HealthChecks | undefined) ?? new Map();
}

export function setHealthChecks(machine: Machine, checks: HealthChecks): void {
  machine.kernel.set(HEALTH_CHECKS_SLOT, checks);
}
