// Decides whether a program without known ports is a server, which does not end where its pod waits for an end.
import type { ImageDefinition } from './image-definition.ts';

const QUESTIONS = ['--version', '-version', 'version', '--help', '-help', 'help', '-h'];

/** `words`: the arguments of the image's own program. */
export function keepsRunning(
  { keepsRunning: rule }: ImageDefinition,
  words: readonly string[],
  role: 'init' | 'other',
): boolean {
  if (rule === undefined || (role === 'init' && rule.endsAsInit)) return false;
  const names = new Set(words.flatMap((word) => word.split('=')));
  const has = (word: string): boolean => names.has(word);
  return (rule.with.length === 0 || rule.with.some(has)) && !rule.unless.some(has) && !QUESTIONS.some(has);
}
