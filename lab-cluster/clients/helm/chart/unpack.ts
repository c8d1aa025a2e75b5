// Reads the files of a packed chart. Models pkg/chart/loader/archive.
import { sourceTextAsUtf8 } from '../../../base/text/file-text.ts';
import { stringOfBytes } from '../../../base/text/utf8.ts';
import { TarReader } from '../../../unix/archive/tar-reader.ts';
import { decompress, GZIP_START } from '../../../unix/compress/gzip-format.ts';
import { DamagedData } from '../../../unix/compress/inflate.ts';
import { quoted } from '../../go-template/strings.ts';
import { ChartError, type ChartFile } from './chart.ts';

export const MAX_FILE_BYTES = 5 * 1024 * 1024;
export const MAX_CHART_BYTES = 100 * 1024 * 1024;

/**
 * `archive` has one character for each byte. `budget` counts what an archive and those inside it may still unpack.
 * Throws a ChartError.
 */
export function unpack(archive: string, path: string, budget: { bytes: number }): readonly ChartFile[] {
  if (!archive.startsWith(GZIP_START)) throw new ChartError(archive === '' ? 'EOF' : 'gzip: invalid header');
  const parts = decompress(archive);
  const reader = new TarReader(function* () {
    for (let part = parts.next(); part.done !== true; part = parts.next()) {
      budget.bytes -= part.value.length;
      if (budget.bytes < 0)
        throw new ChartError(`decompressed chart is larger than the maximum size ${MAX_CHART_BYTES}`);
      if (part.value !== '') return part.value;
    }
    return '';
  });
  try {
    return filesOf(reader, path);
  } catch (error) {
    if (!(error instanceof DamagedData)) throw error;
    throw new ChartError(error.message.startsWith('unexpected end') ? 'unexpected EOF' : 'flate: corrupt input');
  }
}

function filesOf(reader: TarReader, path: string): readonly ChartFile[] {
  const files: ChartFile[] = [];
  for (
    let step = resultOf(reader.next());
    step.kind !== 'end' && step.kind !== 'empty';
    step = resultOf(reader.next())
  ) {
    if (step.kind !== 'entry')
      throw new ChartError(step.kind === 'short' ? 'unexpected EOF' : 'archive/tar: invalid tar header');
    const written = stringOfBytes(step.entry.name);
    if (step.entry.sizeBytes > MAX_FILE_BYTES)
      throw new ChartError(
        `decompressed chart file ${quoted(written)} is larger than the maximum file size ${MAX_FILE_BYTES}`,
      );
    const content = resultOf(reader.content(step.entry.sizeBytes));
    if (content === undefined) throw new ChartError('unexpected EOF');
    if (step.entry.type !== 'folder')
      files.push({ name: nameOf(written), text: sourceTextAsUtf8(content), path, offset: undefined });
  }
  if (files.length === 0) throw new ChartError('no files in chart archive');
  return files;
}

/** The reader never waits here, because the whole archive is in memory. */
function resultOf<T>(task: Generator<unknown, T>): T {
  return task.next().value as T;
}

/** The name without the chart's folder. */
function nameOf(written: string): string {
  const [, ...inside] = written.split(written.includes('\\') ? '\\' : '/');
  // A name from Windows can have both separators.
  const parts = inside.join('/').split('/');
  if (parts[0] === '' && parts.length > 1) throw new ChartError('chart illegally contains absolute paths');
  const kept: string[] = [];
  for (const part of parts) {
    if (part === '..' && kept.length > 0 && kept.at(-1) !== '..') kept.pop();
    else if (part !== '' && part !== '.') kept.push(part);
  }
  const name = kept.join('/');
  if (name === '')
    throw new ChartError(`chart illegally contains content outside the base directory: ${quoted(written)}`);
  if (name.startsWith('..')) throw new ChartError('chart illegally references parent directory');
  if (/^[a-z]:\//i.test(name)) throw new ChartError('chart contains illegally named files');
  return name;
}
