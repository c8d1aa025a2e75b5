// The folder of one kustomization, and the rules for the files and folders that it may name.
// Simplified: symbolic links are not resolved, so a link to a file outside the folder is accepted.
import type { Context } from '../context.ts';
import { fail, refuse } from '../failure.ts';
import type { Source, Spot } from '../tree/nodes.ts';

export interface Folder {
  readonly ctx: Context;
  readonly path: string;
  /** The folder whose kustomization names this one, and its entry there. */
  readonly parent?: Folder;
  readonly entry?: Spot;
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

function isBelow(path: string, folder: string): boolean {
  return `${path}/`.startsWith(folder.endsWith('/') ? folder : `${folder}/`);
}

function refuseRemote(entry: string): void {
  // A URL can contain a password.
  const shown = entry.replace(/\/\/[^/]*@/, '//');
  if (REMOTE.test(entry))
    refuse(`cannot read '${shown}': the simulation has no internet access. Copy it into a folder, and name that folder.`);
}

export function isFolder({ ctx, path }: Folder, entry: string): boolean {
  return ctx.files.names(pathIn(path, entry)) !== undefined;
}

/** The path of a file that the kustomization may read. */
export function allowedPath(folder: Folder, entry: string): string {
  refuseRemote(entry);
  const path = pathIn(folder.path, entry);
  if (isBelow(path, folder.path) || folder.ctx.options.readsAnyFile === true) return path;
  if (folder.ctx.files.text(path) === undefined) missingFile(folder, path);
  return fail(`security; file '${path}' is not in or below '${folder.path}'`);
}

export function readFile(folder: Folder, entry: string, through: Spot | undefined): Source {
  const path = allowedPath(folder, entry);
  return { path, text: folder.ctx.files.text(path) ?? missingFile(folder, path), through };
}

export function missingFile({ ctx }: Pick<Folder, 'ctx'>, path: string): never {
  return fail(ctx.files.names(path) === undefined ? notFound(ctx, path) : `'${path}' must resolve to a file`);
}

function notFound(ctx: Context, path: string): string {
  let absent = path;
  while (absent.lastIndexOf('/') > 0 && ctx.files.names(pathIn(absent, '..')) === undefined) absent = pathIn(absent, '..');
  return `evalsymlink failure on '${path}' : lstat ${absent}: no such file or directory`;
}

export function requireFolder(ctx: Context, path: string): void {
  if (ctx.files.names(path) !== undefined) return;
  const isFile = ctx.files.text(path) !== undefined;
  fail(`must build at directory: ${isFile ? `'${path}': file is not directory` : `not a valid directory: ${notFound(ctx, path)}`}`);
}

/** The folder of a base or a component. */
export function openFolder(parent: Folder, entry: string, spot: Spot): Folder {
  refuseRemote(entry);
  if (entry === '') fail('new root cannot be empty');
  if (entry.startsWith('/')) fail(`new root '${entry}' cannot be absolute`);
  const path = pathIn(parent.path, entry);
  requireFolder(parent.ctx, path);
  for (let above: Folder | undefined = parent; above !== undefined; above = above.parent)
    if (isBelow(above.path, path)) fail(`cycle detected: candidate root '${path}' contains visited root '${above.path}'`);
  parent.ctx.countFolder();
  return { ctx: parent.ctx, path, parent, entry: spot };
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
