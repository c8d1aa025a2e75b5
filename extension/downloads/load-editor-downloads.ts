// The build replaces this file with one that loads the support for downloads at the first call (scripts/lib/lazy-bundles.mjs).
import { EditorDownloads } from './editor-downloads.ts';

export function loadEditorDownloads(): typeof EditorDownloads {
  return EditorDownloads;
}
