// Reads the container images that the user describes in .kubelab/images/*.yaml of the opened folders, if the user
// trusts these.
import { decodeText, EncodingError } from '../../lab-cluster/base/text/file-text.ts';
import type { ImageDefinition } from '../../lab-cluster/index.ts';
import { IMAGE_FOLDER } from '../../lab-cluster/manifests/project/project-root.ts';
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { textOf } from './errors.ts';
import { loadImageReader } from './load-image-reader.ts';

const FILES = `${IMAGE_FOLDER}/*.{yaml,yml}`;
const MAX_FILES = 1_000;

export interface UserImages {
  readonly images: readonly ImageDefinition[];
  /** An error message for each mistake. Files with mistakes are left out. */
  readonly problems: readonly string[];
}

export async function readUserImages(): Promise<UserImages> {
  const images: ImageDefinition[] = [];
  const problems: string[] = [];
  if (!vscode.workspace.isTrusted || !(await mayHaveImages())) return { images, problems };
  const files = await host.findFiles(FILES, null, MAX_FILES);
  for (const file of files.sort((a, b) => (a.path < b.path ? -1 : 1))) {
    const name = vscode.workspace.asRelativePath(file);
    try {
      const read = loadImageReader()(decodeText(await vscode.workspace.fs.readFile(file), name));
      if (read.ok) images.push(read.image);
      else problems.push(...read.problems.map((problem) => `${name}: ${problem}`));
    } catch (error) {
      problems.push(`${name}: ${error instanceof EncodingError ? error.reason : textOf(error)}`);
    }
  }
  return { images, problems };
}

/** A search passes through the window and starts a process. After a reload, the cluster would wait long for that. */
async function mayHaveImages(): Promise<boolean> {
  const mayHave = async ({ uri }: vscode.WorkspaceFolder): Promise<boolean> =>
    host.diskFolder(uri) === undefined || host.files.exists(host.path.join(host.pathOf(uri), IMAGE_FOLDER));
  return (await Promise.all((vscode.workspace.workspaceFolders ?? []).map(mayHave))).includes(true);
}
