// busybox: runs one of the other tools by its name.
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { PLAIN_ARGUMENTS } from '../shared/plain-arguments.ts';
import { become } from '../shared/run-and-wait.ts';

/** Simplified: all programs in them count as applets. */
const FOLDERS = ['/bin', '/sbin', '/usr/bin', '/usr/sbin'];

export const busybox = defineTool({
  names: ['busybox'],
  run: textTool({
    options: PLAIN_ARGUMENTS,
    usage: '[FUNCTION [ARG]...]',
    *run(io, { operands }) {
      const [name] = operands;
      const tools = io.process.files.list('/bin');
      const names = tools.ok ? tools.value : [];
      if (name === '--list') io.print(names.map((tool) => `${tool}\n`).join(''));
      else if (name === undefined || name === '--help')
        io.print(`BusyBox v1.35.0 multi-call binary.\n\nFunctions:\n\t${names.join(', ')}\n`);
      else if (FOLDERS.some((folder) => io.process.files.facts(`${folder}/${name}`).ok))
        return yield* become(io, operands);
      else {
        yield* io.process.complain(`${name}: applet not found\n`);
        return 127;
      }
      return 0;
    },
  }),
});
