// `run` and `exec`: start a container on the computer, or a command in one.
import type { Task } from '../../../base/sim/sim.ts';
import { splitVariable } from '../../../components/node/images/built/built-image.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { builtImageProblem } from '../../../components/node/runtime/built-entry.ts';
import type { ContainerConfig, CriUser } from '../../../components/node/runtime/cri.ts';
import { hexIdentifier } from '../../../components/node/runtime/identifier.ts';
import { SERVER_ENTRY, imageFiles } from '../../../components/node/runtime/image-files.ts';
import { crunError, runcError } from '../../../components/node/runtime/products/low-level.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Errno } from '../../../unix/open-file.ts';
import { Accounts } from '../../../unix/tools/shared/accounts.ts';
import { filesOfStage } from '../build/stage.ts';
import { checkTerminal, runAttached } from '../containers/attachment.ts';
import { type ContainerOrder, type LocalContainer, runsPlaceholder } from '../containers/local-containers.ts';
import { planStart } from '../containers/start-plan.ts';
import { type Call, type DockerCommand, flagValue, hasFlag, say, warn } from '../command.ts';
import { DAEMON, EngineError, nowMs } from '../engine.ts';
import type { StoredImage } from '../image-store.ts';
import { referenceOf } from '../remote-images.ts';
import { assumptionLines, givenVariables } from './build.ts';
import { pullImage } from './transfers.ts';
import { noteIgnored } from '../../../unix/unsimulated.ts';
import { skippedOptions } from '../../../base/text/commands/server-options.ts';

const MOODS = ['brave', 'calm', 'eager', 'gentle', 'happy', 'jolly', 'keen', 'quirky'];
const PEOPLE = ['curie', 'euler', 'gauss', 'hopper', 'kepler', 'lovelace', 'noether', 'turing'];
const NOT_STARTED = 125;

export const run: DockerCommand = {
  names: ['run', 'container run'],
  summary: 'Start a container on the computer',
  operands: 'IMAGE [COMMAND] [ARG...]',
  flags: [
    'rm',
    'd|detach',
    'e|env=',
    'name=',
    'p|publish=',
    'i|interactive',
    't|tty',
    'entrypoint=',
    'u|user=',
    'w|workdir=',
  ],
  stopsAtOperand: true,
  *run(call) {
    checkTerminal(call);
    try {
      return yield* runContainer(call);
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      const docker = `docker: ${error.message}\n\nRun 'docker run --help' for more information`;
      throw new EngineError(
        docker,
        error.texts.podman.replace(/^Error: /, ''),
        Math.max(error.dockerCode, NOT_STARTED),
      );
    }
  },
};

function* runContainer(call: Call): Task<number> {
  const order = orderOf(call, yield* imageOf(call));
  const container = call.containers.create(call, order);
  const taken = container.publish();
  if (taken !== undefined) {
    container.finish(undefined);
    throw new EngineError(
      `${DAEMON}failed to set up container networking: Bind for 0.0.0.0:${taken} failed: port is already allocated`,
      `cannot listen on the TCP port: listen tcp4 :${taken}: bind: address already in use`,
    );
  }
  const { argv } = order.plan;
  yield* warn(call, ...assumptionLines({ steps: order.image.unknowns.steps }));
  if (runsPlaceholder(order))
    yield* warn(
      call,
      `kubelab: a placeholder runs instead of "${argv.join(' ').slice(0, 80)}", which is not simulated.`,
    );
  const [server] = call.catalogue.describe(order.image).definition.server ?? [];
  if (argv[0] === SERVER_ENTRY && server !== undefined)
    yield* noteIgnored(call.process, skippedOptions(server, argv.slice(2)), server);
  const code = yield* startContainer(call, container);
  if (typeof code === 'number') return hasFlag(call, 'detach') ? yield* say(call, order.id) : code;
  container.finish(undefined);
  throw startError(
    `${DAEMON}failed to create task for container: failed to create shim task: OCI runtime create failed: runc create failed: unable to start container process: error during container init: `,
    argv,
    code,
  );
}

export function startContainer(call: Call, container: LocalContainer): Task<number | Errno> {
  const { system } = container;
  return runAttached(call, system, {
    argv: container.entry(),
    onOutput: (stream, bytes) => container.record(stream, bytes),
    onEnd: (exitCode) => container.finish(exitCode),
    onSignal: (signal) => system.signalEntry(signal),
  });
}

function startError(prefix: string, [command = '']: readonly string[], error: Errno): EngineError {
  return new EngineError(
    `${prefix}${runcError(command, error)}: unknown`,
    `crun: ${crunError(command, error)}`,
    error === 'ENOENT' ? 127 : 126,
  );
}

function* imageOf(call: Call): Task<StoredImage> {
  const [word = ''] = call.operands;
  const stored = call.store.find(word);
  if (stored !== undefined) return stored;
  const reference = referenceOf(word);
  if (call.tool === 'docker') yield* warn(call, `Unable to find image '${call.store.shown(reference.full)}' locally`);
  return { image: yield* pullImage(call, reference, (...lines) => warn(call, ...lines)), name: reference.full };
}

