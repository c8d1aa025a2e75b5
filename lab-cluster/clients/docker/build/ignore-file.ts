// Decides which files of a build context a .dockerignore leaves out. Models moby/patternmatcher.
import type { Bytes } from '../../../unix/program.ts';
import { compilePattern, matches } from '../../../unix/shell/expand/pattern.ts';

/** Gets a path below the context, with a slash in front. */
export type IsIgnored = (path: Bytes) => boolean;

export function readIgnoreFile(text: Bytes): IsIgnored {
  const rules = text.split('\n').flatMap((line) => {
    const [, bang, pattern = ''] = /^(!?)\s*(.*)$/s.exec(line.trim()) ?? [];
    const names = pattern.split('/').filter((name) => name !== '' && name !== '.');
    if (line.startsWith('#') || names.length === 0) return [];
    const parts = names.flatMap((name) => (/^\*\*./.test(name) ? ['**', name] : [name]));
    return [
      { isException: bang === '!', parts: parts.map((name) => (name === '**' ? undefined : compilePattern(name))) },
    ];
  });
  return (path) => {
    const names = path.split('/').slice(1);
    // A pattern that matches a folder also matches all that is in it.
    const applies = ({ parts }: (typeof rules)[number]): boolean => {
      let reached = [0];
      for (const part of parts) {
        const [first = names.length + 1] = reached;
        reached =
          part === undefined
            ? Array.from({ length: names.length + 1 - first }, (_, at) => first + at)
            : reached.flatMap((at) => (at < names.length && matches(part, names[at] ?? '') ? [at + 1] : []));
      }
      return reached.length > 0;
    };
    return rules.findLast(applies)?.isException === false;
  };
}
