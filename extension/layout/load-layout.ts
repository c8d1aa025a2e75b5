// The build replaces this file with one that loads the layout's code at the first call (scripts/lib/lazy-bundles.mjs).
import { EditorLayout } from './editor-layout.ts';

export function loadLayout(): typeof EditorLayout {
  return EditorLayout;
}