export function orderOf(call: Call, { image, name: full }: StoredImage): ContainerOrder {
  const { tool, catalogue, containers, process } = call;
  const [word = '', ...args] = call.operands;
  const id = hexIdentifier(`${tool} ${nowMs(call)} ${process.pid} ${process.system.rng.below(2 ** 30)}`);
  const ports = (call.flags.get('publish') ?? []).map(portsOf);
  const { definition } = catalogue.describe(image);
  const [entrypoint, workingDir, user] = ['entrypoint', 'workdir', 'user'].map((flag) => flagValue(call, flag));
  if (workingDir?.startsWith('/') === false)
    throw new EngineError(`${DAEMON}the working directory '${workingDir}' is invalid, it needs to be an absolute path`);
  const given: Partial<ContainerConfig> = {
    ...(entrypoint === undefined ? { args } : { command: [...(entrypoint === '' ? [] : [entrypoint]), ...args] }),
    env: givenVariables(call, 'env')
      .map(splitVariable)
      .map(([name, value]) => ({ name, value })),
    image: word,
    ports: ports.map(({ inner }) => inner),
    tty: hasFlag(call, 'tty'),
    ...(workingDir !== undefined && { workingDir }),
    ...(user !== undefined && { user: userOf(definition, user) }),
  };
  const plan = planStart(definition, given);
  const problem = builtImageProblem(definition, plan.config);
  if (problem !== undefined)
    throw problem === 'user'
      ? unknownUser(image.settings.user)
      : new EngineError(
          `${DAEMON}no command specified`,
          'no command or entrypoint provided, and no CMD or ENTRYPOINT from image',
        );
  const usual = `${MOODS[Number.parseInt(id.charAt(0), 16) % 8]}_${PEOPLE[Number.parseInt(id.charAt(1), 16) % 8]}`;
  const name = flagValue(call, 'name') ?? (containers.find(usual) === undefined ? usual : usual + id.slice(0, 4));
  if (!/^[a-zA-Z0-9][\w.-]+$/.test(name))
    throw new EngineError(
      `${DAEMON}Invalid container name (${name}), only [a-zA-Z0-9][a-zA-Z0-9_.-] are allowed`,
      'running container create option: names must match [a-zA-Z0-9][a-zA-Z0-9_.-]*: invalid argument',
    );
  const other = containers.all.find((each) => each.name === name);
  if (other !== undefined)
    throw new EngineError(
      `${DAEMON}Conflict. The container name "/${name}" is already in use by container "${other.id}". You have to remove (or rename) that container to be able to reuse that name.`,
      `creating container storage: the container name "${name}" is already in use by ${other.id}. You have to remove that container to be able to reuse that name: that name is already in use`,
    );
  return {
    id,
    name,
    image,
    imageName: tool === 'docker' ? word : (full ?? word),
    definition,
    plan,
    ports,
    removesItself: hasFlag(call, 'rm'),
    createdMs: nowMs(call),
  };
}

function portsOf(word: string): ContainerOrder['ports'][number] {
  const [outer = 0, inner = 0] = (/^(?:(?:127\.0\.0\.1|0\.0\.0\.0):)?(\d+):(\d+)(?:\/tcp)?$/.exec(word) ?? [])
    .slice(1)
    .map(Number);
  if (Math.min(outer, inner) < 1 || Math.max(outer, inner) > 65_535)
    throw new EngineError(`kubelab simulates only -p PORT:PORT with TCP, such as 8080:80, not "${word}"`);
  return { outer, inner };
}

function userOf(image: ImageDefinition, word: string): CriUser {
  const accounts = new Accounts(filesOfStage({ volume: imageFiles(image) }));
  const [name = '', group] = toBytes(word).split(':');
  const [uid, gid] = [accounts.uid(name), group === undefined ? undefined : accounts.gid(group)];
  if (uid === undefined || (group !== undefined && gid === undefined)) throw unknownUser(word);
  return { uid, groups: [], ...(gid !== undefined && { gid }) };
}

function unknownUser(name: string): EngineError {
  const text = `unable to find user ${name}: no matching entries in passwd file`;
  return new EngineError(DAEMON + text, text);
}

export const exec: DockerCommand = {
  names: ['exec', 'container exec'],
  summary: 'Run a command in a running container',
  operands: 'CONTAINER COMMAND [ARG...]',
  flags: ['i|interactive', 't|tty', 'd|detach'],
  stopsAtOperand: true,
  *run(call) {
    const [word = '', ...argv] = call.operands;
    const { id, end, system } = call.containers.get(word);
    if (end.settled)
      throw new EngineError(
        `${DAEMON}container ${id} is not running`,
        'can only create exec sessions on running containers: container state improper',
      );
    checkTerminal(call);
    const code = yield* runAttached(call, system, { argv });
    if (typeof code === 'number') return code;
    throw startError('OCI runtime exec failed: exec failed: unable to start container process: ', argv, code);
  },
};
