// What the picture of a request shows, without positions: rows of blocks in lanes. A wide picture turns its rows into
// columns.
import type { TextLook } from '../../inside/kit/canvas.ts';
import type { BodyForm } from '../../inside/kit/shapes.ts';
import type { Tone, Words } from '../../inside/lane-types.ts';
import type { Shape } from '../../legend/shapes.ts';
import type { Icon } from '../../paint/icons.ts';
import type { Tile } from '../../legend/pod-tile.ts';
import type { Connection } from '../connections.ts';
import type { PathPlace, RequestPath, Station } from '../request-types.ts';

/** One way to show a path. The painter takes the fullest that fits. */
export interface Framing {
  readonly path: RequestPath;
  readonly place: PathPlace;
  readonly isWide: boolean;
  /** `tight` drops secondary lines. `least` also folds the stations that decided nothing. */
  readonly density: 'full' | 'tight' | 'least';
  /** These are chips. */
  readonly earlier: readonly Connection[];
  readonly shown: readonly Connection[];
}

export interface Lane {
  readonly title: string;
  readonly nodes: readonly string[];
  /** False for the lane outside the cluster, and for pods without a node. */
  readonly hasRules: boolean;
}

export interface BlockLine {
  readonly words: Words;
  readonly look?: TextLook;
  /** It wraps to this many lines. */
  readonly maxLines?: number;
}

export interface EdgeChip {
  readonly words: Words;
  readonly tone: Tone;
  readonly isSolid?: boolean;
  readonly isCross?: boolean;
}

/** A station, a pod or a fold. */
export interface Block {
  readonly id: string;
  readonly label: string;
  readonly tone: Tone;
  /** A `shell` has the colour of its tile. `quiet` is a candidate, and `excluded` could get no request. */
  readonly form: BodyForm | 'shell' | 'quiet' | 'excluded';
  /** Of an object's kind. Anything else is a plain box. */
  readonly shape?: Shape | undefined;
  readonly sign?: { readonly tile: Tile } | { readonly icon: Icon; readonly isComponent?: boolean };
  /** Beside the sign. Without them, the sign stands above the lines. */
  readonly heading?: readonly BlockLine[];
  readonly lines: readonly BlockLine[];
  readonly top?: EdgeChip | undefined;
  readonly bottom?: EdgeChip | undefined;
  readonly tally?: number | undefined;
  /** A click opens this pod, or this place of the path. */
  readonly pod?: string;
  readonly leadsTo?: PathPlace;
}

export interface Row {
  readonly call: Connection;
  /**
   * The receivers are the `server`, and the pods that a route could not use are `excluded`.
   * An `end` has a cross without a station, and `elsewhere` names a cross that is out of sight.
   */
  readonly kind: Station | 'sender' | 'branch' | 'excluded' | 'end' | 'elsewhere';
  /** The lane whose first block the connection passes. Absent if it chose none of the pods. */
  readonly lane: number | undefined;
  /** The blocks of each lane. */
  readonly cells: readonly (readonly Block[])[];
  readonly isOpen: boolean;
  readonly isReached: boolean;
  /** Its one block may be larger than its lane. */
  readonly overhangs: boolean;
}
