// What the course uses of the rest of the extension.
import type * as vscode from 'vscode';
import type { Activities } from '../activity/activities.ts';
import type { ListedCommand } from '../commands/palette/picker-place.ts';
import type { ClusterKeeper } from '../lab/cluster-keeper.ts';
import type { ClusterStarter } from '../lab/cluster-starter.ts';
import type { Emitter } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { Layout } from '../layout/layout.ts';
import type { LinkSupport } from '../links/link-support.ts';
import type { Terminals } from '../terminal/terminals.ts';
import type { ClusterView } from '../cluster-panel/cluster-view.ts';
import type { Columns } from '../layout/editor-columns.ts';
import type { KubernetesVersion } from '../project/kubernetes-version.ts';

/** Manifests that the user has applied or deleted from the editor. */
export interface SentManifests {
  readonly verb: 'apply' | 'delete';
  readonly text: string;
  /** The name of the file. */
  readonly source: string;
  readonly uri: vscode.Uri | undefined;
  readonly isAccepted: boolean;
  /** For a chart or an overlay: the command that does the same. */
  readonly command?: string;
}

export interface CourseServices {
  readonly extension: vscode.ExtensionContext;
  readonly commands: readonly ListedCommand<CourseServices>[];
  readonly lab: LabClient;
  /** What the window is doing, and the only way to change that. */
  readonly activities: Activities;
  readonly keeper: ClusterKeeper;
  readonly kubernetes: KubernetesVersion;
  readonly starter: ClusterStarter;
  readonly clusterView: ClusterView;
  readonly columns: Columns;
  readonly terminals: Terminals;
  readonly sentManifests: Emitter<SentManifests>;
  layout(): Layout;
  links(): LinkSupport;
  log(...lines: readonly string[]): void;
  confirm(question: { readonly message: string; readonly detail: string; readonly action: string }): Promise<boolean>;
}
