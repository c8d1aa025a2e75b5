// crontab: shows that a container runs no scheduled commands.
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { Accounts } from '../shared/accounts.ts';
import { limitError } from '../../unsimulated.ts';

/** Simplified: nothing in a simulated container starts commands at a time. */
export const crontab = defineTool({
  names: ['crontab'],
  folder: '/usr/bin',
  run: textTool({
    options: { letters: 'c:u:ler', ignored: 'c' },
    usage: '[-c DIR] [-u USER] [-ler]|[FILE]',
    *run(io, options) {
      const name = options.value('u') ?? new Accounts(io.process.files).userName(io.process.uid);
      if (options.has('l') || options.has('r')) {
        if (io.isGnu) yield* io.process.complain(`no crontab for ${name}\n`);
        else yield* io.complain(`can't open '${name}': No such file or directory`);
        return 1;
      }
      throw limitError(
        'cron in containers. A CronJob of the cluster runs commands at a time',
        (message) => new ToolFailure(message),
      );
    },
  }),
});
