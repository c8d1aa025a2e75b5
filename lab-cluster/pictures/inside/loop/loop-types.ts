// The inside of a controller or of the scheduler at one moment: five stations and a waiting place, following one
// object. Plain data.
import type { Look } from '../../diagram-types.ts';
import type { BoxBase } from '../box-types.ts';
import type { Lanes, Said, Words } from '../lane-types.ts';

/**
 * `starting`: it waits for its Lease or its first lists. `off`: its machine is. `unrecorded`: the records of that
 * moment are gone.
 */
export type LoopStanding = 'working' | 'starting' | 'standby' | 'paused' | 'stopped' | 'off' | 'unrecorded';

export type LoopPlace = 'watch' | 'cache' | 'queue' | 'compare' | 'write' | 'waiting';

/** What the card is about. */
export type LoopTopic =
  'down' | 'unused' | 'queued' | 'busy' | 'back-off' | 'unschedulable' | 'conflict' | 'merged' | 'rest';

/** A line of a station. Without a value, it can wrap. */
export interface StationRow extends Said {
  readonly value?: Said | undefined;
  readonly isStrong?: boolean | undefined;
}

export interface Station {
  readonly job: Words;
  /** The most important first. */
  readonly rows: readonly StationRow[];
}

/** The numbers of pods that a pass compared. */
export interface Tally {
  readonly want: number;
  readonly have: number;
  readonly look?: Look | undefined;
}

export interface Stations {
  readonly watch: Station;
  readonly cache: Station;
  readonly compare: Station & { readonly tally?: Tally | undefined };
  readonly write: Station;
  /** On the arrows to and from the API server. */
  readonly request: Words | undefined;
  readonly reply: Said | undefined;
}

export interface LoopBox extends BoxBase, Stations {
  readonly kind: 'controller' | 'scheduler';
  readonly name: Words;
  readonly standing: LoopStanding;
  readonly isApiDown: boolean;
  readonly topic: LoopTopic;
  /** `plural/namespace/name` */
  readonly follows: string | undefined;
  /** Which pass the stations show: `last pass, 12 s ago`. */
  readonly caption: Words | undefined;
  readonly lit: { readonly place: LoopPlace; readonly tone: 'decide' | 'warn' } | undefined;
  readonly queue: {
    readonly job: Words;
    readonly length: number;
    readonly first: string | undefined;
    /** The watch events that the shown pass answered. */
    readonly changes: number;
  };
  readonly waiting: {
    readonly title: string;
    readonly job: Words;
    /** The followed object if it waits, or else another one. */
    readonly first: { readonly name: string; readonly until: Words; readonly isFailure: boolean } | undefined;
    readonly count: number;
    /** Another waiting object to follow. */
    readonly next: string | undefined;
  };
  readonly lanes: Lanes;
}
