// modprobe, rmmod and lsmod: load, remove and list the modules of a node's kernel.
import type { Task } from '../../../../base/sim/sim.ts';
import { DEFAULT_MACHINE } from '../../../../unix/system/machine.ts';
import { hostReader } from '../../host-reader.ts';
import { linuxOf } from '../../kernel/linux.ts';
import { loadModule, MODULE_SETTINGS, MODULES } from '../../kernel/modules.ts';
import { containerTable } from '../../runtime/container-table.ts';
import { readConfigurationFolders } from '../../systemd/unit-file.ts';
import { type Call, nodeTool } from '../node-tool.ts';

export const modprobe = nodeTool({
  options: 'a,all r,remove q,quiet v,verbose n,dry-run',
  ignored: ['verbose'],
  *run(call) {
    const removes = call.has('remove') || call.process.argv[0]?.endsWith('rmmod') === true;
    // Without -a, the other words are parameters of the module.
    const names = removes || call.has('all') ? call.operands : call.operands.slice(0, 1);
    if (names.length === 0) return yield* call.fail('modprobe: ERROR: missing parameters. See -h.');
    for (const written of names) {
      const name = written.replaceAll('-', '_');
      if (!MODULES.has(name))
        return call.has('quiet')
          ? 1
          : yield* call.fail(
              `modprobe: FATAL: Module ${written} not found in directory /lib/modules/${DEFAULT_MACHINE.kernelRelease}`,
            );
      const code = call.has('dry-run') ? 0 : yield* (removes ? unload : load)(call, name);
      if (code !== 0) return code;
    }
    return 0;
  },
});

export const lsmod = nodeTool({
  options: '',
  run(call) {
    const rows = [...linuxOf(call.machine).modules].reverse().map((name) => {
      const users = usersOf(call, name);
      return `${name.padEnd(19)} ${String(MODULES.get(name)?.sizeBytes).padStart(8)}  ${useCount(call, name)} ${users.join(',')}`.trimEnd();
    });
    return call.print(['Module                  Size  Used by', ...rows]);
  },
});

function* load(call: Call, name: string): Task<number> {
  const rules = readConfigurationFolders(hostReader(call.machine), ['/etc/modprobe.d']).flatMap(({ text }) =>
    text.split('\n'),
  );
  const command = rules
    .map((line) => line.trim().split(/\s+/))
    .find(([verb, module]) => verb === 'install' && module === name)?.[2];
  // A blacklist does not stop a module that a user names. `install NAME /bin/false` does.
  if (command?.endsWith('false') === true)
    return yield* call.fail(`modprobe: ERROR: could not insert '${name}': Invalid argument`);
  if (command?.endsWith('true') !== true) loadModule(linuxOf(call.machine).modules, name);
  return 0;
}

function* unload(call: Call, name: string): Task<number> {
  if (useCount(call, name) > 0) return yield* call.fail(`modprobe: FATAL: Module ${name} is in use.`);
  const { modules, settings } = linuxOf(call.machine);
  modules.delete(name);
  for (const setting in MODULE_SETTINGS.get(name)) settings.delete(setting);
  return 0;
}

function usersOf({ machine }: Call, name: string): readonly string[] {
  return [...linuxOf(machine).modules].filter((other) => MODULES.get(other)?.needs.includes(name));
}

function useCount(call: Call, name: string): number {
  const mounts = name === 'overlay' ? containerTable(call.machine).containers.size : 0;
  return usersOf(call, name).length + mounts + (['ext4', 'virtio_net', 'nf_tables', 'nf_nat'].includes(name) ? 1 : 0);
}
