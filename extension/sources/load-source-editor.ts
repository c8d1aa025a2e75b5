// Gives access to the editor's support for charts and overlays. The build replaces this file with one that loads it at
// the first call (scripts/lib/lazy-bundles.mjs), so that it does not slow down the activation.
import { SourceEditor } from './source-editor.ts';

export function loadSourceEditor(): typeof SourceEditor {
  return SourceEditor;
}
