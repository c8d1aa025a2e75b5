// Reads the text files of a folder on this computer: all of them, or those that a command line names.
import { readdir, readFile, stat } from 'node:fs/promises';
import * as path from 'node:path';
import type { LessonFolder } from '../../lab-cluster/index.ts';
import { DiskFolder } from '../terminal/disk-folder.ts';
import { PathCheck } from '../terminal/real-folder.ts';
import { isInside } from './folder-paths.ts';

const maxFiles = 1000;
const maxFileBytes = 4_000_000;

/** By path with `/`. Leaves out hidden files, binary files and links, which could lead outside the folder. */
export async function readFolder(folder: string): Promise<LessonFolder> {
  const files = new Map<string, string>();
  const visit = async (below: string): Promise<void> => {
    for (const entry of await readdir(path.join(folder, below), { withFileTypes: true })) {
      const name = path.posix.join(below, entry.name);
      const file = path.join(folder, name);
      if (entry.name.startsWith('.') || entry.name === 'node_modules') continue;
      if (entry.isDirectory()) await visit(name);
      if (!entry.isFile() || (await stat(file)).size > maxFileBytes) continue;
      const bytes = await readFile(file);
      if (!bytes.includes(0)) files.set(name, bytes.toString());
      if (files.size > maxFiles) throw new Error(`${folder} has more than ${maxFiles} files`);
    }
  };
  await visit('');
  return Object.fromEntries(files);
}

/** The files below `folder` that a command line names. A folder after `-f` stands for the manifests in it, as for kubectl. Follows no link. */
export async function filesOfLine(folder: string, line: string): Promise<LessonFolder> {
  const words = (line.match(/'[^']*'|"[^"]*"|[^\s=|;<>]+/g) ?? []).map((word) => word.replace(/^['"]|['"]$/g, ''));
  const files = new Map<string, string>();
  const disk = new DiskFolder(folder);
  const check = new PathCheck(disk);
  for (const [index, word] of words.entries()) {
    const isManifests = ['-f', '--filename'].includes(words[index - 1] ?? '');
    const inside = isManifests ? await readdir(path.join(folder, word)).catch(() => []) : [];
    for (const name of [word, ...inside.filter((each) => /\.(?:ya?ml|json)$/.test(each)).map((each) => `${word}/${each}`)]) {
      const file = path.join(folder, name);
      if (!isInside(folder, file)) continue;
      const relative = path.relative(folder, file).replaceAll(path.sep, '/');
      const facts = await disk.facts(relative);
      if (facts?.type !== 'file' || facts.sizeBytes > maxFileBytes) continue;
      const text = await check
        .allow(relative)
        .then(() => readFile(file, 'utf8'))
        .catch(() => undefined);
      if (text !== undefined) files.set(relative, text);
    }
  }
  return Object.fromEntries(files);
}
