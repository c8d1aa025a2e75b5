// crictl: the client of a node's container runtime. Models cri-tools 1.34.
import type { Task } from '../../../../base/sim/sim.ts';
import { missingCommand, missingFlag } from '../../../../base/text/commands/gaps.ts';
import { toBytes, toText } from '../../../../unix/bytes.ts';
import { ToolFailure } from '../../../../unix/text/tool-failure.ts';
import { hostReader } from '../../host-reader.ts';
import { installedVersion } from '../../packages/installed-version.ts';
import { runtimeOf } from '../../runtime/products/registry.ts';
import { CRICTL_FILE } from '../../runtime/runtime-files.ts';
import { Call, nodeTool, readOptions } from '../node-tool.ts';
import { findImage, pull, rm, rmi, rmp, stop, stopp } from './changes.ts';
import { ask, type CriCommand, Fatal, findContainer, findSandbox, idsOf, printData } from './cri-call.ts';
import { crictlGaps } from './gaps.ts';
import { containerInfo, containerStatus, imageStatus, sandboxInfo, sandboxStatus } from './inspect.ts';
import { images, pods, ps, stats } from './lists.ts';
import { exec, logs } from './streams.ts';

const SETTINGS = [
  'runtime-endpoint',
  'image-endpoint',
  'timeout',
  'debug',
  'pull-image-on-create',
  'disable-pull-on-run',
];

function inspection(
  describe: (call: Call, id: string) => { readonly status: object; readonly info?: object },
): CriCommand {
  return {
    options: 'o,output= template= q,quiet',
    run(call) {
      const all = idsOf(call).map((id) =>
        call.has('quiet') ? { status: describe(call, id).status } : describe(call, id),
      );
      return printData(call, all.length === 1 ? (all[0] ?? {}) : all);
    },
  };
}

const info: CriCommand = {
  options: 'o,output= template= q,quiet',
  run(call) {
    const hasNetwork = hostReader(call.machine)
      .list('/etc/cni/net.d')
      .some((name) => /\.(?:conf|conflist|json)$/.test(name));
    const missing = {
      status: false,
      reason: 'NetworkPluginNotReady',
      message: 'Network plugin returns error: cni plugin not initialized',
    };
    const ready = { status: true, reason: '', message: '' };
    const conditions = [
      { type: 'RuntimeReady', ...ready },
      { type: 'NetworkReady', ...(hasNetwork ? ready : missing) },
    ];
    return printData(call, { status: { conditions }, version: installedVersion(call.machine, 'crictl') });
  },
};

const version: CriCommand = {
  options: '',
  run(call) {
    const { name, release } = runtimeOf(call.machine);
    return call.print([
      'Version:  0.1.0',
      `RuntimeName:  ${name}`,
      `RuntimeVersion:  ${release}`,
      'RuntimeApiVersion:  v1',
    ]);
  },
};

const COMMANDS = new Map<string, CriCommand>(
  Object.entries({
    ...{
      exec,
      images,
      image: images,
      img: images,
      info,
      logs,
      pods,
      ps,
      pull,
      rm,
      rmi,
      rmp,
      stats,
      stop,
      stopp,
      version,
    },
    inspect: inspection((call, id) => ({
      status: containerStatus(call, findContainer(call, id)),
      info: containerInfo(call, findContainer(call, id)),
    })),
    inspecti: inspection((call, id) => ({ status: imageStatus(findImage(call, id)) })),
    inspectp: inspection((call, id) => ({
      status: sandboxStatus(call, findSandbox(call, id)),
      info: sandboxInfo(call, findSandbox(call, id)),
    })),
  }),
);

