// Shows the forecast and the report of a fault as a document, which follows the cluster while it is visible.
import { vscode } from '../vscode.ts';
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';

const scheme = 'kubelab-fault';
const refreshMs = 2000;

const registered = new WeakSet<App>();

export async function showReport(app: App, id: number): Promise<void> {
  if (!registered.has(app)) app.extension.subscriptions.push(register(app));
  registered.add(app);
  const document = await vscode.workspace.openTextDocument(
    vscode.Uri.from({ scheme, path: `/Fault ${id}.md`, query: String(id) }),
  );
  await vscode.window.showTextDocument(document, { preview: true, viewColumn: await app.columns.forFiles() });
}

export async function announceRepair(app: App, id: number, text: string): Promise<void> {
  const [action] = await app.lab.call('episodes', { limit: 1 });
  if (action !== undefined) app.clusterView.state.set({ repaired: { id, text, root: action.root } });
  if (app.clusterView.isVisible) vscode.window.setStatusBarMessage(`$(tools) ${text}`, 8000);
  else void showInformation(text, 'Show What Happened').then((picked) => picked && showReport(app, id));
}

function register(app: App): vscode.Disposable {
  const changed = new vscode.EventEmitter<vscode.Uri>();
  const waiting = new Set<string>();
  /** One timer runs for each open report, and none after it is closed. */
  const refreshLater = (uri: vscode.Uri): void => {
    if (waiting.has(uri.query)) return;
    waiting.add(uri.query);
    setTimeout(() => {
      waiting.delete(uri.query);
      const isIt = (document: vscode.TextDocument): boolean => document.uri.toString() === uri.toString();
      if (vscode.window.visibleTextEditors.some(({ document }) => isIt(document))) changed.fire(uri);
      if (vscode.workspace.textDocuments.some(isIt)) refreshLater(uri);
    }, refreshMs);
  };
  return vscode.workspace.registerTextDocumentContentProvider(scheme, {
    onDidChange: changed.event,
    provideTextDocumentContent(uri) {
      refreshLater(uri);
      return reportText(app, uri.query).catch(() => `The running cluster has had no fault ${uri.query}.\n`);
    },
  });
}

async function reportText(app: App, fault: string): Promise<string> {
  const { faults } = await app.lab.call('fault', { action: 'report', fault });
  const lines = faults.flatMap(({ id, title, state, seconds, repair, forecast, report }) => [
    `# Fault ${id}: ${title}`,
    '',
    state === 'active' ? `Active for ${seconds} s. To repair: ${repair}.` : `Ended after ${seconds} s.`,
    ...['', '## What happened', ''],
    ...report.map((line) => `- ${line.trim().replace(/^(\d+ s) {2}/, '$1: ')}`),
    ...['', '## The forecast', ''],
    ...forecast.map((text) => `- ${text}`),
  ]);
  return `${lines.join('\n')}\n`;
}
