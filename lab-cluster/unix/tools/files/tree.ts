// tree: draws folders with their content.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../bytes.ts';
import type { Bytes } from '../../program.ts';
import { parseCount } from '../../text/numbers.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

interface Drawing {
  readonly io: ToolIo;
  readonly options: Options;
  folders: number;
  files: number;
}

const run = textTool({
  options: { letters: 'adfL:n<>', long: { dirsfirst: '<', noreport: '>' } },
  usage: '[-adf] [-L LEVELS] [--dirsfirst] [--noreport] [FOLDER]...',
  *run(io, options) {
    const levels = options.has('L') ? parseCount(options.value('L') ?? '') : Number.POSITIVE_INFINITY;
    if (levels === 0) throw new ToolFailure('Invalid level, must be greater than 0.');
    const drawing: Drawing = { io, options, folders: 0, files: 0 };
    for (const path of options.operands.length === 0 ? ['.'] : options.operands) {
      const listed = io.process.files.list(path);
      io.print(`${path}${listed.ok ? '' : '  [error opening dir]'}\n`);
      io.hasFailed ||= !listed.ok;
      // The tree of busybox does not count the topmost folder.
      if (io.isGnu && listed.ok && listed.value.length > 0) drawing.folders++;
      yield* drawFolder(drawing, path.replace(/\/$/, ''), '', levels);
    }
    const { folders, files } = drawing;
    const ofFiles = options.has('d') ? '' : `, ${files} file${files === 1 ? '' : 's'}`;
    if (!options.has('>')) io.print(`\n${folders} director${folders === 1 ? 'y' : 'ies'}${ofFiles}\n`);
    return io.hasFailed ? 2 : 0;
  },
});

export const tree = defineTool({ names: ['tree'], folder: '/usr/bin', run });

function* drawFolder(drawing: Drawing, folder: Bytes, indent: string, levels: number): Task<void> {
  const { io, options } = drawing;
  const { files } = io.process;
  const listed = files.list(`${folder}/`);
  const entries = (listed.ok ? listed.value : [])
    .map((name) => {
      const facts = files.facts(`${folder}/${name}`);
      return { name, path: `${folder}/${name}`, isFolder: facts.ok && facts.value.type === 'folder' };
    })
    .filter(({ name, isFolder }) => (options.has('a') || !name.startsWith('.')) && (isFolder || !options.has('d')));
  if (options.has('<')) entries.sort((a, b) => Number(b.isFolder) - Number(a.isFolder));
  yield* io.process.work(entries.length);
  for (const [at, { name, path, isFolder }] of entries.entries()) {
    const isLast = at === entries.length - 1;
    const link = files.readLink(path);
    io.print(
      `${toBytes(indent + (isLast ? '└── ' : '├── '))}${options.has('f') ? path : name}${link.ok ? ` -> ${link.value}` : ''}\n`,
    );
    if (io.isFull) yield* io.flush();
    drawing[isFolder ? 'folders' : 'files']++;
    if (isFolder && !link.ok && levels > 1)
      yield* drawFolder(drawing, path, indent + (isLast ? '    ' : '│   '), levels - 1);
  }
}
