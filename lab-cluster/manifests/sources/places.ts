// Small functions about places in the user's files, and about the lines of a text.
import type { Range } from '../validation/field-ranges.ts';
import type { Problem, TextChange } from '../validation/manifest-types.ts';
import { lineAt } from '../validation/picture/excerpt.ts';
import type { Place, SourceFiles } from '../../clients/rendering/rendering.ts';

export function relativePath(folder: string, path: string): string {
  const [from, to] = [folder.split('/'), path.split('/')];
  const different = from.findIndex((step, at) => step !== to[at]);
  const shared = different < 0 ? from.length : different;
  return [...from.slice(shared).map(() => '..'), ...to.slice(shared)].join('/') || (to.at(-1) ?? '');
}

/** Every place in a packed chart is the archive itself, which an editor cannot show. */
export function isPacked({ path }: Pick<Place, 'path'>): boolean {
  return /\.(?:tgz|tar\.gz)$/.test(path);
}

export function fileText(files: SourceFiles, place: Pick<Place, 'path'>): string {
  return isPacked(place) ? '' : (files.text(place.path) ?? '');
}

export function textAt(files: SourceFiles, place: Place): string {
  return fileText(files, place).slice(place.start, place.end);
}

export function isSamePlace(left: Place, right: Place): boolean {
  return left.path === right.path && left.start === right.start;
}

/** For example `values.yaml, line 4`. */
export function placeName(files: SourceFiles, folder: string, place: Place): string {
  const name = relativePath(folder, place.path);
  return isPacked(place) ? name : `${name}, line ${lineAt(fileText(files, place), place.start)}`;
}

/** The line with this offset, without its indentation and its trailing white space. */
export function lineAround(text: string, offset: number): Range {
  const from = offset === 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  const newline = text.indexOf('\n', offset);
  const line = text.slice(from, newline < 0 ? text.length : newline).trimEnd();
  return { start: from + line.length - line.trimStart().length, end: from + line.length };
}

export function changed(text: string, change: TextChange): string {
  return text.slice(0, change.start) + change.text + text.slice(change.end);
}

/** The command that does the same with an overlay, whose build has read `paths`. `kubectl -k` cannot render charts. */
export function overlayCommand(verb: string, folder: string, paths: readonly string[]): string {
  const hasCharts = paths.some((path) => path.endsWith('/Chart.yaml'));
  return hasCharts ? `kustomize build --enable-helm ${folder} | kubectl ${verb} -f -` : `kubectl ${verb} -k ${folder}`;
}

/** Adds a sentence to a message that may lack its full stop. */
export function withNote(message: string, note: string | undefined): string {
  return note === undefined ? message : `${message.trimEnd().replace(/(?<![.?!])$/, '.')} ${note}`;
}

/** Changes the message and the explanation alike. */
export function reworded<T extends Problem>(problem: T, change: (text: string) => string): T {
  return {
    ...problem,
    message: change(problem.message),
    ...(problem.explanation && { explanation: change(problem.explanation) }),
  };
}
