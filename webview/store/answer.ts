// The answer: one sentence about what happened, its place among its neighbours, and what the user can do from there.
import type { PacketOrder, SpanId } from '../../lab-cluster/index.ts';
import type { ObjectCommand, Source } from '../protocol.ts';
import type { IconName } from '../theme/icons.ts';

export interface Answer {
  readonly icon: IconName;
  readonly tone: 'ok' | 'bad' | '';
  /** Names are between two asterisks. */
  readonly text: string;
  /** `Step 4 of 5`, `Problem 1 of 2`, `Now`; or empty. */
  readonly place: string;
  readonly previous: Move | undefined;
  readonly next: Move | undefined;
  readonly saw: string;
  readonly decided: string;
  readonly wrote: string;
  /** Other titles for the facts. A fact without a title is left out. */
  readonly factTitles?: readonly string[];
  /** The manifest in which the user can solve a problem. */
  readonly repair?: Repair | undefined;
  /** Where the Service of a packet is on the user's computer. */
  readonly page?: Page | undefined;
  /** What a button beside the answer does. */
  readonly offer?: Offer | undefined;
}

/** The parts of an answer that need room. */
export type AnswerTexts = Pick<Answer, 'text' | 'saw' | 'decided' | 'wrote' | 'repair' | 'page'>;

export interface Page {
  /** `services/namespace/name` */
  readonly object: string;
  /** `http://127.0.0.1:8080` */
  readonly address: string;
}

export type Offer =
  | { readonly label: string; readonly packet: PacketOrder }
  /** `open` is a Service that the browser of the user's computer reaches. */
  | { readonly label: string; readonly open: Page }
  /** `trace` is a step that the view shows with its causes and effects. */
  | { readonly label: string; readonly trace: SpanId }
  | { readonly label: string; readonly command: ObjectCommand; readonly object: string }
  /** Shows the Cluster picture for as long as the subject lasts. */
  | { readonly label: string; readonly tab: 'cluster' }
  /** `restart` is the name of a process. */
  | { readonly label: string; readonly restart: string };

export interface Repair {
  readonly object: string;
  /** The file that the object was applied from, if the view knows it. */
  readonly source: Pick<Source, 'file'> | undefined;
  /** The line of the file that can solve the problem. */
  readonly line: number;
}

export type Move =
  | { readonly to: 'step'; readonly number: number }
  | { readonly to: 'problem'; readonly index: number }
  | { readonly to: 'live' };

/** An answer without neighbours and facts. */
export const plainAnswer = { tone: '', place: '', previous: undefined, next: undefined, saw: '', decided: '', wrote: '' } as const;

/** Offers to restart a process that is down. */
export function restartOffer(process: string): Offer {
  return { label: 'Restart', restart: process };
}
