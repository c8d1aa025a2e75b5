// Opens and reads files, for tools that report folders, and that do not look at each line.
import type { Task } from '../../../base/sim/sim.ts';
import type { Attempt } from '../../files/files.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import type { ToolIo } from '../../text/tool-io.ts';

/** `-` is standard input. Fails with EISDIR for a folder, which others read as an empty file. */
export function openInput(io: ToolIo, path: Bytes): Attempt<OpenFile> {
  const facts = path === '-' ? undefined : io.process.files.facts(path);
  return facts?.ok === true && facts.value.type === 'folder' ? { ok: false, error: 'EISDIR' } : io.open(path);
}

/** Like `ToolIo.read`, which counts the work for lines of text. Copying bytes is faster. */
export function* readBytes(io: ToolIo, file: OpenFile, maxBytes?: number): Task<Bytes> {
  yield* io.flush();
  const bytes = yield* file.read(maxBytes);
  yield* io.process.work(1 + (bytes.length >> 14));
  return bytes;
}
