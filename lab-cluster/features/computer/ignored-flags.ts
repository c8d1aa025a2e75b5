// Names the control plane's flags that have no effect. A static pod restarts without a command, and few users read the
// log of a healthy one.
import { notSimulatedOn } from '../../components/client/settings/not-simulated.ts';
import { toBytes } from '../../unix/bytes.ts';
import type { Tool } from '../../unix/tool.ts';
import { type ComputerLink, isUsersCluster, machinesOf } from './computer-link.ts';

const STATIC_PROGRAM = /^(?:etcd|kube-(?:apiserver|controller-manager|scheduler))\b/;

/** Each note appears once, after the next kubectl or ssh. */
export function notingIgnoredFlags(tools: readonly Tool[], link: ComputerLink): readonly Tool[] {
  let shown = new Set<string>();
  return tools.map((tool): Tool => {
    if (!tool.names.some((name) => name === 'kubectl' || name === 'ssh')) return tool;
    return {
      ...tool,
      *run(process) {
        const code = yield* tool.run(process);
        // The Tab key discards errors, so it must not use up a note.
        if (process.argv[1] === '__complete' || !isUsersCluster(link)) return code;
        const earlier = shown;
        shown = new Set(notesOf(link));
        for (const note of shown) if (!earlier.has(note)) yield* process.complain(toBytes(note));
        return code;
      },
    };
  });
}

function notesOf(link: ComputerLink): readonly string[] {
  const programs = (machinesOf(link)?.controlPlanes ?? []).flatMap((machine) => [...notSimulatedOn(machine)]);
  return programs.flatMap(([process, settings]) => {
    const [name] = STATIC_PROGRAM.exec(process) ?? [];
    const flags = settings.filter((setting) => setting.includes('--')).join(', ');
    return name === undefined || flags === ''
      ? []
      : [`kubelab: not simulated, so without effect on ${name}: ${flags}\n`];
  });
}
