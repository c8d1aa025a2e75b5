// The geometry of the Application picture, in pixels at 100 %. Plain data, so the next layout can start from it.
import type { CardKey } from './diagram-types.ts';

export type Level = 'names' | 'pods' | 'labels';

export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** The width of a text. The view measures its font, and a saved picture uses a table. */
export type Measure = (text: string, size: number, face: 'regular' | 'strong' | 'mono') => number;

/** What the user has chosen. */
export interface LayoutWish {
  readonly width: number;
  readonly height: number;
  /** `fit` picks the most detailed level that fits. */
  readonly level: Level | 'fit';
  /** Namespaces without cards in the picture. One that a line reaches keeps a small frame, at which the line ends. */
  readonly folded: readonly string[];
  /** Only this workload, its callers and its targets. */
  readonly focus?: CardKey | undefined;
  readonly measure: Measure;
}

export interface Layout {
  readonly level: Level;
  /** 1 to 1.5, or down to 0.75 in a low panel. A picture that is still too large pans at 1. */
  readonly scale: number;
  readonly width: number;
  readonly height: number;
  readonly cards: readonly PlacedCard[];
  readonly frames: readonly Frame[];
  readonly lines: readonly RoutedLine[];
  /** Around all cards, frames and lines. The rest of the picture is free, for notes and new cards. */
  readonly content?: Box | undefined;
  /** What the next layout needs of this one. */
  readonly memory?: unknown;
}

export interface PlacedCard extends Box {
  readonly key: CardKey;
  /**
   * A Service is a `pill`, or a `small-pill` with its name beside it. `row` is 28 high. `card` is the form of the
   * level.
   */
  readonly form: 'small-pill' | 'pill' | 'row' | 'card';
  /** Of data or a Service whose lines are quiet: how many cards need or call it. */
  readonly users?: number | undefined;
}

export interface Frame extends Box {
  readonly namespace: string;
  readonly isFolded: boolean;
}

/**
 * A `selects` line ends at the border of its workload. At the level Labels, the painter adds the branches to the pods.
 */
export interface RoutedLine {
  readonly key: string;
  /** Corners of an orthogonal path, from border to border. Lines of one caller share their trunk. */
  readonly points: readonly Point[];
  /** Where it passes under the line of another caller, and leaves a gap. */
  readonly gaps: readonly Point[];
  /** Where the cross sits if the line breaks. There is always room for it. */
  readonly breakAt: Point;
  /**
   * Many cards need or call its target. It is drawn only while it is broken or fails, or one of its ends is selected.
   */
  readonly isQuiet?: boolean | undefined;
}
