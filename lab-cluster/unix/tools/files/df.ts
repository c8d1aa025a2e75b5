// df: prints how full the file systems are.
import { errorText } from '../../files/error-text.ts';
import type { MountFacts } from '../../files/files.ts';
import type { Bytes } from '../../program.ts';
import { textTool } from '../../text/tool-io.ts';
import { byToolkit, defineTool } from '../../tool.ts';
import { gnuDf } from '../gnu/df.ts';
import { noteSizeLimit } from '../shared/size-limit-note.ts';
import { humanSize } from '../shared/sizes.ts';

/** File systems without space of their own, which df leaves out. */
const WITHOUT_SPACE = ['proc', 'sysfs', 'cgroup2'];

export const df = defineTool({
  names: ['df'],
  run: byToolkit({
    gnu: gnuDf,
    busybox: textTool({
      options: {
        letters: 'PkmhTaiB:t:',
        ignored: 'i',
        long: { 'human-readable': 'h', 'print-type': 'T', type: 't', portability: 'P' },
      },
      usage: '[-PkmhTai] [-B SIZE] [-t TYPE] [FILESYSTEM]...',
      *run(io, options) {
        const { files } = io.process;
        const all = files.mounts();
        let exitCode = 0;
        let mounts: readonly MountFacts[] = all.filter(({ type }) => options.has('a') || !WITHOUT_SPACE.includes(type));
        if (options.operands.length > 0) {
          const found: MountFacts[] = [];
          for (const path of options.operands) {
            const facts = files.facts(path);
            const mount = facts.ok ? all.findLast(({ device }) => device === facts.value.device) : undefined;
            if (mount !== undefined) found.push(mount);
            if (facts.ok) continue;
            yield* io.complain(`${path}: ${errorText(facts.error)}`);
            exitCode = 1;
          }
          mounts = found;
        }
        const wantedType = options.value('t');
        if (wantedType !== undefined) mounts = mounts.filter(({ type }) => type === wantedType);
        const unit = options.has('m') ? 1_048_576 : Number(options.value('B') ?? 1024);
        const unitName = options.has('m')
          ? '1M-blocks'
          : options.has('P')
            ? '1024-blocks'
            : `${unit === 1024 ? '1K' : unit}-blocks`;
        const size = (bytes: number): Bytes => (options.has('h') ? humanSize(bytes) : String(Math.ceil(bytes / unit)));
        const type = (text: Bytes): Bytes => (options.has('T') ? ` ${text.padEnd(10)}` : '');
        const columns = options.has('h')
          ? '     Size      Used Available Use%'
          : `${unitName.padStart(options.has('P') ? 11 : 9)}      Used Available ${options.has('P') ? 'Capacity' : 'Use%'}`;
        io.print(`Filesystem          ${type('Type')} ${columns} Mounted on\n`);
        for (const { source, sizeBytes, usedBytes, freeBytes, path, type: name } of mounts) {
          const percent = sizeBytes === 0 ? 0 : Math.ceil((usedBytes * 100) / (usedBytes + freeBytes));
          const numbers = [sizeBytes, usedBytes, freeBytes].map((bytes) => size(bytes).padStart(9)).join(' ');
          io.print(`${source.padEnd(20)}${type(name)} ${numbers} ${String(percent).padStart(3)}% ${path}\n`);
        }
        yield* noteSizeLimit(io, mounts);
        return exitCode;
      },
    }),
  }),
});
