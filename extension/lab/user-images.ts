// Reads the container images that the user describes in .kubelab/images/*.yaml of the opened folders, if the user trusts these.
import { decodeText } from '../../lab-cluster/base/text/file-text.ts';
import type { ImageDefinition } from '../../lab-cluster/index.ts';
import { vscode } from '../vscode.ts';
import { host } from '#host';
import { textOf } from './errors.ts';
import { loadImageReader } from './load-image-reader.ts';

const FILES = '.kubelab/images/*.{yaml,yml}';
const MAX_FILES = 1_000;

export interface UserImages {
  readonly images: readonly ImageDefinition[];
  /** An error message for each mistake. Files with mistakes are left out. */
  readonly problems: readonly string[];
}

export async function readUserImages(): Promise<UserImages> {
  const images: ImageDefinition[] = [];
  const problems: string[] = [];
  if (!vscode.workspace.isTrusted) return { images, problems };
  const files = await host.findFiles(FILES, null, MAX_FILES);
  for (const file of files.sort((a, b) => (a.path < b.path ? -1 : 1))) {
    const name = vscode.workspace.asRelativePath(file);
    try {
      const read = loadImageReader()(decodeText(await vscode.workspace.fs.readFile(file)));
      if (read.ok) images.push(read.image);
      else problems.push(...read.problems.map((problem) => `${name}: ${problem}`));
    } catch (error) {
      problems.push(`${name}: ${textOf(error)}`);
    }
  }
  return { images, problems };
}
