// Reads the text files of a folder on this computer: all of them, or those that a command line names.
import { host } from '#host';
import { posix } from '../../lab-cluster/base/text/slash-paths.ts';
import type { LessonFolder } from '../../lab-cluster/index.ts';
import { PathCheck } from '../terminal/real-folder.ts';
import { isInside } from './folder-paths.ts';
import { continuedFolder, joinedWith, MAX_MILESTONES } from '../../lab-cluster/features/paths/milestone-chain.ts';

const maxFiles = 1000;
const maxFileBytes = 4_000_000;
/** In a browser, each file may be a request. */
const filesAtOnce = 32;

/** By path with `/`. Leaves out hidden files, binary files and links, which could lead outside the folder. */
export async function readFolder(folder: string): Promise<LessonFolder> {
  const files = new Map<string, string>();
  const textOf = async (file: string): Promise<string | undefined> =>
    (await host.files.sizeOf(file)) > maxFileBytes ? undefined : host.files.readSource(file);
  const visit = async (below: string): Promise<void> => {
    const entries = (await host.files.list(host.path.join(folder, below))).filter(
      ({ name }) => !name.startsWith('.') && name !== 'node_modules',
    );
    for (let first = 0; first < entries.length; first += filesAtOnce) {
      const part = entries.slice(first, first + filesAtOnce).map(async ({ name, type }) => {
        return {
          name: posix.join(below, name),
          type,
          text: type === 'file' ? await textOf(host.path.join(folder, below, name)) : undefined,
        };
      });
      for (const { name, type, text } of await Promise.all(part)) {
        if (type === 'folder') await visit(name);
        if (text?.includes('\0') === false) files.set(name, text);
        if (files.size > maxFiles) throw new Error(`${folder} has more than ${maxFiles} files`);
      }
    }
  };
  await visit('');
  return Object.fromEntries(files);
}

/** With the milestones that it continues. `typed`: the text of a lesson.yaml with changes that are not saved. */
export async function readLessonFolder(folder: string, typed?: string, depth = 1): Promise<LessonFolder> {
  const own = { ...(await readFolder(folder)), ...(typed !== undefined && { 'lesson.yaml': typed }) };
  const name = depth < MAX_MILESTONES ? continuedFolder(own) : undefined;
  if (name === undefined) return own;
  const before = host.path.join(host.path.dirname(folder), name);
  if (!(await host.files.exists(host.path.join(before, 'lesson.yaml')))) return own;
  return joinedWith(own, await readLessonFolder(before, undefined, depth + 1));
}

/**
 * The files below `folder` that a command line names. A folder after `-f` stands for the manifests in it, as for
 * kubectl. Follows no link.
 */
export async function filesOfLine(folder: string, line: string): Promise<LessonFolder> {
  const words = (line.match(/'[^']*'|"[^"]*"|[^\s=|;<>]+/g) ?? []).map((word) => word.replace(/^['"]|['"]$/g, ''));
  const files = new Map<string, string>();
  const disk = host.folder(folder);
  const check = new PathCheck(disk);
  for (const [index, word] of words.entries()) {
    const isManifests = ['-f', '--filename'].includes(words[index - 1] ?? '');
    const inside = isManifests ? await disk.list(word).catch(() => []) : [];
    for (const name of [
      word,
      ...inside.filter((each) => /\.(?:ya?ml|json)$/.test(each)).map((each) => `${word}/${each}`),
    ]) {
      const file = host.path.join(folder, name);
      if (!isInside(folder, file)) continue;
      const relative = host.path.relative(folder, file).replaceAll(host.path.sep, '/');
      const facts = await disk.facts(relative);
      if (facts?.type !== 'file' || facts.sizeBytes > maxFileBytes) continue;
      const text = await check
        .allow(relative)
        .then(() => host.files.readSource(file))
        .catch(() => undefined);
      if (text !== undefined) files.set(relative, text);
    }
  }
  return Object.fromEntries(files);
}
