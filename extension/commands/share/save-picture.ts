// Saves what the cluster view shows as an SVG file: the application, the architecture diagram, the sequence diagram or
// an open box.
import { vscode } from '../../vscode.ts';
import { host } from '#host';
import type { SavedPicture } from '../../../webview/protocol.ts';
import { showInformation } from '../../notifications.ts';
import { defineCommand } from '../command.ts';

const labels = {
  application: 'Application',
  architecture: 'Architecture diagram',
  sequence: 'Sequence diagram',
  request: 'Request',
  inside: 'Open box',
};

export const savePicture = defineCommand({
  id: 'kubelab.savePicture',
  title: 'Save Picture',
  // A draft has a picture without a cluster.
  needsCluster: false,
  picker: { name: 'share', hint: 'export the diagram as an SVG image' },
  async run({ clusterView, lab }, drawn) {
    // The view draws the pictures, and runs this command again with them.
    if (!Array.isArray(drawn)) {
      if (lab.isRunning || clusterView.state.current.draft !== undefined) clusterView.askPicture();
      else void showInformation('There is no picture yet. Apply a manifest, or run “Kubelab: Preview Application”.');
      return;
    }
    const items = (drawn as readonly SavedPicture[]).map((picture) => ({ label: labels[picture.kind], picture }));
    const picked =
      items.length > 1
        ? await vscode.window.showQuickPick(items, { title: 'Save Picture', placeHolder: 'Which diagram?' })
        : items[0];
    if (picked === undefined) return;
    const { kind, svg } = picked.picture;
    const folder = vscode.workspace.workspaceFolders?.[0]?.uri ?? host.homeFolder();
    const defaultUri = vscode.Uri.joinPath(folder, `${kind}.svg`);
    const uri = await vscode.window.showSaveDialog({
      title: 'Save the picture',
      defaultUri,
      filters: { 'SVG images': ['svg'] },
    });
    if (uri === undefined) return;
    await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(svg));
    vscode.window.setStatusBarMessage(`$(check) Saved ${uri.path.slice(uri.path.lastIndexOf('/') + 1)}`, 8000);
  },
});
