// The folder of one kustomization, and the rules for the files and folders that it may name.
import { isUtf16 } from '../../../../base/text/file-text.ts';
import { withoutLogin } from '../../../../unix/http/url.ts';
import { isBelow } from '../../../rendering/is-below.ts';
import { utf8OnlyText } from '../../../rendering/utf8-only.ts';
import { splitDocuments } from '../../yaml-text.ts';
import type { Context, RemotePlace } from '../context.ts';
import { fail, refuse } from '../failure.ts';
import { type Source, type Spot, startOf } from '../tree/nodes.ts';

export interface Folder {
  readonly ctx: Context;
  readonly path: string;
  /** The folder whose kustomization names this one, and its entry there. */
  readonly parent?: Folder;
  readonly entry?: Spot;
  /** The top folder of the downloaded repository that contains it. */
  readonly repository?: string | undefined;
}

const REMOTE = /^(?:(?:git::)?(?:https?|ssh|git|file|oci):\/\/|[\w.-]+@[\w.-]+[:/]|github\.com[:/])/i;

export function pathIn(folder: string, entry: string): string {
  const steps = entry.startsWith('/') ? [''] : folder.replace(/\/$/, '').split('/');
  for (const step of entry.split('/')) {
    if (step === '..' && steps.length > 1) steps.pop();
    else if (step !== '' && step !== '.' && step !== '..') steps.push(step);
  }
  return steps.join('/') || '/';
}

function realPathOf({ files }: Context, path: string): string {
  return files.realPath?.(path) ?? path;
}

/** In a linked folder, `..` leads to the parent of the link's target. Otherwise the path stays as the user knows it. */
function pathOfEntry({ ctx, path }: Folder, entry: string): string {
  const written = pathIn(path, entry);
  if (!entry.includes('..')) return written;
  const meant = pathIn(realPathOf(ctx, path), entry);
  const [found, wanted] = [written, meant].map((each) => ctx.files.realPath?.(each));
  return found === wanted ? written : meant;
}

/** Whether the folder contains the file, and not only a link to it. */
export function isOwnFile({ ctx, path: folder, repository }: Folder, path: string): boolean {
  const real = ctx.files.realPath?.(path);
  if (ctx.options.readsAnyFile === true && repository === undefined) return true;
  return real === undefined ? isBelow(path, folder) : isBelow(real, realPathOf(ctx, folder));
}

export function isRemote(entry: string): boolean {
  return REMOTE.test(entry);
}

/** Undefined for a local entry. */
function remotePlace({ options }: Context, entry: string): RemotePlace | undefined {
  if (!isRemote(entry)) return undefined;
  const advice = 'only kubectl and kustomize in the terminal download it. Copy it into a folder, and name that folder.';
  return (
    options.placeOf?.(entry) ??
    refuse(`cannot read '${withoutLogin(entry)}': ${advice}`, undefined, {
      type: 'remote base',
      name: withoutLogin(entry),
    })
  );
}

export function isFolder(folder: Folder, entry: string): boolean {
  return folder.ctx.files.names(pathOfEntry(folder, entry)) !== undefined;
}

/** The path of a file that the kustomization may read. */
export function allowedPath(folder: Folder, entry: string): string {
  const remote = remotePlace(folder.ctx, entry);
  if (remote !== undefined) return remote.path;
  const { files } = folder.ctx;
  const path = pathOfEntry(folder, entry);
  if (isOwnFile(folder, path)) return path;
  const isFile = files.names(path) === undefined && (files.realPath?.(path) ?? files.text(path)) !== undefined;
  if (!isFile) missingFile(folder, path);
  return fail(`security; file '${path}' is not in or below '${folder.path}'`);
}

export function readFile(folder: Folder, entry: string, through: Spot | undefined): Source {
  const path = allowedPath(folder, entry);
  const text = folder.ctx.files.text(path) ?? missingFile(folder, path);
  folder.ctx.countRead(text.length);
  const source = { path, text, through };
  // Simplified: kustomize drops the other documents without an error.
  if (text.includes('\n---') && isUtf16(folder.ctx.files.bytes(path) ?? '') && splitDocuments(text).length > 1)
    fail(`${path}: kustomize reads only the first document of a file in UTF-16. Save it as UTF-8`, startOf(source));
  return source;
}

/** For a file that does not go to kustomize's YAML parser, which alone reads UTF-16. */
export function asUtf8Only({ ctx }: Folder, source: Source): Source {
  return { ...source, text: utf8OnlyText(ctx.files, source.path) ?? source.text };
}

export function missingFile({ ctx }: Pick<Folder, 'ctx'>, path: string): never {
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (ctx.files.names(path) === undefined && ctx.options.isKeptOut?.(path) === true)
    refuse(`cannot read '${name}': the file is kept out of the repository`, undefined, { type: 'private file', name });
  return fail(ctx.files.names(path) === undefined ? notFound(ctx, path) : `'${path}' must resolve to a file`);
}

function notFound(ctx: Context, path: string): string {
  let absent = path;
  while (absent.lastIndexOf('/') > 0 && ctx.files.names(pathIn(absent, '..')) === undefined)
    absent = pathIn(absent, '..');
  return `evalsymlink failure on '${path}' : lstat ${absent}: no such file or directory`;
}

export function requireFolder(ctx: Context, path: string): void {
  if (ctx.files.names(path) !== undefined) return;
  const isFile = ctx.files.text(path) !== undefined;
  fail(
    `must build at directory: ${isFile ? `'${path}': file is not directory` : `not a valid directory: ${notFound(ctx, path)}`}`,
  );
}

/** The folder of a base or a component. */
export function openFolder(parent: Folder, entry: string, spot: Spot): Folder {
  const remote = remotePlace(parent.ctx, entry);
  if (entry === '') fail('new root cannot be empty');
  if (entry.startsWith('/')) fail(`new root '${entry}' cannot be absolute`);
  const { ctx } = parent;
  const path = remote?.path ?? pathOfEntry(parent, entry);
  const repository = remote?.root ?? parent.repository;
  requireFolder(ctx, path);
  const real = realPathOf(ctx, path);
  if (repository !== undefined && !isBelow(real, repository))
    fail(
      `security; bases in kustomizations found in cloned git repos must be within the repo, but base '${real}' is outside '${repository}'`,
    );
  for (let above: Folder | undefined = parent; above !== undefined; above = above.parent)
    if (isBelow(realPathOf(ctx, above.path), real))
      fail(`cycle detected: candidate root '${real}' contains visited root '${above.path}'`);
  ctx.countFolder();
  return { ctx, path, parent, entry: spot, repository };
}

/** The path from the folder at the top of the build. */
export function pathFromTop(folder: Folder, path: string): string {
  if (folder.parent !== undefined) return pathFromTop(folder.parent, path);
  const [from, to] = [folder.path.split('/').filter(Boolean), path.split('/').filter(Boolean)];
  let common = 0;
  while (common < from.length && from[common] === to[common]) common++;
  return [...from.slice(common).map(() => '..'), ...to.slice(common)].join('/');
}

/** The value of a scalar as a text of its own, such as an inline patch. */
export function inlineSource(text: string, spot: Spot): Source {
  return { path: spot.source.path, text, within: spot, through: spot.source.through };
}
