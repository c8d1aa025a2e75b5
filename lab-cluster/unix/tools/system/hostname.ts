// hostname: prints the name of the pod.
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { readText } from '../shared/proc-facts.ts';

export const hostname = defineTool({
  names: ['hostname'],
  run: textTool({
    options: { letters: 'sidfF:I' },
    usage: '[-sidf] [HOSTNAME | -F FILE]',
    *run(io, options) {
      const { system, files } = io.process;
      if (options.operands.length > 0 || options.has('F')) {
        yield* io.complain('sethostname: Operation not permitted');
        return 1;
      }
      if (options.has('I') && !io.isGnu) throw new UsageFailure("invalid option -- 'I'");
      if (options.has('I')) {
        io.print(`${system.network.addresses.join(' ')} \n`);
        return 0;
      }
      if (options.has('i')) {
        io.print(`${system.network.addresses.join(' ')}\n`);
        return 0;
      }
      // A pod with a subdomain has its full name in /etc/hosts.
      const names = readText(files, '/etc/hosts')
        .split('\n')
        .map((line) => line.split(/\s+/).slice(1))
        .find((line) => line.includes(system.hostname));
      const whole = names?.find((name) => name.startsWith(`${system.hostname}.`)) ?? system.hostname;
      const dot = whole.indexOf('.');
      if (options.has('d')) io.print(dot < 0 ? '\n' : `${whole.slice(dot + 1)}\n`);
      else
        io.print(
          `${options.has('f') ? whole : options.has('s') ? system.hostname.replace(/\..*/, '') : system.hostname}\n`,
        );
      return 0;
    },
  }),
});
