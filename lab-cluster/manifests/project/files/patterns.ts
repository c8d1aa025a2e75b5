// Paths and patterns that the files of a repository name.
import { cleanPath } from '../../../base/text/clean-path.ts';
import { compileGlob } from '../../../clients/rendering/glob.ts';
import { folderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';

const EXAMPLE_WORD = /[._-](?:example|sample|template|tmpl|dist)\b|^(?:example|sample)(?=\.env$)/;

/** Undefined if the path leads out of `root`. */
export function pathInside(root: string, written: string, from = root): string | undefined {
  const inside = cleanPath(`.${from.slice(root.length)}/${written.replaceAll('\\', '/')}`);
  if (/^\.\.(?:\/|$)/.test(inside)) return undefined;
  return inside === '.' ? root : `${root}/${inside}`;
}

/** `*` stays within a name, and `**` stands for any number of folders, also for none. */
export function globTest(pattern: string): (relative: string) => boolean {
  return compileGlob(pattern.replaceAll('**/', '{**/,}'), 'files') ?? (() => false);
}

/** The patterns are those of a .gitignore in `folder`. The last one that matches decides. */
export function ignoreTest(folder: string, patterns: readonly string[]): (path: string) => boolean {
  const verdictOn = ignoreVerdict(folder, patterns);
  return (path) => verdictOn(path) === true;
}

/** Undefined for a path that no pattern matches. */
export function ignoreVerdict(folder: string, patterns: readonly string[]): (path: string) => boolean | undefined {
  const rules = patterns
    .map((line) => line.trim())
    .filter((line) => /^[^#]/.test(line))
    .map((line) => {
      const pattern = line.replace(/^!|\/$/g, '');
      const anchored = pattern.includes('/') ? pattern.replace(/^\.?\//, '') : `**/${pattern}`;
      return { isIgnored: !line.startsWith('!'), matches: globTest(`${anchored}{,/**}`) };
    });
  return (path) =>
    isBelow(path, folder)
      ? rules.findLast(({ matches }) => matches(path.slice(folder.length + 1)))?.isIgnored
      : undefined;
}

/**
 * Whether an absent file is one that each user writes, such as `.env`: Git ignores it, or an example stands in its
 * place.
 */
export function isKeptOut(files: SourceFiles, root: string, path: string): boolean {
  const folder = folderOf(path);
  if (
    files
      .names(folder)
      ?.some((name) => EXAMPLE_WORD.test(name) && `${folder}/${name.replace(EXAMPLE_WORD, '')}` === path)
  )
    return true;
  return foldersAbove(path).some(
    (above) => isBelow(above, root) && ignoreTest(above, files.text(`${above}/.gitignore`)?.split('\n') ?? [])(path),
  );
}
