// Defines the commands that change the machine of a node. They are in a picker, in the menu of the node's row and in
// the cluster view.
import { vscode } from '../../vscode.ts';
import type { LabMethods } from '../../../lab-cluster/host/protocol.ts';
import { clockText } from '../../../webview/protocol.ts';
import { type Command, defineCommand } from '../command.ts';
import { objectTarget, pickObject } from '../targets.ts';

type Changes = LabMethods['changeMachine'];

interface MachineCommand extends Pick<Command, 'id' | 'title' | 'palette' | 'picker'> {
  readonly part: Changes['params']['part'];
}

/** The fault that each command begins or ends. */
const faults = {
  power: { fault: 'switch-off' },
  network: { fault: 'unplug' },
  disk: { fault: 'fill-disk', parameters: { free: '4%' } },
} as const;
const repairs: ReadonlySet<Changes['result']['change']> = new Set(['switchOn', 'plugIn', 'freeDisk']);

const outcomes: Readonly<Record<Changes['result']['change'], string>> = {
  switchOff: 'is off',
  switchOn: 'is back on, and its pods are restarting',
  unplug: 'has no network connection. Its containers keep running',
  plugIn: 'is back on the network',
  fillDisk: 'has a full disk',
  freeDisk: 'has free disk space again',
};

export function defineMachineCommand({ part, ...described }: MachineCommand): Command {
  const { title } = described;
  return defineCommand({
    ...described,
    async run(app, argument) {
      if (!(await app.ensureCluster())) return;
      const node = await (argument === undefined || argument === null
        ? pickObject(app, title, ['nodes'], '', faults[part])
        : objectTarget(app, argument, title));
      if (node === undefined) return;
      const { announceFault, mayApply } = await import('../../faults/short-forms.ts');
      if (!(await mayApply(app, argument, faults[part], node.name))) return;
      const { change } = await app.lab.call('changeMachine', { machine: node.name, part });
      const { due = [] } = await app.lab.call('picture', { cursor: { at: 'live' } });
      const next = repairs.has(change)
        ? undefined
        : due.find((row) => row.node === node.name && row.kind === 'not-ready');
      // The message does not tick, so it names the time on the clock beside it.
      const forecast = next === undefined ? '' : `. ${next.title} at ${clockText(next.atUs)}`;
      vscode.window.setStatusBarMessage(`$(server) ${node.name} ${outcomes[change]}${forecast}`, 8000);
      await announceFault(app, faults[part].fault, node.name, repairs.has(change) ? 'ended' : 'begun');
    },
  });
}
