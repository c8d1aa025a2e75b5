// ctr: runs containers in containerd without Kubernetes, whose own containers are in the namespace k8s.io.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { ignoredOptionLimit } from '../../../unix/unsimulated.ts';
import { type ContainerRecord, containerTable, imageStore } from '../runtime/container-table.ts';
import { localContainers, localImages } from '../runtime/local-containers.ts';
import type { CommandHost, NodeCommand } from './command.ts';
import { type CtrLine, ignoredFlags, readCtrLine } from './ctr-line.ts';
import { loadImages } from './load-image.ts';
import { askRuntime, findLocal, followOutput, KUBERNETES_NAMESPACE } from './local-runtime.ts';

const GROUPS: Readonly<Record<string, string>> = {
  c: 'containers',
  container: 'containers',
  t: 'tasks',
  task: 'tasks',
  i: 'images',
  image: 'images',
};

export const ctr: NodeCommand = (host) =>
  function* run(process) {
    const line = readCtrLine(process.argv.slice(1).map(toText));
    if (typeof line === 'string') return yield* finish(process, { ok: false, problem: line });
    const { flags } = line;
    const [group = '', action = '', ...rest] = line.operands;
    const isKubernetes = flags.get('namespace') === KUBERNETES_NAMESPACE;
    const command = `${GROUPS[group] ?? group} ${group === 'run' ? '' : action}`.trim();
    for (const flag of ignoredFlags(command, line))
      yield* process.notSimulated(ignoredOptionLimit(`${flag} here`), 'ctr: ');
    const print = (heads: readonly string[], rows: readonly (readonly string[])[]): Task<number> =>
      flags.has('quiet')
        ? finish(process, { ok: true }, toBytes(rows.map(([name]) => `${name}\n`).join('')))
        : printRows(process, heads, rows);
    switch (flags.has('help') ? 'help' : command) {
      case 'run':
        return yield* runContainer(host, process, {
          image: action,
          name: rest[0] ?? '',
          command: rest.slice(1),
          flags,
        });
      case 'images pull':
        return yield* finish(process, yield* askRuntime(host, { op: 'pull', image: rest[0] ?? '' }), 'done\n');
      case 'images import': {
        const names = yield* loadImages(host, process, { path: rest[0], isForKubernetes: isKubernetes });
        if (typeof names === 'string') return yield* finish(process, { ok: false, problem: names });
        return yield* finish(process, { ok: true }, names.map((name) => `unpacking ${name}...done\n`).join(''));
      }
      case 'images ls':
      case 'images list':
        return yield* print(
          ['REF', 'SIZE'],
          [...(isKubernetes ? imageStore : localImages)(host.sim.machine).values()].map((image) => [
            image.name,
            `${(image.sizeBytes / 2 ** 20).toFixed(1)} MiB`,
          ]),
        );
      case 'containers ls':
      case 'containers list':
        return yield* print(
          ['CONTAINER', 'IMAGE', 'RUNTIME'],
          listed(host, isKubernetes).map(({ id, name, image }) => [
            isKubernetes ? id : name,
            image,
            'io.containerd.runc.v2',
          ]),
        );
      case 'tasks ls':
      case 'tasks list':
        return yield* print(
          ['TASK', 'STATUS'],
          listed(host, isKubernetes).map(({ id, name, state }) => [
            isKubernetes ? id : name,
            state === 'exited' ? 'STOPPED' : state.toUpperCase(),
          ]),
        );
      case 'tasks kill':
      case 'containers rm':
      case 'containers delete':
        return yield* end(host, process, rest.at(-1) ?? '', action === 'kill');
      default:
        yield* process.complain(
          'ctr: kubelab simulates only run, images (pull, import, ls), containers (ls, rm) and tasks (ls, kill)\n',
        );
        return 1;
    }
  };

function listed({ sim }: CommandHost, isKubernetes: boolean): readonly ContainerRecord[] {
  return [...(isKubernetes ? containerTable : localContainers)(sim.machine).containers.values()];
}

function* runContainer(
  host: CommandHost,
  process: Process,
  {
    image,
    name,
    command,
    flags,
  }: {
    readonly image: string;
    readonly name: string;
    readonly command: readonly string[];
    readonly flags: CtrLine['flags'];
  },
): Task<number> {
  if (name === '') return yield* finish(process, { ok: false, problem: 'container id must be provided' });
  if (findLocal(host, name) !== undefined)
    return yield* finish(process, { ok: false, problem: `container "${name}": already exists` });
  if (!localImages(host.sim.machine).has(image))
    return yield* finish(process, { ok: false, problem: `image "${image}": not found` });
  const answer = yield* askRuntime(host, { op: 'run', image, name, command });
  if (!answer.ok || answer.container === undefined || flags.has('detach')) return yield* finish(process, answer);
  const code = yield* followOutput(host, process, answer.container.id);
  if (flags.has('rm')) yield* askRuntime(host, { op: 'remove', id: answer.container.id });
  return code;
}

function* end(host: CommandHost, process: Process, name: string, isKill: boolean): Task<number> {
  const found = findLocal(host, name);
  if (found === undefined)
    return yield* finish(process, { ok: false, problem: `container "${name}" in namespace "default": not found` });
  if (isKill) return yield* finish(process, yield* askRuntime(host, { op: 'stop', id: found.id, timeoutMs: 0 }));
  if (found.state === 'running')
    return yield* finish(process, {
      ok: false,
      problem: `failed to delete container "${name}": cannot delete a non stopped container`,
    });
  return yield* finish(process, yield* askRuntime(host, { op: 'remove', id: found.id }));
}

function* finish(
  process: Process,
  answer: { readonly ok: true } | { readonly ok: false; readonly problem: string },
  text = '',
): Task<number> {
  if (answer.ok) yield* process.print(text);
  else yield* process.complain(toBytes(`ctr: ${answer.problem}\n`));
  return answer.ok ? 0 : 1;
}

function* printRows(process: Process, heads: readonly string[], rows: readonly (readonly string[])[]): Task<number> {
  const all = [heads, ...rows];
  const widths = heads.map((_, column) => Math.max(...all.map((row) => (row[column] ?? '').length)) + 4);
  yield* process.print(
    toBytes(all.map((row) => `${row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('')}\n`).join('')),
  );
  return 0;
}
