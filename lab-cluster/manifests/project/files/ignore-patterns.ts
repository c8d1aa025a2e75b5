// Applies lists of patterns in the syntax of .gitignore: those of Git, of Flux and of kubelab's config.
import ignore, { type Ignore } from 'ignore';
import { expandBraces } from '../../../base/text/glob.ts';
import { isBelow } from '../../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import { folderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import { MANIFEST_NAME } from './listing.ts';

const MAX_PATTERN_LENGTH = 1000;
const MAX_GLOBSTARS = 4;
const EXAMPLE_WORD = /[._-](?:example|sample|template|tmpl|dist)\b|^(?:example|sample)(?=\.env$)/;

/** Undefined if there is no pattern. */
export function gitPatterns(lines: readonly string[], { ignorecase = false } = {}): Ignore | undefined {
  const patterns = lines.filter(isAffordable);
  return patterns.length === 0 ? undefined : ignore({ ignorecase, allowRelativePaths: true }).add(patterns);
}

/** For `exclude` in the config. Unlike Git, it understands a leading `./` and `{a,b}`, and the last match decides. */
export function excludeTest(root: string, exclude: readonly string[]): (path: string) => boolean {
  const lines = exclude.flatMap((pattern) => expandBraces(pattern.trim().replace(/^(!?)\.\//, '$1/')));
  const verdictOn = sourceIgnoreVerdict(root, lines);
  return (path) => verdictOn(path) === true;
}

/**
 * For a .sourceignore in `folder`. Undefined for a path that no pattern matches. The last match decides, so unlike Git,
 * Flux can re-include a file inside an ignored folder.
 */
export function sourceIgnoreVerdict(folder: string, lines: readonly string[]): (path: string) => boolean | undefined {
  const rules = lines.map((line) => ({
    isIgnored: !line.startsWith('!'),
    matches: ignoreTest(folder, [line.replace(/^!/, '')]),
  }));
  return (path) => rules.findLast(({ matches }) => matches(path))?.isIgnored;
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
  return isInGitignore(files, root, path);
}

/**
 * Whether an ignored manifest is the user's own copy of an example, in the form that `kubelab init` writes. It belongs to
 * the application, because `kubectl apply` on its folder sends it.
 */
export function isFilledExample(files: SourceFiles, path: string): boolean {
  if (files.text(`${path}.example`) === undefined) return false;
  return (
    files
      .text(`${folderOf(path)}/.gitignore`)
      ?.split(/\r?\n/)
      .includes(path.slice(folderOf(path).length)) === true
  );
}

/** It needs no checkout, so it also works in a downloaded copy of a repository. */
export function isInGitignore(files: SourceFiles, root: string, path: string): boolean {
  return foldersAbove(path).some(
    (above) => isBelow(above, root) && ignoreTest(above, files.text(`${above}/.gitignore`)?.split(/\r?\n/) ?? [])(path),
  );
}

/** The path need not exist, so any name but that of a manifest may be a folder's. */
function ignoreTest(folder: string, lines: readonly string[]): (path: string) => boolean {
  const patterns = gitPatterns(lines);
  return (path) =>
    patterns !== undefined &&
    path !== folder &&
    isBelow(path, folder) &&
    patterns.ignores(path.slice(folder.length + 1) + (MANIFEST_NAME.test(path) ? '' : '/'));
}

/**
 * A longer pattern can crash the matcher, and each `**` multiplies its time. Such a pattern is skipped.
 */
function isAffordable(pattern: string): boolean {
  return pattern.length <= MAX_PATTERN_LENGTH && pattern.split('**').length - 1 <= MAX_GLOBSTARS;
}
