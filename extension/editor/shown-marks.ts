// Decides which of the editor's own findings may be underlined during a drill, an exam or an open question.
import { host } from '#host';
import type { App } from '../app.ts';
import { hasPath } from '../host/places.ts';
import { isOfCourse } from '../lessons/folder-paths.ts';
import type { vscode } from '../vscode.ts';

export function mayMark({ secrecy, extension }: App, uri: vscode.Uri, finding: 'error' | 'warning'): boolean {
  const isInLesson = hasPath(uri) && isOfCourse(extension, host.pathOf(uri));
  const ofFile = isInLesson ? secrecy.shown('marksInLessonFiles', finding) : finding;
  return (ofFile === 'warning' ? secrecy.shown('warnings', ofFile) : ofFile) !== undefined;
}
