// Reads a source file that the real tool takes as bytes or as UTF-8, such as a template or an env file.
import { decodeUtf8Only, isUtf16 } from '../../base/text/file-text.ts';
import type { SourceFiles } from './rendering.ts';

/** Like `files.text`, except that UTF-16 keeps its bytes. */
export function utf8OnlyText(files: SourceFiles, path: string): string | undefined {
  const bytes = files.bytes(path);
  return bytes !== undefined && isUtf16(bytes) ? decodeUtf8Only(bytes) : files.text(path);
}
