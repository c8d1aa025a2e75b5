// Decides which of the editor's own findings may be underlined during a drill, an exam or an open question.
import { host } from '#host';
import type { App } from '../app.ts';
import { hasPath } from '../host/places.ts';
import { isOfCourse } from '../lessons/folder-paths.ts';
import type { vscode } from '../vscode.ts';

/**
 * A warning about the application names the cause of a drill, but an error in the text doesn't. Any underline in a
 * lesson's file would answer its open question.
 */
export function mayMark({ secrecy, extension }: App, uri: vscode.Uri, finding: 'error' | 'warning'): boolean {
  if (secrecy.hidesCauses) return finding === 'error';
  return !secrecy.hidesAnswer || !hasPath(uri) || !isOfCourse(extension, host.pathOf(uri));
}
