// tar: packs files into an archive, and unpacks them. `kubectl cp` uses it on both sides.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { openInput } from '../shared/open-input.ts';
import { packFiles } from '../shared/pack-files.ts';
import { unpackArchive } from '../shared/unpack-archive.ts';
import { limitError } from '../../unsimulated.ts';

const LETTERS = 'cxtf:C:vOmokZzJjahpX:T:S:N:Rn';
const LONG = {
  create: 'c',
  extract: 'x',
  get: 'x',
  list: 't',
  file: 'f',
  directory: 'C',
  verbose: 'v',
  gzip: 'z',
  gunzip: 'z',
  'to-stdout': 'O',
  touch: 'm',
  'keep-old-files': 'k',
  overwrite: 'h',
  'same-permissions': 'p',
  'preserve-permissions': 'p',
  'no-same-owner': 'o',
  exclude: 'X',
  'strip-components': 'S',
  'no-recursion': 'n',
};

export const tar = defineTool({
  names: ['tar'],
  run: textTool({
    options: {
      letters: LETTERS,
      ignored: 'NRT',
      long: LONG,
      prepare: withDashes,
    },
    gnuErrorCode: 2,
    usage: 'c|x|t [-zahmvokO] [-f TARFILE] [-C DIR] [FILE]...',
    *run(io, options) {
      const action = options.given.find(({ letter }) => 'cxt'.includes(letter))?.letter;
      if (action === undefined) throw new UsageFailure('');
      for (const letter of ['Z', 'J', 'j'])
        if (options.has(letter)) throw limitError(`compression with -${letter}`, (message) => new ToolFailure(message));
      const archive = options.value('f') ?? '-';
      return action === 'c' ? yield* create(io, archive, options) : yield* read(io, archive, options, action === 't');
    },
  }),
});

/** A first word without a dash has only letters. Their values follow in order, as in `tar Cxzf /usr/local a.tgz`. */
function withDashes([first = '', ...rest]: readonly Bytes[]): readonly Bytes[] {
  if (first === '' || first.startsWith('-')) return [first, ...rest];
  const options = first
    .split('')
    .flatMap((letter) => [`-${letter}`, ...rest.splice(0, LETTERS.includes(`${letter}:`) ? 1 : 0)]);
  return [...options, ...rest];
}

function* create(io: ToolIo, archive: Bytes, options: Options): Task<number> {
  if (options.operands.length === 0) throw new ToolFailure('empty archive');
  const { files, descriptors } = io.process;
  const opened = archive === '-' ? undefined : files.open(archive, { write: true, create: true, truncate: true });
  if (opened?.ok === false) throw new ToolFailure(`can't open '${archive}': ${errorText(opened.error)}`);
  const output = opened?.ok === true ? opened.value : descriptors.get(1);
  const folder = options.value('C');
  const inFolder = folder === undefined ? io.process.folder : enter(io, folder);
  const isCompressed = options.has('z') || (options.has('a') && /\.t?gz$/.test(archive));
  const isDone = yield* packFiles(io, options.operands, {
    folder: inFolder,
    isCompressed,
    isVerbose: options.has('v'),
    followsLinks: options.has('h'),
    isRecursive: !options.has('n'),
    excluded: options.values('X'),
    *write(bytes) {
      const written = yield* output?.write(bytes) ?? noOutput();
      if (!written.ok) throw new ToolFailure(`write error: ${errorText(written.error)}`);
    },
    // Names must not get into an archive on standard output.
    showName: (name) => (archive === '-' ? io.process.complain(`${name}\n`) : printLater(io, name)),
  });
  if (isDone) return 0;
  yield* io.complain('error exit delayed from previous errors');
  return io.isGnu ? 2 : 1;
}

function* read(io: ToolIo, archive: Bytes, options: Options, isList: boolean): Task<number> {
  const input = openInput(io, archive);
  if (!input.ok) throw new ToolFailure(`can't open '${archive}': ${errorText(input.error)}`);
  const folder = options.value('C');
  return yield* unpackArchive(io, input.value, {
    folder: folder === undefined ? io.process.folder : enter(io, folder),
    isList,
    isVerbose: options.has('v'),
    toOutput: options.has('O'),
    keepsTimes: !options.has('m'),
    keepsOwner: !options.has('o') && io.process.uid === 0,
    keepsExisting: options.has('k'),
    stripped: Number(options.value('S') ?? 0),
    wanted: options.operands.map((name) => name.replace(/(?<=.)(?<!.\/)\/+$/, '')),
    excluded: options.values('X'),
  });
}

function enter(io: ToolIo, folder: Bytes): Bytes {
  const path = io.process.files.resolve(folder);
  const names = path.ok ? io.process.files.facts(path.value) : path;
  if (path.ok && names.ok && names.value.type === 'folder') return path.value;
  throw new ToolFailure(`can't change directory to '${folder}': ${errorText(names.ok ? 'ENOTDIR' : names.error)}`);
}

function* printLater(io: ToolIo, name: Bytes): Task<void> {
  io.print(`${name}\n`);
}

function* noOutput(): Task<{ readonly ok: false; readonly error: 'EBADF' }> {
  return { ok: false, error: 'EBADF' };
}
