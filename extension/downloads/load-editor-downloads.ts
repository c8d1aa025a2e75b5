// The build replaces this file with one that loads the support for downloads at the first call
// (scripts/lib/lazy-bundles.mjs).
import { EditorDownloads } from './editor-downloads.ts';

/** In browsers, the result is a promise. */
export function loadEditorDownloads(): typeof EditorDownloads | Promise<typeof EditorDownloads> {
  return EditorDownloads;
}
