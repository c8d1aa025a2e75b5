// Times that no manifest states, and that differ between real clusters. A rehearsal tries several sets of them.
import type { Sim } from './sim.ts';

export interface Timing {
  /** How long a program without an image file takes to open its ports, and to exit after SIGTERM. */
  readonly startMs: number;
  readonly stopMs: number;
  /** How much later the rules of kube-proxy take effect. */
  readonly rulesLagMs: number;
  /**
   * How much later than that a load balancer knows which nodes have pods of a Service whose externalTrafficPolicy is
   * Local.
   */
  readonly balancerLagMs: number;
}

const SLOT = 'timing';
const FAULT_SLOT = 'lag of a fault';
const FIELDS = ['startMs', 'stopMs', 'rulesLagMs', 'balancerLagMs'] as const;
const MAX_MS = 600_000;

export function isTiming(value: unknown): value is Timing {
  const times = FIELDS.map((field): unknown => (value as Timing | null)?.[field]);
  return times.every((ms) => typeof ms === 'number' && Number.isInteger(ms) && ms >= 0 && ms <= MAX_MS);
}

export function setTiming({ surroundings }: Pick<Sim, 'surroundings'>, timing: Timing | undefined): void {
  surroundings.set(SLOT, timing);
}

/** The returned function ends it. */
export function beginRulesLag({ surroundings }: Pick<Sim, 'surroundings'>, rulesLagMs: number): () => void {
  surroundings.set(FAULT_SLOT, { rulesLagMs });
  return () => void surroundings.delete(FAULT_SLOT);
}

export function lagUs({ surroundings }: Pick<Sim, 'surroundings'>, lag: 'rulesLagMs' | 'balancerLagMs'): number {
  const msIn = (slot: string): number => (surroundings.get(slot) as Partial<Timing> | undefined)?.[lag] ?? 0;
  return (msIn(SLOT) + msIn(FAULT_SLOT)) * 1000;
}

/** Acts at once in a cluster without this lag. */
export function afterLag(sim: Sim, lag: 'rulesLagMs' | 'balancerLagMs', act: () => void): void {
  const us = lagUs(sim, lag);
  if (us === 0) act();
  else sim.clock.after(us, true, act);
}
