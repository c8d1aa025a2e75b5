// Entry point of the worker thread: runs the bundle of `worker.ts` with the compiled code of an earlier worker.
import path from 'node:path';
import { runBundle } from './compiled-bundle.ts';

/** By then a cluster has started, so the saved code has what the next start needs. */
const SAVE_AFTER_MS = 8_000;

const { saveCache } = runBundle(path.join(__dirname, 'worker.cjs'));
if (saveCache !== undefined) setTimeout(saveCache, SAVE_AFTER_MS).unref();
