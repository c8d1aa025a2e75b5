// Creates the services that all hosts share, and registers the commands and views. It starts no cluster, except one
// that ran before.
import { vscode } from './vscode.ts';
import { host } from '#host';
import { shippedPath } from './host/places.ts';
import { Activities } from './activity/activities.ts';
import { isMockExam, isOwn } from './activity/activity.ts';
import { watchCluster } from './activity/recovery.ts';
import type { App } from './app.ts';
import type { RegisteredCommand } from './commands/command.ts';
import { commands } from './commands/registry.ts';
import { DebugSupport } from './debug/debug-support.ts';
import { Drafts } from './drafts/drafts.ts';
import { ApplicationWarnings } from './editor/application-warnings.ts';
import { Leftovers } from './editor/lenses/leftovers.ts';
import { createCodeLenses } from './editor/lenses/code-lens.ts';
import { createDiagnostics } from './editor/diagnostics.ts';
import { createFieldHelp } from './editor/field-help.ts';
import { FileNotes } from './editor/file-notes.ts';
import { LiveFiles } from './editor/live-files.ts';
import { ManifestClient } from './editor/manifest-client.ts';
import { createManifestKeys } from './editor/manifest-keys.ts';
import { Manifests } from './editor/manifests.ts';
import { createRefactorProviders } from './editor/refactor/providers.ts';
import { Refusals } from './editor/refusals.ts';
import { WorkspaceFiles } from './editor/workspace-files.ts';
import { ClusterVerdicts } from './kube/cluster-verdicts.ts';
import { KindNotes } from './kube/kind-notes.ts';
import { CurrentNamespace } from './kube/current-namespace.ts';
import { LiveStore } from './kube/live-store.ts';
import { definitionsPlural } from './kube/resources.ts';
import { RestMapper } from '../lab-cluster/clients/kubectl/resources.ts';
import { ClusterKeeper } from './lab/cluster-keeper.ts';
import { ClusterStarter } from './lab/cluster-starter.ts';
import { Emitter } from './lab/emitter.ts';
import { LabClient } from './lab/lab-client.ts';
import { LabKubeApi } from './lab/lab-kube-api.ts';
import { createReturningTerminal } from './lab/returning-terminal.ts';
import { ServiceAddresses } from './lab/service-addresses.ts';
import { type Arrangement, CourseLoader, type LoadCourse } from './lessons/course-loader.ts';
import { createLinkLoader } from './links/link-loader.ts';
import { WorkNotes } from './links/work-notes.ts';
import { registerLinkHandler } from './links/uri-handler.ts';
import { createLog } from './log.ts';
import { registerTerminalLinks } from './manual/manual-link.ts';
import { ManualPanel } from './manual/manual-panel.ts';
import { confirm, showInformation } from './notifications.ts';
import { createConfigDiagnostics } from './project/config-diagnostics.ts';
import { ProjectWorker } from './project/project-worker.ts';
import { FolderResults } from './project/result/folder-results.ts';
import { createRehearsalLoader } from './rehearsal/rehearsal-loader.ts';
import { SourceLoader } from './sources/source-loader.ts';
import { Terminals } from './terminal/terminals.ts';
import { ClusterView } from './cluster-panel/cluster-view.ts';
import { DiffDocuments } from './window/diff-documents.ts';
import { EditorColumns } from './layout/editor-columns.ts';
import { createExplorer } from './explorer/explorer.ts';
import { ObjectDocuments } from './window/object-documents.ts';
import { createPacketNotice } from './window/packet-notice.ts';
import { ProblemList } from './window/problem-list.ts';
import { SharedSelection } from './cluster-panel/shared-selection.ts';
import { createWaitingNotice } from './window/waiting-notice.ts';
import { createBookmarksView } from './explorer/bookmarks-view.ts';
import { showFailure } from './bug-report.ts';
import { KubernetesVersion } from './project/kubernetes-version.ts';
import { chooseClusterFor } from './lessons/own-file.ts';
import { Rejections } from './window/rejections.ts';
import { offerCluster } from './commands/cluster/cluster-offer.ts';
import { needsCluster } from './commands/palette/pickers.ts';
import { createLayoutLoader } from './layout/layout-loader.ts';
import { loadTour } from './tour/load-tour.ts';
import { untilClusterIsBack } from './lab/returning-cluster.ts';
import { SeenVersions } from './editor/seen-versions.ts';
import { LogTerminals } from './pods/log-terminals.ts';
import { appPageType, tourPageType } from './window/registry.ts';
import { watchDoubledErrors } from './editor/doubled-errors.ts';
import { createPageApi } from './cluster-panel/page-api.ts';
import { AppliedFileIndex } from './window/applied-file-index.ts';

const HOST_BUNDLE = 'dist/host/node.cjs';

