// mktemp: makes a file or folder with a new name.
import { errorText } from '../../files/error-text.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { joinPath } from '../shared/paths.ts';

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
const MAX_TRIES = 100;

export const mktemp = defineTool({
  names: ['mktemp'],
  run: textTool({
    options: { letters: 'dqtp:u', long: { directory: 'd', quiet: 'q', tmpdir: 'p', 'dry-run': 'u' } },
    usage: '[-dt] [-p DIR] [TEMPLATE]',
    *run(io, options) {
      const { files, environment, system } = io.process;
      const template = options.operands[0] ?? (io.isGnu ? 'tmp.XXXXXXXXXX' : 'tmp.XXXXXX');
      const isInFolder = options.operands.length === 0 || options.has('t') || options.has('p');
      const folder = options.value('p') ?? environment.get('TMPDIR') ?? '/tmp';
      const whole = isInFolder ? joinPath(folder, template) : template;
      const start = (io.isGnu ? /X{3,}(?=[^X/]*$)/ : /X{6,}$/).exec(whole)?.index;
      if (io.isGnu && start === undefined) throw new ToolFailure(`too few X's in template '${whole}'`);
      let error = 'Invalid argument';
      for (let tries = 0; start !== undefined && tries < MAX_TRIES; tries++) {
        const path =
          whole.slice(0, start) +
          whole.slice(start).replace(/X/g, () => LETTERS.charAt(system.rng.below(LETTERS.length)));
        if (options.has('u')) {
          io.print(`${path}\n`);
          return 0;
        }
        const made = options.has('d')
          ? files.makeFolder(path, 0o700)
          : files.open(path, { write: true, create: true, exclusive: true, mode: 0o600 });
        if (made.ok) {
          io.print(`${path}\n`);
          return 0;
        }
        error = errorText(made.error);
        if (made.error !== 'EEXIST') break;
      }
      const what = `failed to create ${options.has('d') ? 'directory' : 'file'} via template '${whole}'`;
      if (!options.has('q')) yield* io.complain(`${io.isGnu ? what : '(null)'}: ${error}`);
      return 1;
    },
  }),
});
