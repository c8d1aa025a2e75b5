// Reads the files, folders and zip archives that a teacher drops or chooses. Nothing leaves the computer.
import { decodeText } from '../../../lab-cluster/base/text/file-text.ts';
import { Archives, isArchive, isHidden, MAX_ENTRIES, sizeProblem } from '../../../lab-cluster/features/hand-in/class/archives.ts';
import type { GivenFile } from '../../../lab-cluster/features/hand-in/class/class-types.ts';

/** `file`: its name in the table. */
export type Found = { readonly file: string } & ({ readonly open: () => Promise<File> } | { readonly problem: string });

const UNREADABLE = 'The browser cannot read it. If it is a folder, drop it alone, or click “choose a folder”.';
const TOO_MANY = `The folder is too large: it may have ${MAX_ENTRIES} files and folders.`;

export function chosenFiles(files: readonly File[]): readonly Found[] {
  if (files.length > MAX_ENTRIES) return [{ file: files[0]?.webkitRelativePath.split('/')[0] ?? '', problem: TOO_MANY }];
  const shown = files.filter(({ webkitRelativePath: path }) => !isHidden(path.slice(path.indexOf('/'))));
  return shown.map((file) => ({ file: file.webkitRelativePath || file.name, open: async () => file }));
}

/** Call it during the event, because the browser empties the list afterwards. */
export async function droppedFiles(items: readonly DataTransferItem[]): Promise<readonly Found[]> {
  const found = items.map(async (item) => {
    const [entry, file] = [item.webkitGetAsEntry(), item.getAsFile()];
    if (entry?.isDirectory !== true) return chosenFiles(file === null ? [] : [file]);
    return filesBelow(entry).catch(() => [{ file: entry.name, problem: UNREADABLE }]);
  });
  return (await Promise.all(found)).flat();
}

export async function readFiles(found: readonly Found[], take: (given: GivenFile) => void): Promise<void> {
  const archives = new Archives();
  for (const each of found)
    for (const given of await read(each, archives).catch(() => [{ file: each.file, problem: UNREADABLE }])) take(given);
}

async function filesBelow(folder: FileSystemEntry): Promise<readonly Found[]> {
  const entries = [folder];
  for (const entry of entries) {
    if (!entry.isDirectory) continue;
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    // Each call gives only some of the entries.
    const next = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    for (let some = await next(); some.length > 0; some = await next())
      if (entries.push(...some.filter(({ name }) => !isHidden(name))) > MAX_ENTRIES) return [{ file: folder.name, problem: TOO_MANY }];
  }
  const files = entries.filter((entry): entry is FileSystemFileEntry => entry.isFile);
  if (files.length === 0) return [{ file: folder.name, problem: 'The folder has no files.' }];
  return files.map((entry) => ({
    file: entry.fullPath.slice(1),
    open: () => new Promise((resolve, reject) => entry.file(resolve, reject)),
  }));
}

async function read(found: Found, archives: Archives): Promise<readonly GivenFile[]> {
  if ('problem' in found) return [found];
  const [file, content] = [found.file, await found.open()];
  const problem = sizeProblem(file, content.size);
  if (problem !== undefined) return [{ file, problem }];
  const bytes = new Uint8Array(await content.arrayBuffer());
  return isArchive(file) ? archives.unpack(file, bytes) : [{ file, text: decodeText(bytes) }];
}
