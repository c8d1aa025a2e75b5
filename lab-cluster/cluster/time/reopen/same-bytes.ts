// Compares stored bytes with those of a repeated history. Another release may compress the same content differently.
import { latinOfBase64 } from '../../../base/text/base64.ts';

const GZIP_HEADER = '\x1f\x8b\x08';
/** The checksum and the size of the unpacked content. */
const GZIP_TRAILER_BYTES = 8;
/** Helm encodes its gzip data once more than a Secret needs. */
const MAX_ENCODINGS = 2;

/** Simplified: if several gzip files were joined into one, only the last one is compared. */
export function isSameContent(stored: string, reached: string): boolean {
  if (stored === reached) return true;
  if (!stored.startsWith(GZIP_HEADER) || !reached.startsWith(GZIP_HEADER)) return false;
  return stored.slice(-GZIP_TRAILER_BYTES) === reached.slice(-GZIP_TRAILER_BYTES);
}

/** For a value of a Secret or ConfigMap, which may be in base64. */
export function isSameValue(stored: string, reached: string, encodings = MAX_ENCODINGS): boolean {
  if (isSameContent(stored, reached)) return true;
  if (encodings === 0) return false;
  const [storedBytes, reachedBytes] = [latinOfBase64(stored), latinOfBase64(reached)];
  return storedBytes !== reachedBytes && isSameValue(storedBytes, reachedBytes, encodings - 1);
}
