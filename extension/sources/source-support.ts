// What the rest of the extension uses of the support for charts and overlays.
import type * as vscode from 'vscode';
import type { ObjectRef } from '../../lab-cluster/clients/kubectl/resources.ts';
import type { ProjectRequest } from '../../lab-cluster/manifests/project/project-types.ts';
import type { RenderedField } from '../window/applied-sources.ts';
import type { Target } from './source-protocol.ts';
import type { Need } from '../../lab-cluster/manifests/project/needs/need-types.ts';
import type { ActionMark } from '../../lab-cluster/index.ts';

export interface LackingFile {
  readonly text: string;
  readonly source: string;
  readonly document: vscode.TextDocument;
  readonly objects: readonly unknown[];
  /** What the objects lack if nothing else is applied. */
  readonly lacking: readonly Need[];
  readonly action: ActionMark;
  readonly namespace: string;
  /** Repeats the Apply. */
  readonly again: () => unknown;
}

export type Verb = 'apply' | 'diff' | 'delete';

/**
 * If `uri` is no part of a chart or an overlay, the user picks one. Apply and the picture also take any other folder.
 */
export interface SourceCommands {
  send(verb: Verb, uri: vscode.Uri | undefined): Promise<void>;
  /** The objects to send for a plain file that lacks something. Undefined if the user cancels. */
  withFileStandIns(file: LackingFile): Promise<readonly unknown[]>;
  applyWorkspace(): Promise<void>;
  /** Applies the same version of a folder as before, with its files as they are now. */
  applyAgain(request: ProjectRequest): Promise<void>;
  /** Notes in the config of the repository at `root` that the user's cluster has this need. */
  confirmNeed(root: string, need: string): Promise<void>;
  /** Asks which version of a folder counts, if it has several. Undefined if the user cancels. */
  versionOf(folder: vscode.Uri): Promise<ProjectRequest | undefined>;
  /** Asks for the overlay, the values files, or with the topic `release` for the release. */
  choose(uri: vscode.Uri | undefined, topic: unknown): Promise<void>;
  showRendered(uri: vscode.Uri | undefined): Promise<void>;
  showPicture(uri: vscode.Uri): Promise<void>;
  /** What Apply would send. Undefined if the user cancels a question. */
  targetOf(uri: vscode.Uri): Promise<Target | undefined>;
  /** The line that most likely causes the problem of an object in the cluster. */
  causeOf(ref: ObjectRef): Promise<RenderedField | undefined>;
}

export interface SourceSupport {
  /** Undefined for a user who has no chart or overlay. */
  readonly loaded: SourceCommands | undefined;
  load(): SourceCommands;
  /** Loads the support if the file or folder is a part of a chart or an overlay. */
  editorFor(uri: vscode.Uri | undefined): Promise<SourceCommands | undefined>;
  /** True for a document that is not applied as it is, and until that is known. */
  claims(document: vscode.TextDocument): boolean;
}
