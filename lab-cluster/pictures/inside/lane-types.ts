// The history of an open box, as lanes on one time scale. Plain data; all times are virtual microseconds.
import type { StateTone } from '../legend/states.ts';
import type { Role } from '../paint/inks.ts';
import type { ManifestPlace } from './box-types.ts';
import type { PodChart } from './lanes/chart-types.ts';

/**
 * Wordings of one text, the longest first. The painter takes the first that fits, and screen readers get the longest.
 */
export type Words = string | readonly string[];

/** The colour of a role, or of a state. */
export type Tone = Role | StateTone;

export interface Said {
  readonly words: Words;
  readonly tone?: Tone | undefined;
}

export interface Lanes {
  /** The ends of the scale, fitted to the latest incident. The painter cuts off what lies outside. */
  readonly fromUs: number;
  readonly toUs: number;
  /** The moment that the picture shows. */
  readonly atUs: number;
  /** The present. Anything later is due, and drawn hollow. */
  readonly nowUs: number;
  /** The handle counts from here, where the seconds since one event matter. */
  readonly originUs?: number | undefined;
  readonly lanes: readonly Lane[];
  readonly moments: readonly LaneMoment[];
  readonly links?: readonly LaneLink[] | undefined;
  /** A period that is tinted across all lanes. */
  readonly band?: { readonly fromUs: number; readonly toUs: number; readonly tone: Tone } | undefined;
}

export interface Lane {
  readonly id: string;
  readonly name: Words;
  readonly place?: ManifestPlace | undefined;
  /** It belongs to the lane above, as a probe to its container. */
  readonly isIndented?: boolean | undefined;
  /** At the right end: `every 5 s`, `4 kills`. */
  readonly summary?: Said | undefined;
  /** Without room, `spare` lanes go first, and those that the card's sentence needs go last. */
  readonly need?: 'needed' | 'spare' | undefined;
  /** Set on a probe that passes. Without room, those with the same value fold into one lane. */
  readonly passingProbeOf?: string | undefined;
  readonly bars?: readonly LaneBar[] | undefined;
  readonly marks?: readonly LaneMark[] | undefined;
  /** Each is drawn only where it covers no mark. */
  readonly notes?: readonly (Said & { readonly fromUs: number })[] | undefined;
  readonly curve?: LaneCurve | undefined;
  readonly gauge?: LaneGauge | undefined;
  readonly chart?: PodChart | undefined;
  /** A mark may stand for several, so only the summary counts them. */
  readonly isSampled?: boolean | undefined;
  /** The summary and each cross open the path of a failed request to this object. */
  readonly failuresAt?: string | undefined;
}

export interface LaneGauge {
  /** Each lasts until the next one. `share` is 1 at the target, and undefined without a metric. */
  readonly readings: readonly { readonly atUs: number; readonly share: number | undefined; readonly text: string }[];
}

export interface LaneBar {
  readonly fromUs: number;
  /** Absent while it lasts. */
  readonly toUs?: number | undefined;
  readonly tone: Tone;
  readonly words?: Words | undefined;
  /** `deadline` is a thin arrow, as for a grace period. */
  readonly form?: 'solid' | 'deadline' | undefined;
}

export interface LaneMark {
  readonly atUs: number;
  /** `miss` is a failure without effect, `request` a served request, and `event` a neutral dot. */
  readonly kind: 'pass' | 'fail' | 'miss' | 'assumed' | 'kill' | 'request' | 'event';
  /** Of `fail`: its number in a row. */
  readonly count?: number | undefined;
  /** Of `fail`: it reached the threshold. */
  readonly isDecisive?: boolean | undefined;
  readonly label?: string | undefined;
}

export interface LaneCurve {
  /** Each run is one filled shape. */
  readonly runs: readonly (readonly { readonly atUs: number; readonly value: number }[])[];
  readonly limit?: { readonly value: number; readonly text: string } | undefined;
  /**
   * The value at the top of the lane, where two curves share a scale. Default: the limit, or else the highest point.
   */
  readonly top?: number;
}

/** A named point on the axis. */
export interface LaneMoment {
  readonly atUs: number;
  readonly words: Words;
  readonly tone: Tone;
}

/** An arrow from a cause to its effect, between the lanes with these ids. */
export interface LaneLink {
  readonly atUs: number;
  readonly from: string;
  readonly to: string;
  readonly tone: Tone;
}
