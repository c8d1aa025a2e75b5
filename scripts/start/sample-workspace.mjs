// Prepares the folder that `npm start` and F5 open in VS Code.
import { cpSync } from 'node:fs';
import path from 'node:path';
import { writeGenerated } from '../lib/generated-file.mjs';
import { root, samples } from '../lib/paths.mjs';

export const sample = path.join(samples, 'first-app.yaml');

/** It has the user's files and progress, so it is not part of the cache. */
export const startFolder = path.join(root, '.start');

/** Keeps the user's changes. extension/window/welcome.node.ts looks for both files. */
export function sampleWorkspace(parent = startFolder) {
  const folder = path.join(parent, 'playground');
  writeGenerated(
    path.join(folder, '.vscode/kubelab-welcome'),
    'Because of this file, Kubelab starts a cluster when the folder opens.\n',
  );
  cpSync(sample, path.join(folder, path.basename(sample)), { force: false });
  return folder;
}
