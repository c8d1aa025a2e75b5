// Entry point of the worker thread: runs the bundle of `worker.ts` and its lazy bundles with the compiled code of an
// earlier worker.
import path from 'node:path';
import { runCachedBundles } from './compiled-bundle.ts';

/**
 * By then a cluster has started or a lazy bundle has done its work, so the saved code has what the next worker needs.
 */
const SAVE_AFTER_MS = 8_000;

runCachedBundles(path.join(__dirname, 'worker.cjs'), (save) => setTimeout(save, SAVE_AFTER_MS).unref());
