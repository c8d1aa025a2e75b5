// What the extension offers for links, and what the page does differently.
import type * as vscode from 'vscode';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { Activity } from '../activity/activity.ts';
import type { Destination } from '../activity/destination.ts';
import type { UsedPaths } from '../terminal/terminals.ts';

export interface LinkSupport {
  /** VS Code's own unless the page replaces it. */
  screen: LinkScreen;
  /** Undefined if no cluster starts, or if the user cancels. */
  make(): Promise<MadeLinks | undefined>;
  /**
   * Takes an address, or the URI of a file with one. Without either, it asks. Resolves to true if the link's cluster
   * runs.
   */
  open(source?: unknown): Promise<boolean>;
  /** Replays a learner's work, and runs its cluster like that of a link. Resolves to false if the user cancels. */
  openCopy(fork: LabMethods['openWork']['params'], files: Readonly<Record<string, string>>): Promise<boolean>;
  /** Asks what happens to changed files of the visited link. After true, the caller must end the visit. */
  mayLeave(): Promise<boolean>;
  saveAsFile(address: string): Promise<void>;
}

export interface LinkScreen {
  /**
   * Whether the workspace exists only for the cluster. A link then takes all its files, and opens unasked where no
   * cluster has run.
   */
  readonly isPlayground: boolean;
  /** An embedded page has no other cluster to return to. */
  readonly isEmbedded: boolean;
  offer(links: MadeLinks): Promise<void>;
  /** Shows the picture, the files and a terminal of an opened link. The terminal begins with `intro`. */
  show(folder: vscode.Uri, file: vscode.Uri | undefined, intro?: string): Promise<void>;
  /** Shows the user's own cluster again, or whatever they saw before the link if they have none. */
  showEarlier?(): Promise<unknown>;
  /** The way to the playground, in the web app. */
  toPlayground?(from: Activity): Destination;
  /** Stop Cluster or a preset has ended the visit. */
  showEnded?(): Promise<void>;
}

/** The links that Share offers, with the shorter one first. */
export type MadeLinks = readonly [MadeLink, ...MadeLink[]];

export interface MadeLink {
  /** A link to the cluster has the files too. */
  readonly scope: 'files' | 'cluster';
  readonly fragment: string;
  readonly files: readonly string[];
  readonly commands: readonly string[];
  /** The files that the user may expect in it, but that it lacks. */
  readonly leftOut: readonly string[];
  /** A sentence about its content. */
  readonly summary: string;
  readonly warnings: readonly string[];
  /** The user must agree to share these Secrets, because the files don't show their content. */
  readonly secretsOutsideFiles: readonly string[];
  /** Only a file can hold it. */
  readonly isTooLong: boolean;
}

/** What the user has done with the running cluster. */
export interface Work {
  readonly commands: readonly {
    readonly line: string;
    readonly timeUs: number;
    /** What the editor has sent. */
    readonly file?: vscode.Uri | undefined;
  }[];
  /** What the programs in terminals have used, and the files of an opened link. */
  readonly paths: readonly (UsedPaths & { readonly timeUs: number })[];
}
