// The programs docker and podman of the user's computer: finds the command, reads its flags, and prints its error.
import type { Task } from '../../base/sim/sim.ts';
import { missingCommand, missingFlag } from '../../base/text/commands/gaps.ts';
import { pflagProblem, scanFlags } from '../../base/text/flags.ts';
import { counted } from '../../base/text/phrases.ts';
import { ImageCatalogue } from '../../components/node/images/image-catalogue.ts';
import { toText } from '../../unix/bytes.ts';
import type { Program } from '../../unix/program.ts';
import { commands } from './commands/registry.ts';
import { restoreContainers } from './commands/restore-containers.ts';
import { LocalContainers } from './containers/local-containers.ts';
import { type Call, type DockerCommand, hasFlag, say, warn } from './command.ts';
import { EngineError, type EngineHost, type EngineName } from './engine.ts';
import { engineGaps } from './gaps.ts';
import { ImageStore } from './image-store.ts';
import { isMistypedCommand, isMistypedFlag } from './real-names.ts';

const VERSIONS = { docker: 'Docker version 28.3.3, build kubelab', podman: 'podman version 5.6.1' } as const;
const USAGE_ERROR = 125;

export function createEngine(tool: EngineName, host: EngineHost): Program {
  const lasting = { tool, host, containers: new LocalContainers(), cache: new Map() };
  const known = new Map();
  const builtIn = new ImageCatalogue();
  return function* run(process) {
    const store = new ImageStore(tool, process.files, known);
    const call: Call = {
      ...lasting,
      process,
      store,
      catalogue: host.catalogue() ?? builtIn,
      flags: new Map(),
      operands: [],
    };
    try {
      yield* restoreContainers(call);
      return yield* dispatch(call, process.argv.slice(1).map(toText));
    } catch (error) {
      if (!(error instanceof EngineError)) throw error;
      yield* warn(call, error.texts[tool]);
      return tool === 'docker' || error.dockerCode > USAGE_ERROR ? error.dockerCode : USAGE_ERROR;
    }
  };
}

function* dispatch(call: Call, words: readonly string[]): Task<number> {
  const { tool } = call;
  const [first = 'help', second = ''] = words;
  if (['version', '--version', '-v'].includes(first)) return yield* say(call, `${VERSIONS[tool]} (simulated)`);
  if (['help', '--help', '-h'].includes(first)) {
    const rows = commands.map(({ names, summary }) => `  ${(names[0] ?? '').padEnd(10)}${summary}`);
    return yield* say(call, `Usage:  ${tool} COMMAND`, '', 'kubelab simulates these commands:', ...rows);
  }
  const name = /^(?:image|container|buildx|builder)$/.test(first) ? `${first} ${second}`.trim() : first;
  const command = commands.find(({ names }) => names.includes(name));
  if (command === undefined) {
    if (isMistypedCommand(name))
      throw new EngineError(
        `docker: unknown command: docker ${name}\n\nRun 'docker --help' for more information`,
        `unrecognized command \`podman ${name}\`\nTry 'podman --help' for more information`,
      );
    const text =
      missingCommand(engineGaps, `${tool} ${name}`) ??
      `kubelab does not simulate "${tool} ${name}". It has ${commands.map(({ names }) => names[0]).join(', ')}`;
    throw new EngineError(`docker: ${text}`, text);
  }
  const read = readArguments(tool, name, command, words.slice(name.split(' ').length));
  if (read.flags.has('help')) {
    const flags = flagsOf(tool, command).map(
      ({ letter, long, hasValue }) => `  ${letter ? `-${letter},` : '   '} --${long}${hasValue ? ' VALUE' : ''}`,
    );
    return yield* say(
      call,
      usageOf(tool, name, command),
      '',
      command.summary,
      '',
      'kubelab simulates these options:',
      ...flags,
    );
  }
  const given = { ...call, ...read };
  if (command.all !== undefined && hasFlag(given, 'all')) {
    if (read.operands.length > 0) throw new EngineError('no arguments are needed with --all');
    return yield* command.run({ ...given, operands: command.all(given) });
  }
  checkOperands(tool, name, command, read.operands.length);
  return yield* command.run(given);
}

