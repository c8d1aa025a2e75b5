// Reads a source file that the real tool takes as bytes or as UTF-8, such as a template or an env file.
import { isUtf16, sourceTextAsUtf8 } from '../../base/text/file-text.ts';
import type { SourceFiles } from './rendering.ts';

/** Like `files.text`, except that UTF-16 keeps its bytes. */
export function utf8OnlyText(files: SourceFiles, path: string): string | undefined {
  const bytes = files.bytes(path);
  return bytes !== undefined && isUtf16(bytes) ? sourceTextAsUtf8(bytes) : files.text(path);
}
