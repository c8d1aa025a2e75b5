// The files in dist/ that are not bundles.
import { chmodSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { courseIndex, examIndex, pathIndex, walkthroughSizes } from '../lib/course-index.mjs';
import { writeGenerated } from '../lib/generated-file.mjs';
import { dist, root } from '../lib/paths.mjs';
import { descriptions } from './esbuild-options.mjs';

const copyOf = (source) => ({ source, text: () => readFileSync(path.join(root, source), 'utf8') });
const indexOf = (source, list) => ({ source, text: () => JSON.stringify(list()) });

/** `source` is the file or folder from which each is made. */
export const dataFiles = [
  { file: descriptions.file, ...copyOf(descriptions.data) },
  { file: 'serve/library.d.cts', ...copyOf('lab-cluster/cli/library/public-types.ts') },
  { file: 'extension/course.json', ...indexOf('walkthroughs', courseIndex) },
  { file: 'extension/exam-tasks.json', ...indexOf('walkthroughs/exam-tasks', examIndex) },
  { file: 'extension/paths.json', ...indexOf('walkthroughs', pathIndex) },
  { file: 'extension/walkthroughs.json', ...indexOf('walkthroughs', walkthroughSizes) },
].map(({ file, source, text }) => ({ file, source, write: () => writeGenerated(path.join(dist, file), text()) }));

/** Renews what depends on a bundle that esbuild has just written. */
export function finishBundle(file, metafile) {
  if (file === 'serve/kubelab.cjs') chmodSync(path.join(dist, file), 0o755);
  if (file === 'webview/main.js') escapeToAscii(path.join(dist, file));
  if (file === 'host/worker.cjs') writeWorkerParts(metafile.outputs[`dist/${file}`].imports);
}

/**
 * With one character outside Latin-1, a browser reads the whole page with two bytes for each. esbuild leaves those in
 * Lit's templates.
 */
function escapeToAscii(file) {
  const escape = (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  writeGenerated(file, readFileSync(file, 'utf8').replaceAll(/[\u0080-\uffff]/g, escape));
}

/** A browser cannot list a folder, so this file names what the worker may load. */
function writeWorkerParts(imports) {
  const parts = imports.flatMap(({ path: name }) => (name.startsWith('../') ? [name.replace('..', 'dist')] : []));
  writeGenerated(path.join(dist, 'web/parts.json'), JSON.stringify([...new Set(parts)].sort()));
}
