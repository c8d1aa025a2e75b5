// Saves the Application picture as an SVG file. The cluster view draws it, and passes it to this command.
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { showInformation } from '../notifications.ts';
import { defineCommand } from './command.ts';

export const savePicture = defineCommand({
  id: 'kubelab.savePicture',
  title: 'Save Picture',
  async run({ clusterView, lab }, svg) {
    if (typeof svg !== 'string') {
      if (lab.isRunning || clusterView.hasPreview) clusterView.askPicture();
      else void showInformation('There is no picture yet. Apply a manifest, or choose Preview Application.');
      return;
    }
    const folder = vscode.workspace.workspaceFolders?.[0]?.uri ?? host.homeFolder();
    const defaultUri = vscode.Uri.joinPath(folder, 'application.svg');
    const uri = await vscode.window.showSaveDialog({ title: 'Save the picture', defaultUri, filters: { 'SVG pictures': ['svg'] } });
    if (uri === undefined) return;
    await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(svg));
    vscode.window.setStatusBarMessage(`$(check) Saved ${uri.path.slice(uri.path.lastIndexOf('/') + 1)}`, 8000);
  },
});
