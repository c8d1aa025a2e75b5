// The archive of a release of etcd, from which administrators install etcdctl. Simplified: it holds only the two
// clients.
import { RELEASES } from '../../../api/shared/releases/release.ts';
import { BLOCK_BYTES, padded, writeHeader } from '../../../unix/archive/tar-header.ts';
import { compress } from '../../../unix/compress/gzip-format.ts';
import { BUILT_AT_S } from '../../../unix/files/base-image.ts';
import type { Bytes } from '../../../unix/open-file.ts';
import { programFile } from '../../../unix/system/executable.ts';

const ADDRESS =
  /^github\.com\/etcd-io\/etcd\/releases\/download\/(v(3\.\d+\.)\d{1,2})\/(etcd-\1-linux-amd64)\.tar\.gz$/;

/**
 * Only the minor releases of etcd that a cluster can have. Simplified: the clients report the version of their machine.
 */
export function etcdRelease(address: string): Bytes | undefined {
  const [, , minor = '', folder] = ADDRESS.exec(address) ?? [];
  if (folder === undefined || !RELEASES.some(({ table }) => table.images.etcd.startsWith(minor))) return undefined;
  const entries = ['etcdctl', 'etcdutl'].map((name) => {
    const content = programFile(name);
    const owner = { uid: 0, gid: 0, userName: 'root', groupName: 'root' };
    const file = { type: 'file', mode: 0o755, sizeBytes: content.length, modifiedAt: BUILT_AT_S, target: '' } as const;
    return writeHeader({ name: `${folder}/${name}`, ...file, ...owner }) + padded(content);
  });
  return [...compress(entries.join('') + '\0'.repeat(2 * BLOCK_BYTES))].join('');
}