export const crictl = nodeTool({
  options: 'r,runtime-endpoint= i,image-endpoint= c,config= t,timeout= D,debug v,version h,help',
  style: 'pflag',
  stopsAtOperand: true,
  missing: (written) => missingFlag(crictlGaps, 'crictl', written),
  *run(global) {
    if (global.has('version'))
      return yield* global.print(`crictl version ${installedVersion(global.machine, 'crictl')}`);
    const [name = 'help', ...words] = global.operands;
    const known = ['config', ...COMMANDS.keys()].sort().join(', ');
    if (name === 'help' || global.has('help'))
      return yield* global.print(['crictl [global options] command [options]', '', `Commands: ${known}`]);
    const command = name === 'config' ? configCommand(global) : COMMANDS.get(name);
    const path = `crictl ${name}`;
    if (command === undefined)
      return yield* global.fail(missingCommand(crictlGaps, path) ?? `No help topic for '${name}'. Commands: ${known}`);
    const call = new Call(global.host, global.process);
    try {
      const missing = (written: string): string | undefined => missingFlag(crictlGaps, path, written);
      const problem = readOptions(
        call,
        { ...command, options: `${command.options} h,help`, style: 'pflag', missing },
        words,
      );
      if (problem !== undefined) throw new Fatal(problem);
      if (call.has('help')) return yield* global.print(`${path} has the options: ${command.options}`);
      checkNumbers(call);
      if (name !== 'config') yield* connect(global);
      return yield* command.run(call);
    } catch (error) {
      if (!(error instanceof Fatal || error instanceof ToolFailure)) throw error;
      return yield* global.fail(`FATA[0000] ${error.message}`);
    }
  },
});

function checkNumbers(call: Call): void {
  for (const option of ['tail', 'last', 'timeout']) {
    const value = call.value(option) ?? '0';
    if (!/^-?\d+$/.test(value)) throw new Fatal(`invalid value "${value}" for flag -${option}: parse error`);
  }
}

function* connect(global: Call): Task<void> {
  const { socket } = runtimeOf(global.machine);
  const given =
    global.value('runtime-endpoint') ||
    global.process.environment.get('CONTAINER_RUNTIME_ENDPOINT') ||
    settingsOf(global).get('runtime-endpoint');
  if (!given)
    yield* global.fail(
      'WARN[0000] runtime connect using default endpoints. As the default settings are now deprecated, you should set the endpoint instead.',
    );
  const path = (given || socket).replace(/^unix:\/\//, '');
  const dial = `connection error: desc = "transport: Error while dialing: dial unix ${path}: connect: no such file or directory"`;
  const failure = new Fatal(
    `validate service connection: validate CRI v1 runtime API for endpoint "unix://${path}": rpc error: code = Unavailable desc = ${dial}`,
  );
  // /var/run is a link to /run.
  if (path.replace(/^\/var/, '') !== socket.replace(/^\/var/, '')) throw failure;
  try {
    yield* ask(global, 'Status', {});
  } catch (error) {
    throw error instanceof Fatal ? failure : error;
  }
}

function configFileOf(global: Call): string {
  return toBytes(global.value('config') ?? CRICTL_FILE);
}

function settingsOf(global: Call): Map<string, string> {
  const content = global.process.files.readFile(configFileOf(global));
  const pairs = toText(content.ok ? content.value : '').matchAll(/^([\w-]+):[ \t]*["']?([^\s"']*)/gm);
  return new Map([...pairs].map(([, key = '', value = '']) => [key, value]));
}

function configCommand(global: Call): CriCommand {
  return {
    options: 'get= set= list',
    run(call) {
      const settings = settingsOf(global);
      const lines = (): string[] => [...settings].map(([key, value]) => `${key}: ${value}`);
      if (call.has('list')) return call.print(lines());
      const pairs = call.has('set')
        ? call.values('set').flatMap((list) => list.split(',').map((pair) => pair.split('=')))
        : [call.operands];
      const wrong = call.has('get') ? call.values('get') : pairs.map(([key = '']) => key);
      for (const key of wrong) if (!SETTINGS.includes(key)) throw new Fatal(`no configuration option named ${key}`);
      if (call.has('get')) return call.print(settings.get(call.value('get') ?? '') ?? '');
      for (const [key = '', value = ''] of pairs) settings.set(key, value);
      call.process.files.writeFile(configFileOf(global), toBytes(`${lines().join('\n')}\n`));
      return call.print([]);
    },
  };
}
