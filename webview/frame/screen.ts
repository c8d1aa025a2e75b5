// What a picture gives to the frame. The frame draws the header, the card, Explain and the bar from it.
import type { Flow, FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import type { LaneMoment } from '../../lab-cluster/pictures/inside/lane-types.ts';
import type { TimeScale } from '../../lab-cluster/pictures/inside/painted-types.ts';
import type { MenuItem } from '../menus/menu-list.ts';
import type { Story } from './story.ts';

export interface Screen {
  /** The levels below the two tabs, outermost first. It is empty at the top level. */
  readonly trail: readonly Crumb[];
  readonly clock: Clock;
  readonly picture: unknown;
  readonly story: Story;
  /** What a card lists below its sentence, in place of evidence and offers. Such a card is larger, and scrolls. */
  readonly report?: unknown;
  /** Undefined if there is nothing to explain, or if a lesson hides it. */
  readonly explanation: ExplainContent | undefined;
  readonly track: Track;
  /** Undefined while no cluster runs. */
  readonly transport: Transport | undefined;
  /** What the ⋯ menu offers for this picture only. */
  readonly menu: readonly MenuItem[];
}

export interface Crumb {
  readonly label: string;
  /** Leaves this level for the one above it. */
  readonly leave: () => void;
  /** Other things that this level can show, such as the other pods of a workload. */
  readonly choices?: readonly { readonly label: string; readonly isShown: boolean; readonly show: () => void }[];
}

export type Clock =
  /** `hasEdits`: the picture also shows a draft. */
  | { readonly kind: 'now'; readonly hasEdits?: true }
  /** `of` names a run that has a clock of its own. */
  | { readonly kind: 'replay'; readonly agoUs: number; readonly of?: 'the check' }
  | { readonly kind: 'copy' }
  /** A draft without a cluster has no time. */
  | { readonly kind: 'files' };

export interface ExplainContent {
  readonly title: string;
  /** It runs only while Explain is open. */
  readonly parts: () => readonly [sentences: unknown, raw: unknown];
}

export type Track =
  | { readonly kind: 'history' }
  /** `opening` replaces the routine first steps. */
  | { readonly kind: 'steps'; readonly flow: Flow; readonly current: number; readonly opening?: FlowStep | undefined }
  | TimeTrack
  /** A film draws its acts itself. `time` takes the place of To now. */
  | { readonly kind: 'acts'; readonly acts: unknown; readonly time: string }
  | { readonly kind: 'empty' };

/** A stretch of time on the scale of the picture's lanes. */
export interface TimeTrack {
  readonly kind: 'time';
  readonly label: string;
  readonly scale: TimeScale;
  readonly moments: readonly LaneMoment[];
  /** Later moments are only due. */
  readonly nowUs: number;
  /** The handle. Undefined while it follows the end. */
  readonly atUs: number | undefined;
  /** What a screen reader says about the handle's place. */
  readonly valueText: string;
  readonly moveTo: (atUs: number | undefined) => void;
  /** The scale must stay as it is while the user drags the handle. */
  readonly hold?: (isHeld: boolean) => void;
}

/** The buttons of the bar, which also have keys. */
export interface Transport {
  /** What Play and Pause act on. */
  readonly plays: 'cluster' | 'replay' | 'both runs' | 'film';
  readonly isPlaying: boolean;
  readonly previous: () => void;
  readonly playOrPause: () => void;
  readonly next: () => void;
  readonly toNow: () => void;
}

/** Leaves levels, the innermost first, until only `depth` of them are left. */
export function goUpTo(trail: readonly Crumb[], depth: number): void {
  for (const crumb of trail.slice(depth).reverse()) crumb.leave();
}
