// What each painter of an open box gets, and what it returns.
import type { Box, Measure } from '../layout-types.ts';
import type { PathPlace } from '../request/request-types.ts';
import type { BoxAddress, ManifestPlace } from './box-types.ts';

export interface Room {
  /** In CSS pixels. The picture of a box needs 500 × 190, which is what a window of 500 × 400 leaves it. */
  readonly width: number;
  readonly height: number;
  readonly measure: Measure;
  /** The id of a part. It is outlined, and unfolded if it was folded. */
  readonly selected?: string | undefined;
  /** A saved picture has nothing to click. */
  readonly isSaved?: boolean | undefined;
}

export interface Painted {
  /** Larger than the room only if the picture must scroll. */
  readonly width: number;
  readonly height: number;
  /**
   * Escaped SVG, for the inside of `svg.kl-picture`. Each part is a `g` with `data-part`, and parts are never nested.
   */
  readonly markup: string;
  /** In the order of the keys. */
  readonly parts: readonly BoxPart[];
  /** The picture as text, with all that is folded or shortened. */
  readonly lines: readonly string[];
  readonly texts: readonly PlacedText[];
}

export interface BoxPart {
  readonly id: string;
  /** The tooltip, and what a screen reader says. */
  readonly label: string;
  readonly box: Box;
  readonly place?: ManifestPlace | undefined;
  /** A click opens this box. */
  readonly opens?: BoxAddress | undefined;
  /** What a click does instead of selecting the part. */
  readonly action?: PartAction | undefined;
}

export type PartAction =
  /** A fold such as "+2" selects the next part that it hides. */
  | { readonly kind: 'select'; readonly id: string }
  | { readonly kind: 'toggle-lanes' }
  /** Opens the path of the failed request to the object that is nearest to this time. */
  | { readonly kind: 'failed-request'; readonly object: string; readonly nearUs: number }
  /** Opens another place of a request's path. */
  | { readonly kind: 'follow'; readonly place: PathPlace };

export interface PlacedText {
  readonly text: string;
  readonly box: Box;
  /** The body that it must stay in. */
  readonly within?: Box | undefined;
}

/** Time is linear between the two ends. */
export interface TimeScale {
  readonly fromUs: number;
  readonly toUs: number;
  readonly left: number;
  readonly right: number;
}
