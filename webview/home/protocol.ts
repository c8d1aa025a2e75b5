// The messages between Home and its host: an editor tab, or the web app.
import type { ExamName } from '../../lab-cluster/index.ts';

export interface HomeState {
  readonly host: 'web' | 'vscode';
  /** Such as `#/paths/cka`. */
  readonly route: string;
  /** The address of the web app, without a fragment. */
  readonly address?: string;
  readonly course: unknown;
  readonly memory: unknown;
  /** A problem, which stands above the page. */
  readonly notice?: string;
}

/** Home merges each message into its state. `null` removes a member. Send `route` only to change the page. */
export type ToHome = { readonly [Name in keyof HomeState]?: HomeState[Name] | null };

export type FromHome =
  /** The user followed a link. Home has already changed to a page of its own. `path`: the path in which the user chose this step. */
  | { readonly type: 'open'; readonly route: string; readonly path?: string | undefined }
  /** Shows the page with the rules and the seed of a new mock exam. */
  | { readonly type: 'exam'; readonly exam: ExamName }
  | { readonly type: 'continueExam' | 'exportProgress' | 'importProgress' }
  | { readonly type: 'ready' };
