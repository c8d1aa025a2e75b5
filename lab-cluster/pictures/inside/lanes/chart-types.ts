// The chart of a workload's pods over time, which takes the place of one lane. Plain data; all times are virtual
// microseconds.
import type { Hue } from '../../paint/inks.ts';
import type { ManifestPlace } from '../box-types.ts';

/**
 * From the bottom of the stack to its top. `old` and `new` pods are available. An `early` one is too, but still refuses
 * requests. A `warming` one is ready, and waits for minReadySeconds. Terminating and finished pods do not count.
 */
export const STRIPES = ['old', 'new', 'early', 'warming', 'old-unready', 'starting', 'waiting', 'failing'] as const;
export type Stripe = (typeof STRIPES)[number];

export interface PodChart {
  readonly colour: Hue;
  /** Oldest first. Each lasts until the next one, and the last until the present. */
  readonly steps: readonly ChartStep[];
  /** From the top to the bottom. Only a rollout has maxSurge and maxUnavailable. */
  readonly limits: readonly ChartLimit[];
  /** The number of pods at the top of the scale. Two charts with the same number can be compared. */
  readonly top: number;
  readonly readyWord: 'ready' | 'available' | 'running';
  readonly restarts?: readonly ChartRestart[] | undefined;
}

/** A container restarted while its pod stayed ready, so no count changed. It breaks the stripe of that pod. */
export interface ChartRestart {
  readonly atUs: number;
  /** The number of pods below it in the stack. */
  readonly level: number;
}

export interface ChartStep {
  readonly atUs: number;
  readonly counts: Readonly<Record<Stripe, number>>;
}

export interface ChartLimit {
  readonly field: 'maxSurge' | 'replicas' | 'maxUnavailable';
  /** As in the manifest, at the moment: `25%`. */
  readonly written: string;
  readonly place: ManifestPlace;
  /** The number of pods that it means at the moment. */
  readonly pods: number;
  /** The same over time. It is undefined while the strategy has no such limit. */
  readonly levels: readonly { readonly atUs: number; readonly pods: number | undefined }[];
}

export function podsIn({ counts }: ChartStep, stripes: readonly Stripe[] = STRIPES): number {
  return stripes.reduce((sum, stripe) => sum + counts[stripe], 0);
}
