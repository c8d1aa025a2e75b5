// The documents of a built image in the formats of the OCI: its layers as tar archives, its configuration and its
// manifest.
import { hexOf } from '../../../../base/text/byte-text.ts';
import { digestOf } from '../../../../base/text/digest.ts';
import { BLOCK_BYTES, padded, writeHeader } from '../../../../unix/archive/tar-header.ts';
import { BUILT_AT_S } from '../../../../unix/files/base-image.ts';
import type { Bytes } from '../../../../unix/open-file.ts';
import { type ImageRecipe, type Layer, type LayerEntry, SCRATCH } from './built-image.ts';

export const MANIFEST_TYPE = 'application/vnd.oci.image.manifest.v1+json';
/** Begins the name of a file that stands for a removed one. */
export const WHITEOUT = '.wh.';
/** The field of a configuration that has what only kubelab needs. */
export const OWN_FIELD = 'kubelab';

export function digestOfBytes(bytes: Bytes): string {
  return `sha256:${hexOf(digestOf('sha256', bytes))}`;
}

export function layerOf(entries: readonly LayerEntry[]): Layer {
  const archive = tarOf(entries);
  return { digest: digestOfBytes(archive), archiveBytes: archive.length, entries };
}

/** Simplified: all files have the same date, so equal files give an equal digest. */
export function tarOf(entries: readonly LayerEntry[]): Bytes {
  const parts = entries.map(({ path, type, mode, uid, gid, content }) => {
    const name =
      type === 'removed' ? path.replace(/[^/]*$/, (last) => WHITEOUT + last) : type === 'folder' ? `${path}/` : path;
    const data = type === 'file' ? content : '';
    const owner = { mode, uid, gid, userName: '', groupName: '', modifiedAt: BUILT_AT_S };
    const target = type === 'link' ? content : '';
    return (
      writeHeader({
        ...owner,
        name: name.slice(1),
        type: type === 'removed' ? 'file' : type,
        sizeBytes: data.length,
        target,
      }) + padded(data)
    );
  });
  return parts.join('') + '\0'.repeat(2 * BLOCK_BYTES);
}

/** Simplified: one small layer with the name of the base stands for all of its layers. */
export function allLayers({ base, layers }: Pick<ImageRecipe, 'base' | 'layers'>): readonly Layer[] {
  if (base === SCRATCH) return layers;
  const content = `kubelab simulates the files of ${base}\n`;
  return [layerOf([{ path: '/simulated-base', type: 'file', mode: 0o644, uid: 0, gid: 0, content }]), ...layers];
}

export function manifestOf(configuration: Bytes, layers: readonly Layer[]): Bytes {
  return JSON.stringify({
    schemaVersion: 2,
    mediaType: MANIFEST_TYPE,
    config: {
      mediaType: 'application/vnd.oci.image.config.v1+json',
      digest: digestOfBytes(configuration),
      size: configuration.length,
    },
    layers: layers.map(({ digest, archiveBytes }) => ({
      mediaType: 'application/vnd.oci.image.layer.v1.tar',
      digest,
      size: archiveBytes,
    })),
  });
}
