// ss and netstat: listening ports and open connections of the pod.
import type { SocketFacts } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { defineTool } from '../../tool.ts';
import { route } from './interfaces.ts';

interface Shown {
  readonly sockets: readonly SocketFacts[];
  readonly showsPrograms: boolean;
}

/**
 * `-tlnp`: TCP, listening, numbers, programs. Simplified: the other sockets are only UDP ports that wait for clients.
 */
function chosen({ argv, system }: Process): Shown {
  const letters = argv
    .slice(1)
    .filter((word) => /^-[a-zA-Z]+$/.test(word))
    .join('');
  const isAll = letters.includes('a') || argv.includes('--all');
  const wanted = letters.includes('l') || argv.includes('--listening') ? 'LISTEN' : 'ESTABLISHED';
  const isShown = ({ state }: SocketFacts): boolean => {
    const isUdp = state === 'UNCONN';
    const hasProtocol = !/[tux]/.test(letters) || letters.includes(isUdp ? 'u' : 't');
    return hasProtocol && (isAll || (isUdp ? 'LISTEN' : state) === wanted);
  };
  const sockets = system.network.sockets.filter(isShown);
  return { sockets, showsPrograms: letters.includes('p') };
}

function programOf({ system }: Process, pid: number): Bytes | undefined {
  const found = system.processes.find((process) => process.pid === pid);
  return found?.argv[0]?.replace(/^.*\//, '');
}

export const ss = defineTool({
  names: ['ss'],
  folder: '/usr/bin',
  *run(process) {
    if (process.argv.some((word) => /^-[a-z]*s/.test(word))) {
      yield* process.print(summary(process.system.network.sockets));
      return 0;
    }
    const { sockets, showsPrograms } = chosen(process);
    const lines = sockets.map(({ state, local, remote, pid }) => {
      const program = showsPrograms ? programOf(process, pid) : undefined;
      const user = program === undefined ? '' : `users:(("${program}",pid=${pid},fd=3))`;
      const shown = state === 'ESTABLISHED' ? 'ESTAB' : state;
      return `${shown.padEnd(6)} 0      ${state === 'LISTEN' ? '511' : '0  '}    ${local.padStart(22)} ${remote.padStart(22)} ${user}`.trimEnd();
    });
    const head = `State  Recv-Q Send-Q ${'Local Address:Port'.padStart(22)} ${'Peer Address:Port'.padStart(22)}${showsPrograms ? ' Process' : ''}`;
    yield* process.print(`${[head, ...lines].join('\n')}\n`);
    return 0;
  },
});

export const netstat = defineTool({
  names: ['netstat'],
  *run(process) {
    // `netstat -r` prints what `route` does.
    if (process.argv.some((word) => /^-[a-z]*r/.test(word))) return yield* route.run(process);
    const { sockets, showsPrograms } = chosen(process);
    const kind = process.argv.some((word) => /^-\w*a/.test(word))
      ? 'servers and established'
      : process.argv.some((word) => /^-\w*l/.test(word))
        ? 'only servers'
        : 'w/o servers';
    const lines = sockets.map(({ state, local, remote, pid }) => {
      const program = programOf(process, pid);
      const owner = showsPrograms ? (program === undefined ? '-' : `${pid}/${program}`) : '';
      const [protocol, shown] = state === 'UNCONN' ? ['udp', ''] : ['tcp', state];
      return `${protocol}        0      0 ${local.padEnd(23)} ${remote.padEnd(23)} ${shown.padEnd(11)} ${owner}`.trimEnd();
    });
    const title = `Active Internet connections (${kind})\n`;
    const head = `Proto Recv-Q Send-Q Local Address           Foreign Address         State       ${showsPrograms ? 'PID/Program name    ' : ''}`;
    yield* process.print(`${title}${[head, ...lines].join('\n')}\n`);
    return 0;
  },
});

/** `ss -s`. Simplified: there are no other sockets than those of TCP and UDP over IPv4. */
function summary(sockets: readonly SocketFacts[]): Bytes {
  const udp = sockets.filter(({ state }) => state === 'UNCONN').length;
  const count = sockets.length - udp;
  const open = sockets.filter(({ state }) => state === 'ESTABLISHED').length;
  const row = (name: string, total: number): string =>
    `${name.padEnd(10)}${String(total).padEnd(10)}${String(total).padEnd(10)}0\n`;
  return (
    `Total: ${count + udp}\nTCP:   ${count} (estab ${open}, closed 0, orphaned 0, timewait 0)\n\n` +
    `Transport Total     IP        IPv6\n${row('RAW', 0)}${row('UDP', udp)}${row('TCP', count)}${row('INET', count + udp)}${row('FRAG', 0)}\n`
  );
}
