// tty, clear and stty: ask and change the terminal.
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { PLAIN_ARGUMENTS } from '../shared/plain-arguments.ts';

export const tty = defineTool({
  names: ['tty'],
  run: textTool({
    options: { letters: 's' },
    usage: '[-s]',
    errorCode: 2,
    *run(io, options) {
      const isTerminal = io.process.descriptors.get(0)?.isTerminal === true;
      if (!options.has('s')) io.print(isTerminal ? '/dev/pts/0\n' : 'not a tty\n');
      return isTerminal ? 0 : 1;
    },
  }),
});

export const clear = defineTool({
  names: ['clear', 'reset'],
  run: textTool({
    options: { letters: '' },
    usage: '',
    *run(io) {
      io.print('\x1b[H\x1b[J');
      return 0;
    },
  }),
});

export const stty = defineTool({
  names: ['stty'],
  run: textTool({
    options: PLAIN_ARGUMENTS,
    usage: '[SETTING]...',
    *run(io, { operands }) {
      const terminal = io.process.descriptors.get(0)?.terminal;
      if (terminal === undefined) throw new ToolFailure('standard input: Not a tty');
      if (operands.includes('size')) io.print(`${terminal.rows} ${terminal.columns}\n`);
      else if (operands.length === 0)
        io.print(`speed 38400 baud; rows ${terminal.rows}; columns ${terminal.columns};\n`);
      if (operands.includes('raw') || operands.includes('-icanon')) terminal.isRaw = true;
      if (operands.includes('sane') || operands.includes('icanon') || operands.includes('-raw')) terminal.isRaw = false;
      return 0;
    },
  }),
});
