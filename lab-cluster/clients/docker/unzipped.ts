// Unpacks content that may be compressed with gzip.
import { MAX_IMAGE_BYTES } from '../../components/node/images/built/built-image.ts';
import { decompress, GZIP_START } from '../../unix/compress/gzip-format.ts';
import { DamagedData } from '../../unix/compress/inflate.ts';
import type { Bytes } from '../../unix/program.ts';

/** Other content stays as it is. Undefined if it is damaged, or much larger than an image can be. */
export function unzipped(content: Bytes): Bytes | undefined {
  if (!content.startsWith(GZIP_START)) return content;
  let result = '';
  try {
    for (const part of decompress(content)) if ((result += part).length > 4 * MAX_IMAGE_BYTES) return undefined;
  } catch (error) {
    if (error instanceof DamagedData) return undefined;
    throw error;
  }
  return result;
}
