// Opens the image file of an image that the simulation does not know, and writes a first draft if there is none.
import type { App } from '../app.ts';
import { IMAGE_FOLDER } from '../../lab-cluster/manifests/project/project-root.ts';
import { vscode } from '../vscode.ts';

export async function describeImage(app: App, image: string): Promise<void> {
  const root = vscode.workspace.workspaceFolders?.[0]?.uri;
  // No cluster would read the file.
  if (root === undefined || !vscode.workspace.isTrusted) return app.manual.show('reference/image-files');
  const name = image.replace(/@.*/s, '').replace(/:[^/]*$/, '');
  const folder = vscode.Uri.joinPath(root, IMAGE_FOLDER);
  const uri = vscode.Uri.joinPath(folder, `${name.replace(/[^a-z0-9]+/gi, '-').slice(-100)}.yaml`);
  const exists = await vscode.workspace.fs.stat(uri).then(
    () => true,
    () => false,
  );
  if (!exists) {
    await vscode.workspace.fs.createDirectory(folder);
    await vscode.workspace.fs.writeFile(uri, new TextEncoder().encode(draftOf(name)));
  }
  await vscode.window.showTextDocument(uri, { viewColumn: await app.columns.forFiles(), preview: false });
}

function draftOf(name: string): string {
  return `# Describe how this image behaves. The cluster reads this file at its next start.
# The page "Image files" of the manual lists all fields.
image: ${JSON.stringify(name)}
# Until you remove the next line, the image stays assumed.
placeholder: true
# ports: [8080]
# startTime: 3s
# logs:
#   - { after: 3s, line: 'listening on :8080' }
`;
}
