// What the card says: one sentence, its evidence, and what the user can do. Plain data.
import type { AnswerLink } from '../../lab-cluster/base/text/answer-links.ts';
import type { hexagonSvg } from '../../lab-cluster/pictures/legend/shapes.ts';
import type { ObjectState } from '../../lab-cluster/pictures/legend/states.ts';
import type { Icon } from '../../lab-cluster/pictures/paint/icons.ts';
import type { CardEvidence, Linked, Offer } from '../store/caption.ts';
import type { IconName } from '../theme/icons.ts';

export interface Story {
  readonly tone: 'plain' | 'ok' | 'waiting' | 'bad' | 'action' | 'packet';
  readonly sign: Sign;
  /** A small line above the sentence, with the same marks. */
  readonly heading?: string | undefined;
  /** Names are between two asterisks. */
  readonly sentence: string;
  /** What is assumed or inferred. It stays with the sentence at every size. */
  readonly caveat?: string | undefined;
  /** The card shows its two most important rows, and Explain has the rest. */
  readonly evidence?: CardEvidence | undefined;
  /** Where the evidence is written: `shop.yaml, line 61`. */
  readonly source?: string | Linked | undefined;
  readonly note?: string | undefined;
  /** From 0 to 1, while something runs. */
  readonly progress?: number | undefined;
  /** Its place among the problems. The index counts from 0. */
  readonly problem?: { readonly index: number; readonly of: number; readonly text: string } | undefined;
  /** It tells of a selection, which the user can clear. */
  readonly isSelection?: boolean;
  /** The first one is the card's button, and the others are under ⋯. */
  readonly offers: readonly Offer[];
  /** The object whose commands the ⋯ menu offers. */
  readonly menuOf?: string | undefined;
  /** Explain ends with a link to this page of the manual. */
  readonly reading?: AnswerLink | undefined;
}

export type Sign =
  | { readonly icon: IconName }
  | { readonly hexagon: Icon; readonly ink: Parameters<typeof hexagonSvg>[1] }
  | { readonly state: ObjectState }
  /** `from` is less than `step` if the routine first steps are shown as one. */
  | { readonly step: number; readonly from: number; readonly of: number };
