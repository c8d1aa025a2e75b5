// Tells the file of a teacher's lesson from a manifest, and from the lesson.yaml of another tool.
import type { vscode } from '../vscode.ts';

/** A manifest may have the same name. */
export function isLessonFile(document: vscode.TextDocument): boolean {
  return document.uri.path.endsWith('/lesson.yaml') && !/^["']?apiVersion\b/m.test(document.getText());
}

/** It does not parse the text, because a lesson with a syntax error or one misspelt key is still a lesson. */
export function hasLessonKeys(text: string): boolean {
  const has = (key: string): boolean => new RegExp(`\\b${key}["']?:`).test(text);
  return has('tasks') ? ['goals', 'solution', 'question'].some(has) : has('goals') && has('solution');
}