interface Flag {
  readonly letter: string | undefined;
  readonly long: string;
  readonly hasValue: boolean;
}

function flagsOf(tool: EngineName, { flags }: DockerCommand): readonly Flag[] {
  return [...flags, 'help'].flatMap((text) => {
    const [, only = tool, letter, long = '', equals] = /^(?:(\w+):)?(?:(\w)\|)?([\w-]+)(=)?$/.exec(text) ?? [];
    return only === tool ? [{ letter, long, hasValue: equals !== undefined }] : [];
  });
}

function readArguments(
  tool: EngineName,
  name: string,
  command: DockerCommand,
  words: readonly string[],
): Pick<Call, 'flags' | 'operands'> {
  const known = flagsOf(tool, command);
  const flags = new Map<string, readonly string[]>();
  const operands: string[] = [];
  const tokens = scanFlags(words, {
    style: 'pflag',
    find: (written) => known.find(({ letter = '', long }) => written === `-${letter}` || written === `--${long}`),
    valueKind: ({ hasValue }) => (hasValue ? 'required' : 'none'),
    stopsAtOperand: command.stopsAtOperand === true,
  });
  for (const token of tokens) {
    if (token.type === 'operand') operands.push(token.word);
    else if (token.type === 'flag')
      flags.set(token.flag.long, [...(flags.get(token.flag.long) ?? []), valueOf(token.flag, token.value)]);
    else if (token.type !== 'dashes') {
      const list = known.map(({ long }) => `--${long}`).join(', ');
      const text =
        token.type === 'unknown' && !isMistypedFlag(tool, token.written)
          ? (missingFlag(engineGaps, `${tool} ${name}`, token.written) ??
            `kubelab does not simulate the flag ${token.written} of "${tool} ${name}". It has ${list}`)
          : pflagProblem(token);
      throw new EngineError(text, text, USAGE_ERROR);
    }
  }
  return { flags, operands };
}

/** A switch gets `true` or `false`. */
function valueOf({ letter, long, hasValue }: Flag, value = 'true'): string {
  if (hasValue) return value;
  if (/^(?:1|t|T|true|True|TRUE)$/.test(value)) return 'true';
  if (/^(?:0|f|F|false|False|FALSE)$/.test(value)) return 'false';
  const text = `invalid argument "${value}" for "${letter ? `-${letter}, ` : ''}--${long}" flag: strconv.ParseBool: parsing "${value}": invalid syntax`;
  throw new EngineError(text, text, USAGE_ERROR);
}

function checkOperands(tool: EngineName, name: string, command: DockerCommand, count: number): void {
  const words = command.operands.split(' ').filter((word) => word !== '');
  const isContextOptional = tool === 'podman' && command.operands === 'PATH';
  const least = isContextOptional ? 0 : words.filter((word) => !word.startsWith('[')).length;
  const most = command.operands.includes('...') ? Number.POSITIVE_INFINITY : words.length;
  if (count >= least && count <= most) return;
  const bound = least === most ? '' : count < least ? 'at least ' : 'at most ';
  const needs =
    most === 0 ? 'accepts no arguments' : `requires ${bound}${counted(count < least ? least : most, 'argument')}`;
  const docker = `docker: 'docker ${name}' ${needs}\n\n${usageOf(tool, name, command)}\n\nRun 'docker ${name} --help' for more information`;
  throw new EngineError(docker, `"podman ${name}" ${needs}`);
}

function usageOf(tool: EngineName, name: string, { flags, operands }: DockerCommand): string {
  return `Usage:  ${tool} ${name} ${flags.length === 0 ? '' : '[OPTIONS] '}${operands}`.trimEnd();
}