export function createApp(extension: vscode.ExtensionContext, loadCourse: LoadCourse, arrangement?: Arrangement): App {
  const { cluster, editor, files, log } = createCoreServices(extension, () => app, arrangement);
  const { lab, activities, secrecy, keeper, mapper, store, addresses } = cluster;
  const { kubernetes, reader, manifests, refusals, documents, liveFiles, diffs, columns, clusterView } = editor;
  const ensureCluster = (): Promise<boolean> => activities.ensureCluster();
  const terminals = new Terminals({
    extension,
    lab,
    activities,
    columns,
    ensureCluster,
    confirm: (question) => app.confirm(question),
  });
  const sources = new SourceLoader(() => app);
  const verdicts = new ClusterVerdicts(lab, secrecy);
  const rejections = new Rejections(lab, clusterView, { columns, secrecy, showLog: () => log.show() });
  const results = new FolderResults({ lab, store, clusterView, columns, sources });
  const app: App = {
    extension,
    commands: [],
    ...cluster,
    ...editor,
    rejections,
    results,
    ...applyMemory(() => app),
    terminals,
    verdicts,
    sources,
    notes: new FileNotes(() => app),
    projects: new ProjectWorker(shippedPath(extension, HOST_BUNDLE), kubernetes),
    namespaces: new CurrentNamespace(lab),
    debug: new DebugSupport(() => app, lab, manifests),
    course: new CourseLoader(loadCourse, () => app),
    manual:
      arrangement?.manual ??
      new ManualPanel(extension, activities, (route): Promise<unknown> => app.course.load().home.openLink(route)),
    layout: createLayoutLoader(() => app, arrangement),
    rehearsals: createRehearsalLoader(() => app),
    links: () => links(),
    work: new WorkNotes({ lab, terminals, sentManifests: editor.sentManifests }),
    log: (...lines) => log.append(...lines),
    showLog: () => log.show(),
    logTerminals: new LogTerminals({ ...cluster, extension, terminals }),
    ensureCluster,
    chooseClusterFor: (uri) => chooseClusterFor(app, uri).finally(() => clusterView.actions.beginAgain()),
    confirm,
    get warnings() {
      return warnings;
    },
    get drafts() {
      return drafts;
    },
    get selection() {
      return selection;
    },
    get namespace() {
      return app.namespaces.name;
    },
  };
  const drafts: Drafts = new Drafts(app);
  const links = createLinkLoader(app);
  const warnings: ApplicationWarnings = new ApplicationWarnings(app, files);
  const explorer = explorerOf(app);
  const selection: SharedSelection = new SharedSelection(app, explorer);
  clusterView.panel.serve(createPageApi(app));
  extension.subscriptions.push(
    vscode.Disposable.from(drafts, sources, results, app.notes, app.rejections, ...connectStore(lab, store, mapper)),
    vscode.Disposable.from(lab, activities, keeper, terminals, addresses, log, reader, refusals, diffs, kubernetes),
    vscode.Disposable.from(
      columns,
      documents,
      liveFiles,
      clusterView,
      app.appliedFiles,
      app.course,
      app.debug,
      warnings,
      app.projects,
      app.manual,
    ),
    watchCluster(app),
    explorer,
    selection,
    ...createViews(app, files),
    vscode.Disposable.from(manifests, app.work, app.logTerminals, registerLinkHandler()),
    ...(arrangement === undefined ? [createReturningTerminal(app)] : []),
    ...registerCommands(app, commands),
  );
  sources.start();
  manifests.start();
  void app.logTerminals.reopen();
  return app;
}

/** What the editor remembers about earlier Applies and forecasts. */
function applyMemory(app: () => App): Pick<App, 'standInChoices' | 'leftovers' | 'lensProviders' | 'lensAnswers'> {
  return { standInChoices: new Map(), leftovers: new Leftovers(app), lensProviders: [], lensAnswers: new Set() };
}

export function registerCommands<Services extends App>(
  app: Services,
  all: readonly RegisteredCommand<Services>[],
): readonly vscode.Disposable[] {
  app.commands.push(...all);
  return all.map((command) =>
    vscode.commands.registerCommand(command.id, (...args: unknown[]) =>
      app.clusterView.actions.run(() => runCommand(app, command, args)),
    ),
  );
}

