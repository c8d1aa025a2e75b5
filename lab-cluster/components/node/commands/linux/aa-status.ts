// aa-status: lists the profiles of AppArmor in the kernel of a node, and the containers that they confine.
import { pidOf } from '../../kernel/pids.ts';
import { containerTable } from '../../runtime/container-table.ts';
import { loadedProfiles } from '../../runtime/isolation/app-armor.ts';
import { runtimeOf } from '../../runtime/products/registry.ts';
import { nodeTool } from '../node-tool.ts';

const MODES = ['enforce', 'complain'] as const;

export const aaStatus = nodeTool({
  options: 'enabled profiled enforced complaining json verbose',
  run(call) {
    const { machine } = call;
    const usual = runtimeOf(machine).appArmorProfile;
    const modes = new Map([
      [usual, 'enforce'],
      ...[...loadedProfiles(machine).values()].map(({ name, mode }) => [name, mode] as const),
    ]);
    const namesIn = (mode: string): readonly string[] =>
      [...modes.keys()].filter((name) => modes.get(name) === mode).sort();
    if (call.has('enabled')) return call.print([]);
    if (call.has('profiled')) return call.print(String(modes.size));
    if (call.has('enforced') || call.has('complaining'))
      return call.print(String(namesIn(call.has('enforced') ? 'enforce' : 'complain').length));
    if (call.has('json')) return call.print(JSON.stringify({ version: '2', profiles: Object.fromEntries(modes) }));
    const confined = [...containerTable(machine).containers.values()].flatMap(
      ({ id, state, argv, config: { security } }) => {
        const isFree = security?.appArmor?.type === 'Unconfined' || security?.isPrivileged === true;
        const profile = security?.appArmor?.type === 'Localhost' ? security.appArmor.profile : isFree ? '' : usual;
        return state === 'running' && modes.has(profile)
          ? [{ mode: modes.get(profile), text: `${argv[0]} (${pidOf(machine, id)}) ${profile}` }]
          : [];
      },
    );
    const group = (what: string, mode: string, lines: readonly string[]): readonly string[] => [
      `${lines.length} ${what} are in ${mode} mode.`,
      ...lines.map((line) => `   ${line}`),
    ];
    return call.print([
      'apparmor module is loaded.',
      `${modes.size} profiles are loaded.`,
      ...MODES.flatMap((mode) => group('profiles', mode, namesIn(mode))),
      `${confined.length} processes have profiles defined.`,
      ...MODES.flatMap((mode) =>
        group(
          'processes',
          mode,
          confined.filter((each) => each.mode === mode).map(({ text }) => text),
        ),
      ),
    ]);
  },
});
