// The caption, which the card shows: one sentence about what happened, its evidence, and what the user can do from
// there.
import type { IconName } from '../theme/icons.ts';
import type { Evidence, EvidenceCell, Flow, PartKind } from '../../lab-cluster/pictures/flow-types.ts';
import type { AnswerLink } from '../../lab-cluster/base/text/answer-links.ts';
import { type Remedy, stepCommand } from '../../lab-cluster/base/text/remedy.ts';
import type { Operation, Repair } from './operation.ts';

export interface Caption {
  readonly icon: IconName;
  readonly tone: 'ok' | 'waiting' | 'bad' | '';
  /** Names are between two asterisks. */
  readonly text: string;
  /** What the replayed action has changed. It becomes the first row of the evidence. */
  readonly lead?: Flow['headline'];
  /** A component's hexagon replaces the icon. */
  readonly badge?: PartKind | 'power' | 'bolt' | undefined;
  /** So does the number of a step. */
  readonly step?: {
    readonly isFolded?: boolean;
    readonly number: number;
    readonly of: number;
    readonly kind: Flow['kind'];
  };
  /** Its place among the problems. The index counts from 0. */
  readonly problem?: { readonly index: number; readonly of: number };
  /** That place in words, such as `Problem 2 of 3`. Default: from `problem`. */
  readonly placeText?: string;
  /** Without it, the three facts are the evidence. */
  readonly evidence?: CardEvidence | undefined;
  readonly note?: string | undefined;
  /** Follows the sentence, also where the note has no room. */
  readonly caveat?: string | undefined;
  /** The object whose commands the ⋯ menu offers. */
  readonly menuOf?: string;
  /** What else the user can do. */
  readonly links?: readonly Offer[];
  /** The answer in the manual that explains this kind of problem. */
  readonly reading?: AnswerLink | undefined;
  /** They come before the facts. */
  readonly values?: readonly Cell[] | undefined;
  readonly saw: string;
  readonly decided: string;
  readonly wrote: string;
  /** Other titles for the facts. A fact without a title is left out. */
  readonly factTitles?: readonly string[];
  /** The manifest in which the user can solve a problem. */
  readonly repair?: Repair | undefined;
  /** The main button, unless a repair is known. */
  readonly offer?: Offer | undefined;
}

export type CardEvidence = Exclude<Evidence, { readonly cells: unknown }> | { readonly cells: readonly Cell[] };

export interface Cell extends EvidenceCell {
  /** Precedes the value: `0:18 ago`, `in 0:32`. */
  readonly time?: { readonly text: string; readonly isDue: boolean };
  /** Ends the row. */
  readonly linked?: Linked;
  /** Follows the value. `wrong` and `right` are for two values that should be equal. */
  readonly highlight?: { readonly text: string; readonly tone: 'wrong' | 'right' | 'plain' };
}

/** Text with links in it. */
export type Linked = readonly (string | Offer)[];

export type Offer = Operation & { readonly label: string; readonly tooltip?: string; readonly icon?: IconName };

/** A caption without facts. */
export const plainCaption = { tone: '', saw: '', decided: '', wrote: '' } as const;

/** Offers to restart a process that is down. */
export function restartOffer(process: string): Offer {
  return { label: 'Restart', do: 'restartProcess', process };
}

export function withRemedy(caption: Caption, remedy: Remedy | undefined): Caption {
  if (remedy === undefined) return caption;
  return { ...caption, links: [...(caption.links ?? []), remedyOffer(remedy)] };
}

export function remedyOffer(remedy: Remedy): Offer {
  return {
    label: remedy.label,
    tooltip: remedy.steps.map(stepCommand).join('\n'),
    icon: 'bolt',
    do: 'remedy',
    remedy,
  };
}
