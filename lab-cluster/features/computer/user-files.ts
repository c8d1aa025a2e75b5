// Copies the files that a user keeps on a simulated computer into plain data, and back.
import type { Files } from '../../unix/files/files.ts';
import type { Bytes } from '../../unix/program.ts';

/** A folder has neither `content` nor `target`. */
interface UserFile {
  readonly mode: number;
  readonly content?: Bytes;
  /** Of a symbolic link. */
  readonly target?: Bytes;
}

/** By absolute path. A folder comes before its files. */
export type UserFiles = Readonly<Record<Bytes, UserFile>>;

const SYSTEM_FOLDERS = new Set(['/bin', '/dev', '/etc', '/lib', '/proc', '/sbin', '/sys', '/usr']);

export function copyUserFiles(files: Files): UserFiles {
  const copy: Record<Bytes, UserFile> = {};
  const folders = [''];
  for (const folder of folders) {
    const names = files.list(folder || '/');
    for (const path of (names.ok ? names.value : []).map((name) => `${folder}/${name}`)) {
      const facts = SYSTEM_FOLDERS.has(path) ? undefined : files.linkFacts(path);
      if (facts?.ok !== true) continue;
      const { type, mode } = facts.value;
      const [content, target] = [
        type === 'file' ? files.readFile(path) : undefined,
        type === 'link' ? files.readLink(path) : undefined,
      ];
      if (content?.ok === true) copy[path] = { mode, content: content.value };
      if (target?.ok === true) copy[path] = { mode, target: target.value };
      if (type !== 'folder') continue;
      copy[path] = { mode };
      folders.push(path);
    }
  }
  return copy;
}

export function writeUserFiles(files: Files, copy: UserFiles): void {
  for (const [path, { mode, content, target }] of Object.entries(copy)) {
    if (target !== undefined) files.symbolicLink(target, path);
    else if (content === undefined) files.makeFolder(path);
    else files.writeFile(path, content);
    if (target === undefined) files.changeMode(path, mode);
  }
}