/** The services that most others need: the cluster with its start, and the documents that show its objects. */
function createCoreServices(extension: vscode.ExtensionContext, app: () => App, arrangement: Arrangement | undefined) {
  const lab = new LabClient(shippedPath(extension, HOST_BUNDLE), () => vscode.workspace.isTrusted);
  const [api, log] = [new LabKubeApi(lab), createLog()];
  const [store, mapper] = [new LiveStore(api), new RestMapper(api)];
  const reader = new ManifestClient(shippedPath(extension, 'dist/extension/manifest-worker.cjs'));
  const manifests = new Manifests(reader);
  const files = new WorkspaceFiles(reader);
  const kubernetes = new KubernetesVersion(lab, reader, files);
  const refusals = new Refusals(reader, manifests, lab);
  const columns = arrangement?.columns ?? new EditorColumns(extension.workspaceState);
  const diffs = new DiffDocuments(columns);
  const addresses = new ServiceAddresses(lab, () => host.hasPorts && vscode.workspace.isTrusted);
  const untilBack = (): Promise<void> => clusterIsBack;
  const documents = new ObjectDocuments({ api, store, reader, lab, columns, addresses, kubernetes, untilBack });
  const keeper = new ClusterKeeper(lab, extension, (line) => log.append(line));
  const starter = new ClusterStarter({ lab, keeper, kubernetes, log: (line) => log.append(line) });
  const activities = new Activities({
    lab,
    keeper,
    starter,
    memory: extension.workspaceState,
    confirm: (question) => app().confirm(question),
    layout: () => app().layout(),
    expectCluster: () => app().clusterView.empty.expectCluster(),
    resumeInCourse: (activity, options) => app().course.load().resume(activity, options),
  });
  const { secrecy } = activities;
  const appliedFiles = new AppliedFileIndex(lab, reader, manifests);
  const clusterView = new ClusterView({
    extension,
    lab,
    secrecy,
    columns,
    addresses,
    manifests,
    appliedFiles,
    continuesOwnCluster: async () => isOwn(activities.current) && keeper.hasOwnCluster(),
  });
  const seenVersions = new SeenVersions(extension.workspaceState);
  const liveFiles = new LiveFiles({
    api,
    store,
    reader,
    refusals,
    diffs,
    columns,
    seenVersions,
    untilBack,
    log: log.append.bind(log),
  });
  const clusterIsBack: Promise<void> = untilClusterIsBack(activities.continued, lab, store);
  const cluster = { lab, activities, secrecy, keeper, starter, api, mapper, store, addresses, clusterIsBack };
  const editor = { kubernetes, reader, manifests, refusals, documents, liveFiles, diffs, columns, clusterView };
  const sentManifests: App['sentManifests'] = new Emitter();
  return { cluster, editor: { ...editor, appliedFiles, sentManifests }, files, log };
}

function explorerOf(app: App) {
  const { lab, namespaces, store, clusterView, addresses, verdicts } = app;
  const notes = new KindNotes(lab);
  const memory = app.extension.workspaceState;
  return createExplorer({
    lab,
    namespaces,
    store,
    picture: clusterView.shown,
    notes,
    addresses,
    verdicts,
    memory,
  });
}

/** Everything that the user sees, besides the cluster view, the tree and the status bar. */
function createViews(app: App, files: WorkspaceFiles): readonly vscode.Disposable[] {
  app.notes.restore();
  const { lab, manifests, clusterView, reader, documents, verdicts } = app;
  return [
    verdicts,
    app.namespaces,
    new ProblemList({ verdicts, reader, manifests, documents, clusterView, appliedFiles: app.appliedFiles }),
    createBookmarksView(lab),
    createWaitingNotice(lab, clusterView),
    createPacketNotice(lab, clusterView),
    createDiagnostics(app),
    watchDoubledErrors(app.extension.globalState),
    createConfigDiagnostics(manifests, reader),
    createCodeLenses(app, files),
    files,
    createFieldHelp(app, files),
    createRefactorProviders(app, files),
    createManifestKeys(manifests, (hasAny) => clusterView.empty.noteManifestFiles(hasAny)),
    registerTerminalLinks((place) => app.manual.show(place)),
    lab.onNewCluster(() => app.standInChoices.clear()),
    vscode.window.registerWebviewPanelSerializer(tourPageType, {
      deserializeWebviewPanel: async (panel) => (await loadTour(app)).restore(panel),
    }),
    vscode.window.registerWebviewPanelSerializer(appPageType, {
      deserializeWebviewPanel: async (panel) => (await import('./app-page/app-panel.ts')).restoreAppPage(app, panel),
    }),
  ];
}

/** The copies of objects are valid only for the running cluster. */
function connectStore(lab: LabClient, store: LiveStore, mapper: RestMapper): readonly { dispose(): void }[] {
  let release: unknown;
  return [
    store.hold(definitionsPlural),
    lab.onNewCluster(() => {
      mapper.reset();
      store.connect();
    }),
    lab.onState((state) => {
      if (state === null) store.disconnect();
      // An upgraded API server serves more kinds.
      if (state?.kubernetes?.detail !== release) mapper.reset();
      release = state?.kubernetes?.detail;
    }),
  ];
}

/** Shows the error of a command in a message. */
async function runCommand<Services extends App>(
  app: Services,
  command: RegisteredCommand<Services>,
  args: readonly unknown[],
): Promise<void> {
  if (command.isForExams !== true && isMockExam(app.activities.current)) {
    const offer = showInformation(`“${command.title}” is not available during a mock exam.`, 'Show the Exam');
    return void offer.then((choice) => choice && vscode.commands.executeCommand('kubelab.startExam'));
  }
  const refusal = app.secrecy.whyRefused(command);
  if (refusal !== undefined) return void showInformation(refusal);
  try {
    if (args.length === 0 && needsCluster(command) && !(await offerCluster(app, command.title))) return;
    await command.run(app, ...args);
  } catch (error) {
    showFailure(app, command.title, error);
  }
}
