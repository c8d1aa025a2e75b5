// `kubectl` and `helm` in the shell of a node. Components know no clients, so the cluster gives each machine the
// programs.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import type { Process } from '../../../unix/program.ts';
import { programFile } from '../../../unix/system/executable.ts';
import type { InstalledFiles } from '../installed-files.ts';
import type { NodeCommand } from './command.ts';

type RunKubectl = (process: Process, sim: Sim, cause: () => Context, program: 'kubectl' | 'helm') => Task<number>;

const SLOT = 'kubectl';

/** The alias and the completion that the machines of the exams have. */
export const kubectlShellFiles: InstalledFiles = {
  '/root': { isFolder: true, mode: 0o700 },
  '/root/.bashrc': { content: 'alias k=kubectl\nCOMPLETING_PROGRAMS="kubectl helm"\n' },
};

export function setKubectl({ disk }: Machine, run: RunKubectl): void {
  disk.set(SLOT, run);
}

export const helmFiles: InstalledFiles = {
  '/usr/local/bin/helm': { content: programFile('helm', 'gnu'), mode: 0o755 },
};

export const kubectl = clientCommand('kubectl');
export const helm = clientCommand('helm');

function clientCommand(program: 'kubectl' | 'helm'): NodeCommand {
  return ({ sim, client }) =>
    (process) =>
      (sim.machine.disk.get(SLOT) as RunKubectl)(
        process,
        sim,
        () => client ?? { span: sim.startedBy.span, background: true },
        program,
      );
}
