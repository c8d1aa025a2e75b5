// The services of the extension that every command receives: the cluster, its API, live copies of objects, the manifest
// reader and the views.
import type * as vscode from 'vscode';
import type { KubeApi } from '../lab-cluster/clients/kubectl/kube-api.ts';
import type { RestMapper } from '../lab-cluster/clients/kubectl/resources.ts';
import type { Activities } from './activity/activities.ts';
import type { Reveals, Secrecy } from './activity/secrecy.ts';
import type { ListedCommand } from './commands/palette/picker-place.ts';
import type { DebugSupport } from './debug/debug-support.ts';
import type { Leftovers } from './editor/lenses/leftovers.ts';
import type { LiveFiles } from './editor/live-files.ts';
import type { ManifestClient } from './editor/manifest-client.ts';
import type { Manifests } from './editor/manifests.ts';
import type { Refusals } from './editor/refusals.ts';
import type { ClusterVerdicts } from './kube/cluster-verdicts.ts';
import type { CurrentNamespace } from './kube/current-namespace.ts';
import type { LiveStore } from './kube/live-store.ts';
import type { ClusterKeeper } from './lab/cluster-keeper.ts';
import type { ClusterStarter } from './lab/cluster-starter.ts';
import type { Emitter, Subscription } from './lab/emitter.ts';
import type { LabClient } from './lab/lab-client.ts';
import type { ServiceAddresses } from './lab/service-addresses.ts';
import type { CourseLoader } from './lessons/course-loader.ts';
import type { SentManifests } from './lessons/services.ts';
import type { LinkSupport } from './links/link-support.ts';
import type { WorkNotes } from './links/work-notes.ts';
import type { ManualPanel } from './manual/manual-panel.ts';
import type { Question } from './notifications.ts';
import type { LogTerminals } from './pods/log-terminals.ts';
import type { ProjectWorker } from './project/project-worker.ts';
import type { FolderResults } from './project/result/folder-results.ts';
import type { SourceSupport } from './sources/source-support.ts';
import type { Terminals } from './terminal/terminals.ts';
import type { ClusterView } from './cluster-panel/cluster-view.ts';
import type { DraftAction } from '../webview/protocol.ts';
import type { DraftSource } from './drafts/draft-source.ts';
import type { DiffDocuments } from './window/diff-documents.ts';
import type { Columns } from './layout/editor-columns.ts';
import type { ObjectDocuments } from './window/object-documents.ts';
import type { KubernetesVersion } from './project/kubernetes-version.ts';
import type { Rejections } from './window/rejections.ts';
import type { Layout } from './layout/layout.ts';
import type { AppliedFileIndex } from './window/applied-file-index.ts';
import type { FieldWish, PickedObject, ShownStep } from '../webview/extension-api.ts';

/** The files, settings and objects that the manifest worker needs for warnings. A draft is drawn from them, too. */
interface WarningInputs {
  keepCurrent(listener: () => void): Subscription;
  whenChecked(document: vscode.TextDocument): Promise<boolean>;
  sendAgain(): void;
}

export interface App {
  readonly extension: vscode.ExtensionContext;
  /** The commands that this host has registered. */
  readonly commands: (ListedCommand<App> & { readonly reveals: Reveals })[];
  readonly lab: LabClient;
  /** What a drill, an exam or an open question hides. */
  readonly secrecy: Secrecy;
  /** What the window is doing, and the only way to change that. */
  readonly activities: Activities;
  readonly keeper: ClusterKeeper;
  readonly starter: ClusterStarter;
  readonly api: KubeApi;
  readonly mapper: RestMapper;
  readonly store: LiveStore;
  readonly reader: ManifestClient;
  readonly kubernetes: KubernetesVersion;
  readonly projects: ProjectWorker;
  readonly manifests: Manifests;
  readonly warnings: WarningInputs;
  /** The notes of Explain This File. */
  readonly notes: {
    restore(): void;
    readonly areVisible: boolean;
    toggle(uri: vscode.Uri): void;
    set(uri: vscode.Uri, isOn: boolean): void;
    dispose(): void;
  };
  readonly refusals: Refusals;
  readonly rejections: Rejections;
  readonly results: FolderResults;
  /** The stand-ins that were offered in this cluster, by `needKey`. */
  readonly standInChoices: Map<string, 'used' | 'unused'>;
  /** The providers for plain manifests. The benchmark asks them without VS Code's own delay. */
  readonly lensProviders: vscode.CodeLensProvider[];
  /** The CodeLenses that VS Code is waiting for. */
  readonly lensAnswers: Set<Promise<unknown>>;
  readonly leftovers: Leftovers;
  /** Charts and overlays. */
  readonly sources: SourceSupport;
  readonly verdicts: ClusterVerdicts;
  readonly terminals: Terminals;
  readonly logTerminals: LogTerminals;
  /** Resolves when the cluster that ran before a reload is back. Restored tabs wait for it. */
  readonly clusterIsBack: Promise<void>;
  readonly addresses: ServiceAddresses;
  readonly clusterView: ClusterView;
  /** What the open manifests would change, as the cluster view shows it. */
  readonly drafts: { preview(source: DraftSource): void; endPreview(): void; act(action: DraftAction): unknown };
  readonly appliedFiles: AppliedFileIndex;
  /** The object or field that the picture, the tree and the editor mark together. */
  readonly selection: {
    takeFromView(picked: PickedObject): Promise<void>;
    showField(wish: FieldWish): Promise<void>;
    showLine(uri: string, line: number): Promise<void>;
    explainAt(document: vscode.TextDocument, position: vscode.Position): void;
    onExplained(listener: (uri: string) => void): vscode.Disposable;
    endLine(line: { readonly uri: string; readonly number: number }): void;
    markStep(step: ShownStep | undefined): Promise<void>;
  };
  readonly documents: ObjectDocuments;
  readonly liveFiles: LiveFiles;
  readonly diffs: DiffDocuments;
  readonly columns: Columns;
  /** Loads its code at the first call. */
  layout(): Layout;
  readonly debug: DebugSupport;
  readonly course: CourseLoader;
  readonly manual: Pick<ManualPanel, 'show' | 'dispose'>;
  /** Loads them at the first call. Both commands take the arguments of the explorer's menu. */
  rehearsals(): Record<'rehearse' | 'rehearseUpgrade', (clicked: unknown, selected: unknown) => Promise<void>>;
  /** Loads them at the first call. */
  links(): LinkSupport;
  readonly work: WorkNotes;
  /** Fires after the editor has applied or deleted manifests. */
  readonly sentManifests: Emitter<SentManifests>;
  /** Appends lines to the output channel. Commands log themselves as the equivalent kubectl command. */
  log(...lines: readonly string[]): void;
  showLog(): void;
  /**
   * Starts the cluster if it is not running, and shows the progress. Returns false if it did not start, after an error
   * message.
   */
  ensureCluster(): Promise<boolean>;
  /**
   * Asks before the user's own file or folder enters a lesson's cluster, and may switch clusters. Returns false after
   * Cancel.
   */
  chooseClusterFor(uri: vscode.Uri | undefined): Promise<boolean>;
  /** Asks the question in a dialog. Returns true if the user clicks its button. */
  confirm(question: Question): Promise<boolean>;
  /** The namespace of objects that name none. */
  readonly namespace: string;
  readonly namespaces: CurrentNamespace;
}
