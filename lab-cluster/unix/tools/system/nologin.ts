// nologin: the shell of accounts that no user may use.
import { defineTool } from '../../tool.ts';

export const nologin = defineTool({
  names: ['nologin'],
  folder: '/usr/sbin',
  *run(process) {
    yield* process.print('This account is currently not available.\n');
    return 1;
  },
});
