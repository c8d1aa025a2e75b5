// docker, podman and nerdctl: run containers on a node without Kubernetes. Only docker also lists those of the kubelet.
// Simplified: podman, which has no daemon, needs no privileges, and containers have no terminal, ports or volumes.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { type ContainerRecord, containerTable } from '../runtime/container-table.ts';
import { localContainers, localImages } from '../runtime/local-containers.ts';
import type { CommandHost, NodeCommand } from './command.ts';
import { loadImages } from './load-image.ts';
import { askRuntime, findLocal, followOutput, KUBERNETES_NAMESPACE, printLog, takeNamespace } from './local-runtime.ts';
import { humanAge } from './table.ts';
import { noteOnUnlisted } from '../../../unix/unsimulated.ts';

const GAP = 3;
const STOP_MS = 10_000;
const WITH_VALUE = /^(?:--name|-e|--env|-p|--publish|-v|--volume|--network|--net|-t|--time|--tail)$/;
const READ_FLAGS = new Map<string, readonly string[]>(
  Object.entries({
    load: ['-i', '--input'],
    logs: [],
    ps: ['-a', '--all'],
    pull: [],
    rm: ['-f'],
    run: ['-d', '--detach', '--name', '--rm'],
    stop: [],
  }),
);

/** `seesPods`: the kubelet's containers are its own, too. */
export const dockerLike =
  (seesPods: boolean): NodeCommand =>
  (host) =>
    function* run(process) {
      const tool = toText(process.argv[0] ?? '').replace(/^.*\//, '');
      const all = process.argv.slice(1).map(toText);
      const isLoad = all.slice(0, 3).find((word) => !word.startsWith('-') && word !== KUBERNETES_NAMESPACE) === 'load';
      const isForKubernetes = isLoad && tool === 'nerdctl' && takeNamespace(all) === KUBERNETES_NAMESPACE;
      const [command = '', ...words] = all;
      const { flags, name, operands } = parse(words);
      const unread = [...flags].find((flag) => READ_FLAGS.get(command)?.includes(flag) === false);
      if (unread !== undefined) yield* process.complain(toBytes(noteOnUnlisted(tool, unread)));
      const fail = function* (problem: string): Task<number> {
        const prefix = tool === 'docker' ? 'Error response from daemon: ' : 'Error: ';
        yield* process.complain(toBytes(`${problem.startsWith(prefix) ? '' : prefix}${problem}\n`));
        return 1;
      };
      if (command === 'load') {
        const names = yield* loadImages(host, process, {
          path: /^(?:-i|--input)[ =](.*)$/.exec(words.join(' '))?.[1],
          isForKubernetes,
        });
        if (typeof names === 'string') return yield* fail(names);
        yield* process.print(toBytes(names.map((each) => `Loaded image: ${each}\n`).join('')));
        return 0;
      }
      if (command === 'ps') return yield* list(host, process, seesPods, flags.has('-a') || flags.has('--all'));
      if (command === 'run') return yield* start(host, process, { flags, name, operands, fail });
      const [word = ''] = operands;
      if (command === 'pull') {
        const answer = yield* askRuntime(host, { op: 'pull', image: word });
        return answer.ok ? 0 : yield* fail(answer.problem);
      }
      const found = findLocal(host, word);
      if (!['stop', 'rm', 'logs'].includes(command)) {
        yield* process.complain(toBytes(`${tool}: kubelab simulates only run, ps, logs, stop, rm, pull and load\n`));
        return 1;
      }
      if (found === undefined) return yield* fail(`No such container: ${word}`);
      if (command === 'logs') return Math.min(0, yield* printLog(host, process, found));
      const isRunning = found.state === 'running';
      if (command === 'rm' && isRunning && !flags.has('-f'))
        return yield* fail(
          `cannot remove container "${found.name}": container is running: stop the container before removing or force remove`,
        );
      if (isRunning) yield* askRuntime(host, { op: 'stop', id: found.id, timeoutMs: command === 'rm' ? 0 : STOP_MS });
      if (command === 'rm') yield* askRuntime(host, { op: 'remove', id: found.id });
      yield* process.print(toBytes(`${word}\n`));
      return 0;
    };

interface Parsed {
  readonly flags: ReadonlySet<string>;
  readonly name: string | undefined;
  /** The image or container, then the command. */
  readonly operands: readonly string[];
}

function parse(words: readonly string[]): Parsed {
  const flags = new Set<string>();
  let name: string | undefined;
  let at = 0;
  for (; words[at]?.startsWith('-') === true; at++) {
    const [flag = '', value] = (words[at] ?? '').split('=', 2);
    flags.add(flag);
    const given = value ?? (WITH_VALUE.test(flag) ? words[++at] : undefined);
    if (flag === '--name') name = given;
  }
  return { flags, name, operands: words.slice(at) };
}

interface Start extends Parsed {
  readonly fail: (problem: string) => Task<number>;
}

function* start(host: CommandHost, process: Process, { flags, name, operands, fail }: Start): Task<number> {
  const [image = '', ...command] = operands;
  const own = name ?? `container-${localContainers(host.sim.machine).containers.size + 1}`;
  if (findLocal(host, own) !== undefined)
    return yield* fail(`Conflict. The container name "/${own}" is already in use`);
  if (![...localImages(host.sim.machine).keys()].some((each) => each.endsWith(image))) {
    yield* process.complain(toBytes(`Unable to find image '${image}' locally\n`));
    const pulled = yield* askRuntime(host, { op: 'pull', image });
    if (!pulled.ok) return yield* fail(pulled.problem);
  }
  const answer = yield* askRuntime(host, { op: 'run', image, name: own, command });
  if (!answer.ok || answer.container === undefined) return yield* fail(answer.ok ? '' : answer.problem);
  const { id } = answer.container;
  if (flags.has('-d') || flags.has('--detach')) {
    yield* process.print(toBytes(`${id}\n`));
    return 0;
  }
  const code = yield* followOutput(host, process, id);
  if (flags.has('--rm')) yield* askRuntime(host, { op: 'remove', id });
  return code;
}

function* list({ sim }: CommandHost, process: Process, seesPods: boolean, isAll: boolean): Task<number> {
  const { nowUs } = sim.clock;
  const pods = containerTable(sim.machine);
  const nameOf = (container: ContainerRecord): string => {
    const sandbox = pods.sandboxes.get(container.sandboxId)?.config;
    if (sandbox === undefined) return container.name;
    return `k8s_${container.name}_${sandbox.podName}_${sandbox.namespace}_${sandbox.podUid}_${container.attempt}`;
  };
  const rows = [...localContainers(sim.machine).containers.values(), ...(seesPods ? pods.containers.values() : [])]
    .filter(({ state }) => isAll || state === 'running')
    .sort((a, b) => b.createdAtUs - a.createdAtUs)
    .map((container) => {
      const { id, image, argv, createdAtUs, startedAtUs, finishedAtUs, state, exitCode } = container;
      const status =
        state === 'running'
          ? `Up ${humanAge(nowUs - startedAtUs)}`
          : `Exited (${exitCode}) ${humanAge(nowUs - finishedAtUs)} ago`;
      const command = argv.join(' ');
      const shown = `"${command.length > 20 ? `${command.slice(0, 19)}…` : command}"`;
      return [id.slice(0, 12), image, shown, `${humanAge(nowUs - createdAtUs)} ago`, status, '', nameOf(container)];
    });
  const all = [['CONTAINER ID', 'IMAGE', 'COMMAND', 'CREATED', 'STATUS', 'PORTS', 'NAMES'], ...rows];
  const widths = all[0]?.map((_, column) => Math.max(...all.map((row) => (row[column] ?? '').length)) + GAP) ?? [];
  yield* process.print(
    toBytes(
      all
        .map(
          (row) => `${row.map((cell, at) => (at === row.length - 1 ? cell : cell.padEnd(widths[at] ?? 0))).join('')}\n`,
        )
        .join(''),
    ),
  );
  return 0;
}
