// Reads the files, folders and zip archives that a teacher drops or chooses. Nothing leaves the computer.
import { shownText } from '../../../lab-cluster/base/text/file-text.ts';
import {
  isArchive,
  isHidden,
  MAX_ENTRIES,
  sizeProblem,
} from '../../../lab-cluster/features/hand-in/class/file-limits.ts';
import type { ClassAction } from './protocol.ts';

/** `file`: its name in the table. */
export type Found = { readonly file: string } & ({ readonly open: () => Promise<File> } | { readonly problem: string });

const UNREADABLE = 'The browser cannot read it. If it is a folder, drop it alone, or click “choose a folder”.';
const TOO_MANY = `The folder is too large: it may have ${MAX_ENTRIES} files and folders.`;

export function chosenFiles(files: readonly File[]): readonly Found[] {
  if (files.length > MAX_ENTRIES)
    return [{ file: files[0]?.webkitRelativePath.split('/')[0] ?? '', problem: TOO_MANY }];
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

export async function readFiles(found: readonly Found[], send: (action: ClassAction) => void): Promise<void> {
  let isFirst = true;
  for (const each of found) {
    const { file } = each;
    const content = await read(each).catch(() => UNREADABLE);
    if (typeof content === 'string') send({ type: 'teach', action: 'add', given: { file, problem: content } });
    else if (isArchive(file)) {
      send({ type: 'teach', action: 'unpack', file, packed: content, isFirst });
      isFirst = false;
    } else send({ type: 'teach', action: 'add', given: { file, text: shownText(content) } });
  }
}

async function filesBelow(folder: FileSystemEntry): Promise<readonly Found[]> {
  const entries = [folder];
  for (const entry of entries) {
    if (!entry.isDirectory) continue;
    const reader = (entry as FileSystemDirectoryEntry).createReader();
    // Each call gives only some of the entries.
    const next = () => new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
    for (let some = await next(); some.length > 0; some = await next())
      if (entries.push(...some.filter(({ name }) => !isHidden(name))) > MAX_ENTRIES)
        return [{ file: folder.name, problem: TOO_MANY }];
  }
  const files = entries.filter((entry): entry is FileSystemFileEntry => entry.isFile);
  if (files.length === 0) return [{ file: folder.name, problem: 'The folder has no files.' }];
  return files.map((entry) => ({
    file: entry.fullPath.slice(1),
    open: () => new Promise((resolve, reject) => entry.file(resolve, reject)),
  }));
}

/** A text says why the file is not read. */
async function read(found: Found): Promise<Uint8Array | string> {
  if ('problem' in found) return found.problem;
  const content = await found.open();
  return sizeProblem(found.file, content.size) ?? new Uint8Array(await content.arrayBuffer());
}
