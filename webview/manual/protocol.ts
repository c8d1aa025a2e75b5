// The messages between the manual and its host: an editor tab, or the web app.
import type { Manual } from '../../lab-cluster/features/manual/manual-types.ts';

export type ToManual =
  /** The web app keeps the history in the browser. `address` is its own, without a fragment. */
  | {
      readonly type: 'manual';
      readonly manual: Manual;
      readonly host: 'web' | 'vscode';
      readonly address?: string | undefined;
    }
  | { readonly type: 'show'; readonly place: string }
  /** A mock exam closes the answers. */
  | { readonly type: 'exam'; readonly isRunning: boolean }
  /** Without `url`, this copy of the manual lacks the picture. */
  | { readonly type: 'picture'; readonly name: string; readonly url?: string | undefined };

export type FromManual =
  | { readonly type: 'ready' }
  /** The user followed a link, and the manual already shows its place. */
  | { readonly type: 'open'; readonly place: string }
  /** Starts a step of the course or an example. `route` is its address. */
  | { readonly type: 'start'; readonly route: string }
  /** Follows each change of the place. */
  | { readonly type: 'title'; readonly title: string; readonly place: string }
  | { readonly type: 'picture'; readonly name: string };

/** What VS Code keeps of the tab for a reload. */
export interface SavedManual {
  readonly place: string;
}
