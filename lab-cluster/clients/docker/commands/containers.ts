// The commands that list, follow, stop and remove the containers on the computer.
import { SERVER_ENTRY } from '../../../components/node/runtime/image-files.ts';
import { printTo } from '../containers/attachment.ts';
import type { LocalContainer } from '../containers/local-containers.ts';
import { onInterrupt, Relay } from '../containers/relay.ts';
import { type Call, type DockerCommand, flagValue, forOperands, hasFlag, say, warn } from '../command.ts';
import { DAEMON, digits, EngineError } from '../engine.ts';
import { printRows } from '../formats.ts';
import { ageOf, shortened } from '../tables.ts';

export const ps: DockerCommand = {
  names: ['ps', 'container ls', 'container list', 'container ps'],
  summary: 'List the containers on the computer',
  operands: '',
  flags: ['a|all', 'q|quiet', 'format='],
  run(call) {
    const rows = call.containers.all
      .filter(({ end }) => hasFlag(call, 'all') || !end.settled)
      .map((container) => rowOf(call, container));
    const nodes = call.host.nodeRows?.().filter((row) => hasFlag(call, 'all') || row['Status'] === 'Up') ?? [];
    const heads = {
      ID: 'CONTAINER ID',
      Image: 'IMAGE',
      Command: 'COMMAND',
      RunningFor: 'CREATED',
      Status: 'STATUS',
      Ports: 'PORTS',
      Names: 'NAMES',
    };
    return printRows(call, heads, call.tool === 'docker' ? [...rows, ...nodes] : rows.toReversed());
  },
};

/** Arguments go to the image's start script, if it has one. */
function commandOf({ plan: { argv, config }, definition }: LocalContainer['order']): readonly string[] {
  const script = definition.executables.find((name) => name.includes('entrypoint'));
  const words = argv.filter((word) => word !== SERVER_ENTRY);
  if (config.command.length > 0 || config.args.length === 0) return words;
  if (script !== undefined) return [script, ...config.args];
  return words[0] === config.args[0] ? config.args : words;
}

function rowOf(
  call: Call,
  { id, name, order, end, createdMs, endedMs, exitCode }: LocalContainer,
): Readonly<Record<string, string>> {
  const command = shortened(call, commandOf(order).join(' '), 20);
  const ended = endedMs === undefined ? 'Created' : `Exited (${exitCode}) ${ageOf(call, endedMs)} ago`;
  return {
    ID: digits(id, 12),
    Image: order.imageName,
    Command: call.tool === 'docker' ? JSON.stringify(command) : command,
    RunningFor: `${ageOf(call, createdMs)} ago`,
    Status: end.settled ? ended : `Up ${ageOf(call, createdMs)}`,
    Ports: end.settled ? '' : order.ports.map(({ outer, inner }) => `0.0.0.0:${outer}->${inner}/tcp`).join(', '),
    Names: name,
  };
}

export const logs: DockerCommand = {
  names: ['logs', 'container logs'],
  summary: 'Print the output of a container',
  operands: 'CONTAINER',
  flags: ['f|follow', 'n|tail='],
  *run(call) {
    const { log, followers, end } = call.containers.get(call.operands[0] ?? '');
    const lines = log.flatMap(([stream, bytes]) => bytes.split(/(?<=\n)/).map((part) => [stream, part] as const));
    const ends = lines.flatMap(([, part], at) => (part.endsWith('\n') ? [at + 1] : []));
    const tail = /^(?:all|-1)$/.test(flagValue(call, 'tail') ?? 'all') ? ends.length : wholeNumber(call, 'tail', 0);
    const relay = new Relay();
    if (hasFlag(call, 'follow') && !end.settled) followers.add(relay);
    else relay.end(0);
    onInterrupt(call.process, () => relay.end(130));
    for (const [stream, part] of lines.slice(ends[ends.length - tail - 1] ?? 0))
      yield* printTo(call.process, stream, part);
    const code = yield* relay.drain((stream, bytes) => printTo(call.process, stream, bytes));
    followers.delete(relay);
    return code;
  },
};

export const stop: DockerCommand = {
  names: ['stop', 'container stop'],
  summary: 'Stop containers',
  operands: 'CONTAINER [CONTAINER...]',
  flags: ['docker:t|timeout=', 'podman:t|time=', 'podman:a|all'],
  all: allContainers,
  run(call) {
    const seconds = wholeNumber(call, call.tool === 'docker' ? 'timeout' : 'time', 10);
    return forOperands(call, function* (word) {
      const container = call.containers.get(word);
      if ((yield* container.stop(seconds * 1000)) && call.tool === 'podman' && seconds > 0)
        yield* warn(
          call,
          `WARN[0010] StopSignal SIGTERM failed to stop container ${container.name} in ${seconds} seconds, resorting to SIGKILL`,
        );
      yield* say(call, word);
    });
  },
};

export const rm: DockerCommand = {
  names: ['rm', 'container rm', 'container remove'],
  summary: 'Remove containers',
  operands: 'CONTAINER [CONTAINER...]',
  flags: ['f|force', 'podman:a|all'],
  all: allContainers,
  run: (call) =>
    forOperands(
      call,
      function* (word) {
        if (hasFlag(call, 'force') && call.containers.find(word) === undefined) return;
        const container = call.containers.get(word);
        if (!container.end.settled && !hasFlag(call, 'force'))
          throw new EngineError(
            `${DAEMON}cannot remove container "${word}": container is running: stop the container before removing or force remove`,
            `cannot remove container ${container.id} as it is running - running or paused containers cannot be removed without force: container state improper`,
          );
        yield* container.stop(0);
        call.containers.remove(call, container);
        yield* say(call, word);
      },
      1,
    ),
};

function allContainers({ containers }: Call): readonly string[] {
  return containers.all.map(({ id }) => digits(id));
}

function wholeNumber(call: Call, flag: string, usual: number): number {
  const text = flagValue(call, flag) ?? String(usual);
  if (!/^\d{1,6}$/.test(text))
    throw new EngineError(`invalid argument "${text}" for "--${flag}" flag: it must be a whole number`, undefined, 125);
  return Number(text);
}
