// telnet of busybox: connects the terminal with a port.
import { errorText } from '../../files/error-text.ts';
import { openConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { relay } from './relay.ts';

const DEFAULT_PORT = 23;

const run = textTool({
  options: { letters: 'al:' },
  usage: '[-a] [-l USER] HOST [PORT]',
  *run(io, { operands: [host, port] }) {
    if (host === undefined) throw new UsageFailure('');
    const found = yield* resolveHost(io.process, host);
    if (!found.ok) throw new ToolFailure(`bad address '${host}'`);
    const opened = yield* openConnection(io.process, found.address, Number(port ?? DEFAULT_PORT));
    if (!opened.ok)
      throw new ToolFailure(`can't connect to remote host (${found.address}): ${errorText(opened.error)}`);
    yield* io.process.print(`Connected to ${host}\n`);
    let hasEnded = false;
    yield* relay(io.process, opened.value.connection, { onInputEnd: () => (hasEnded = true) });
    opened.value.close();
    if (hasEnded) return 0;
    yield* io.process.print('Connection closed by foreign host\n');
    return 1;
  },
});

export const telnet = defineTool({ names: ['telnet'], folder: '/usr/bin', run });
