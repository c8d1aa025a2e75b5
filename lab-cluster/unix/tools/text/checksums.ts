// md5sum, sha1sum and sha256sum: print digests of files, and check them.
import type { Task } from '../../../base/sim/sim.ts';
import { hexOf } from '../../../base/text/byte-text.ts';
import { createDigest, type DigestName } from '../../../base/text/digest.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { openInput, readBytes } from '../shared/open-input.ts';

const LINE = /^([0-9a-fA-F]+) [ *](.+)$/;

const functions: Readonly<Record<Bytes, DigestName>> = { md5sum: 'md5', sha1sum: 'sha1', sha256sum: 'sha256' };

export const checksums = defineTool({
  names: ['md5sum', 'sha1sum', 'sha256sum'],
  run: textTool({
    options: { letters: 'cswb', long: { check: 'c', status: 's', warn: 'w', binary: 'b' } },
    usage: '[-c[sw]] [FILE]...',
    *run(io, options) {
      const paths = options.operands.length === 0 ? ['-'] : options.operands;
      let exitCode = 0;
      for (const path of paths) {
        if (options.has('c')) {
          if (!(yield* check(io, path, options))) exitCode = 1;
          continue;
        }
        const digest = yield* digestOf(io, path);
        if (digest === undefined) exitCode = 1;
        else io.print(`${digest}  ${path}\n`);
      }
      return exitCode;
    },
  }),
});

function* digestOf(io: ToolIo, path: Bytes): Task<Bytes | undefined> {
  const file = openInput(io, path);
  if (!file.ok) {
    yield* io.complain(`can't ${file.error === 'EISDIR' ? 'read' : 'open'} '${path}': ${errorText(file.error)}`);
    return undefined;
  }
  const hash = createDigest(functions[io.name] ?? 'sha256');
  for (;;) {
    const bytes = yield* readBytes(io, file.value);
    if (bytes === '') return hexOf(hash.finish());
    hash.add(bytes);
    yield* io.process.work(bytes.length >> 10);
  }
}

/** Compares with a list of digests and names. */
function* check(io: ToolIo, list: Bytes, options: Options): Task<boolean> {
  const file = openInput(io, list);
  if (!file.ok) throw new ToolFailure(`${list}: ${errorText(file.error)}`);
  const lines = (yield* io.readAll(file.value)).split('\n').filter((line) => line !== '');
  let failed = 0;
  for (const line of lines) {
    const [, expected = '', path = ''] = LINE.exec(line) ?? [];
    const isEqual = path !== '' && (yield* digestOf(io, path)) === expected.toLowerCase();
    if (!isEqual) failed++;
    if (!options.has('s') && path !== '') io.print(`${path}: ${isEqual ? 'OK' : 'FAILED'}\n`);
  }
  if (failed > 0 && !options.has('s'))
    yield* io.complain(`WARNING: ${failed} of ${lines.length} computed checksums did NOT match`);
  return failed === 0 && lines.length > 0;
}
