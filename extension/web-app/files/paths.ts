// The folders of the page, and what follows from the path of a file. Pure.
import { posix } from '../../../lab-cluster/base/text/slash-paths.ts';
import { matchesGlob } from '../../../lab-cluster/base/text/glob.ts';
import { lessonLanguages } from '../../lessons/lesson-languages.ts';
import type { Uri } from '../values/api-values.ts';

/** The files of the playground. All tabs share them. */
export const WORKSPACE = '/workspace';
export const SHIPPED = '/extension';
/** Writing a file here downloads it. */
export const DOWNLOADS = '/downloads';
export const UPLOADS = '/uploads';

export function isWithin(folder: string, path: string): boolean {
  return `${path}/`.startsWith(`${folder}/`);
}

export const nameOf = (path: string): string => posix.basename(path);

export function parentOf(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

/** `a.yaml` becomes `a-2.yaml`. */
export function withSuffix(path: string, suffix: string): string {
  return path.replace(/(?:(?<!\/)\.[^./]*)?$/, (extension) => `-${suffix}${extension}`);
}

/** Whether a command in the terminal, such as `kubectl edit`, waits for this file (terminal/edit-file.ts). */
export function isEditedCopy(path: string): boolean {
  return matchesGlob('/storage/*/*/edited/**', path);
}

export function languageOf({ path }: Uri): string {
  if (matchesGlob('/in the cluster/**/*.yaml', path)) return 'kubelab-yaml';
  const ofLesson = lessonLanguages.languages.find(({ filenamePatterns }) =>
    filenamePatterns.some((glob) => matchesGlob(glob, path)),
  );
  return (
    ofLesson?.id ??
    (/\.ya?ml$/i.test(path)
      ? 'yaml'
      : path.endsWith('.md')
        ? 'markdown'
        : path.endsWith('.json')
          ? 'json'
          : 'plaintext')
  );
}

/** What the conditions of the extension's menus know about a file. */
export function menuKeys(uri: Uri): Record<string, unknown> {
  return {
    resourceLangId: languageOf(uri),
    resourceFilename: nameOf(uri.path),
    resourceExtname: posix.extname(uri.path),
    resourceScheme: uri.scheme,
    resourcePath: uri.path,
  };
}
