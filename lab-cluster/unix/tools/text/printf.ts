// printf: formats its arguments.
import { printf as formatAll } from '../../shell/builtins/printf.ts';
import { defineTool } from '../../tool.ts';

export const printf = defineTool({
  names: ['printf'],
  *run(process) {
    const [format, ...args] = process.argv.slice(process.argv[1] === '--' ? 2 : 1);
    if (format === undefined) {
      yield* process.complain('Usage: printf FORMAT [ARG]...\n');
      return 1;
    }
    const { output, errors, status, limit } = formatAll(format, args);
    if (limit !== undefined) {
      yield* process.notSimulated(limit, 'printf: ');
      return 1;
    }
    for (const error of errors) yield* process.complain(`printf: ${error}\n`);
    yield* process.print(output);
    return status;
  },
});
