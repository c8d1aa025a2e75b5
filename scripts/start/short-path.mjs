// Keeps the path of VS Code's socket within the limit of the system. VS Code creates it in its data folder.
import { lstatSync, mkdtempSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

/** That of macOS. Linux allows 107 bytes, and Windows uses a pipe. */
const MAX_SOCKET_BYTES = 103;
const LONGEST_SOCKET = '1.100.0-insider-main.sock';

/**
 * The folder itself, or else a link to it in a private temporary folder. The link is reused, so that the storage keeps
 * its path.
 */
export function shortDataPath(folder) {
  if (process.platform === 'win32' || fits(folder)) return folder;
  const note = `${folder}-link.txt`;
  try {
    const earlier = readFileSync(note, 'utf8');
    // After a restart, another user could have created a folder of that name.
    const isOwn = lstatSync(path.dirname(earlier)).uid === lstatSync(note).uid;
    if (isOwn && realpathSync(earlier) === realpathSync(folder)) return earlier;
  } catch {
    // This is the first start, or the system has removed its temporary files.
  }
  const parent = fits(path.join(tmpdir(), 'kubelab-XXXXXX/data')) ? tmpdir() : '/tmp';
  const link = path.join(mkdtempSync(path.join(parent, 'kubelab-')), 'data');
  symlinkSync(folder, link);
  writeFileSync(note, link);
  return link;
}

function fits(folder) {
  return Buffer.byteLength(path.join(folder, LONGEST_SOCKET)) < MAX_SOCKET_BYTES;
}
