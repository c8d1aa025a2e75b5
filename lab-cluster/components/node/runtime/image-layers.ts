// Unpacks the layers of a built image on top of the files of its base.
import { BUILT_AT_S } from '../../../unix/files/base-image.ts';
import type { Files } from '../../../unix/files/files.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import type { Volume } from '../../../unix/files/volume.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import type { LayerEntry } from '../images/built/built-image.ts';

export function unpackEntries(volume: Volume, entries: readonly LayerEntry[]): void {
  const files = filesOf(volume, { nowS: BUILT_AT_S });
  for (const { path, type, mode, uid, gid, content } of entries) {
    const old = files.linkFacts(path);
    if (old.ok && !(type === 'folder' && old.value.type === 'folder')) removeAll(files, path);
    if (type === 'removed') continue;
    if (type === 'folder') files.makeFolder(path);
    else if (type === 'link') files.symbolicLink(content, path);
    else files.writeFile(path, content);
    files.changeOwner(path, { uid, gid }, 'link');
    if (type !== 'link') files.changeMode(path, mode);
  }
}

function removeAll(files: Files, path: Bytes): void {
  if (files.remove(path).ok) return;
  const names = files.list(path);
  for (const name of names.ok ? names.value : []) removeAll(files, `${path}/${name}`);
  files.removeFolder(path);
}
