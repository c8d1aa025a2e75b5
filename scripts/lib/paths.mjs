// The folders of this repository, for its scripts.
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..');

/** Downloads that are kept between runs. Not committed. */
export const cache = path.join(root, '.cache');

/** The output of the build. */
export const dist = path.join(root, 'dist');

/** The output of tests and benchmarks: screenshots, logs, tables. */
export const out = path.join(root, 'out');

export const vsixFile = path.join(dist, 'kubelab.vsix');

export const samples = path.join(root, 'walkthroughs', 'samples');
