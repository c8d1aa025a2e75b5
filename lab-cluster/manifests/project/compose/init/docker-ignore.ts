// Keeps the file with the private values out of the images. A `COPY . .` would take it along, and a push publish it.
import { isBelow } from '../../../../clients/rendering/is-below.ts';
import { nameOf } from '../../../sources/source-of.ts';
import { folderOf } from '../../../validation/warnings/folders.ts';
import type { Repository } from '../../images/repository.ts';
import type { ComposeBuild } from '../service-settings.ts';
import type { Conversion } from './conversion.ts';

/** A text for the end of a file. */
export interface Addition {
  readonly path: string;
  readonly text: string;
}

export function dockerIgnoreLines(
  builds: readonly ComposeBuild[],
  secrets: string,
  { root, files }: Repository,
): readonly Addition[] {
  const additions = builds.flatMap(({ context, dockerfile }) => {
    if (!isBelow(secrets, context) || !isBelow(context, root)) return [];
    const own = `${dockerfile}.dockerignore`;
    const path = files.text(own) === undefined ? `${context}/.dockerignore` : own;
    const [text = '', line] = [files.text(path), secrets.slice(context.length + 1)];
    const lines = text.split('\n').map((each) => each.trim().replace(/^\/|\/$/g, ''));
    if (lines.includes(line) || lines.includes(folderOf(line))) return [];
    const end = text.includes('\r\n') ? '\r\n' : '\n';
    return { path, text: `${text === '' || text.endsWith('\n') ? '' : end}${line}${end}` };
  });
  return [...new Map(additions.map((addition) => [addition.path, addition])).values()];
}

/** A link may lead to any file of the user's computer, so nothing is appended to it. */
export function linkProblem(additions: readonly Addition[], conversion: Conversion): string | undefined {
  const { files } = conversion.repository;
  const link = additions.find(({ path }) => {
    const [real, folder] = [files.realPath?.(path), folderOf(path)];
    const isListed = files.names(folder)?.includes(nameOf(path)) === true;
    const isMoved = real !== undefined && real !== `${files.realPath?.(folder)}/${nameOf(path)}`;
    return isListed && (isMoved || files.text(path) === undefined);
  });
  if (link === undefined) return undefined;
  return `${conversion.shown(link.path)} isn't a plain file, so nothing was written. Add the line ${link.text.trim()} to it, so that your image doesn't get your passwords`;
}
