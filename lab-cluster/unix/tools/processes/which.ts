// which: prints the path of a program.
import type { Bytes, Process } from '../../program.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { joinPath } from '../shared/paths.ts';

export const which = defineTool({
  names: ['which'],
  run: textTool({
    options: { letters: 'a' },
    usage: '[-a] COMMAND...',
    *run(io, options) {
      if (options.operands.length === 0 && io.isGnu) return 1;
      if (options.operands.length === 0) throw new UsageFailure('');
      let exitCode = 0;
      for (const name of options.operands) {
        const found = candidates(io.process, name).filter((path) => isProgram(io.process, path));
        for (const path of options.has('a') ? found : found.slice(0, 1)) io.print(`${path}\n`);
        if (found.length === 0) exitCode = 1;
      }
      return exitCode;
    },
  }),
});

function candidates({ environment }: Process, name: Bytes): readonly Bytes[] {
  if (name.includes('/')) return [name];
  return (environment.get('PATH') ?? '/sbin:/usr/sbin:/bin:/usr/bin')
    .split(':')
    .map((folder) => joinPath(folder || '.', name));
}

function isProgram({ files }: Process, path: Bytes): boolean {
  const facts = files.facts(path);
  return facts.ok && facts.value.type === 'file' && files.mayAccess(path, 'execute');
}
