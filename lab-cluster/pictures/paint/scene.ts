// What the painter gets, and the parts that it returns.
import type { Diagram, PicturePart, Traffic } from '../diagram-types.ts';
import type { Box, Layout, Measure } from '../layout-types.ts';

export interface Scene {
  readonly diagram: Diagram;
  readonly layout: Layout;
  readonly measure: Measure;
  readonly traffic?: Traffic | undefined;
  /** The key of a card, a pod or a tag. */
  readonly selected?: string | undefined;
  /** The line of a manifest under the cursor, and then its partners. */
  readonly lit?: readonly LitField[] | undefined;
  /** The key of a problem. Its label gets its room first, and calls that do not lead to it fade. */
  readonly currentProblem?: string | undefined;
  /** Cards turn grey unless their name, kind, label or pod has this text. */
  readonly filter?: string | undefined;
  /** What the user sees of the paper, in the pixels of the layout. Notes may use it besides the layout's own area. */
  readonly room?: Box | undefined;
  /** A saved picture has every note, and nothing to click. */
  readonly isSaved?: boolean | undefined;
}

export interface LitField {
  readonly object: string;
  readonly part: PicturePart;
}

/** Clicks find `data-object`, `data-problem` and `data-fold` in the markup. */
export interface Part {
  readonly key: string;
  readonly role: 'decoration' | 'frame' | 'line' | 'card' | 'cross' | 'note' | 'caption' | 'button';
  /** Escaped SVG, for the inside of a `g` element. */
  readonly markup: string;
  readonly box: Box;
  /** What a screen reader says. Empty for decoration. */
  readonly label: string;
  readonly object?: string | undefined;
  readonly component?: string | undefined;
  readonly problem?: string | undefined;
  readonly namespace?: string | undefined;
  /** What the user can choose inside the part. */
  readonly targets: readonly Target[];
  readonly texts: readonly PaintedText[];
  /** Where a card shows fields of its manifest. */
  readonly fields?: readonly PaintedField[];
  /** What no other part may cover: bodies, and the segments of lines. */
  readonly solids: readonly Box[];
}

export interface Target {
  /** The key of `fold` is a namespace. */
  readonly kind: 'pod' | 'tag' | 'fold';
  readonly key: string;
  readonly label: string;
  readonly box: Box;
}

export interface PaintedField {
  readonly part: PicturePart;
  readonly box: Box;
}

export interface PaintedText {
  readonly text: string;
  readonly box: Box;
}
