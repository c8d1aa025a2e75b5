// The programs `ssh`, `scp` and `crictl` of the simulated shell, which run commands on a node.
import { toText } from '../../../unix/bytes.ts';
import { defineTool, type Tool } from '../../../unix/tool.ts';
import { type ComputerLink, machinesOf } from '../computer-link.ts';
import { printChoices } from './choices.ts';
import { runSshClient } from '../../../clients/ssh/clients.ts';
import { runOnNode } from '../../../clients/ssh/ssh.ts';
import { shellWord } from '../../../base/text/shell-word.ts';

const DEFAULT_NODE = 'node-1';

export function createSsh(link: ComputerLink): Tool {
  return defineTool({
    names: ['ssh', 'scp'],
    folder: '/usr/bin',
    *run(process) {
      const [, first, , more] = process.argv;
      if (first === '__complete')
        return yield* printChoices(
          process,
          more === undefined ? link.cluster.parts.machines.nodes.map(({ name }) => name) : [],
        );
      return yield* runSshClient(process, (login, receiver) => link.login(login, receiver));
    },
  });
}

/** Runs on the node that `--node NAME` or the variable CRICTL_NODE names. */
export function createCrictl(link: ComputerLink): Tool {
  return defineTool({
    names: ['crictl'],
    folder: '/usr/local/bin',
    *run(process) {
      const words = process.argv.slice(1).map(toText);
      const at = words.findIndex((word) => word === '--node' || word.startsWith('--node='));
      const flag = at < 0 ? undefined : words.splice(at, words[at] === '--node' ? 2 : 1).join('=');
      const chosen =
        flag?.slice('--node='.length) ?? (toText(process.environment.get('CRICTL_NODE') ?? '') || undefined);
      if (chosen === '') {
        yield* process.complain('crictl: --node needs the name of a node\n');
        return 1;
      }
      const machines = machinesOf(link);
      const usual = machines && (machines.local ?? machines.preset.names) ? machines.controlPlane.name : DEFAULT_NODE;
      if (chosen === undefined && process.descriptors.get(2)?.isTerminal === true)
        yield* process.complain(`crictl runs on ${usual}. Choose another node with: crictl --node NAME\n`);
      const command = ['crictl', ...words.map(shellWord)].join(' ');
      const stdin = words.includes('exec') && words.some((word) => /^-t?it?$/.test(word));
      const tty = stdin && process.descriptors.get(0)?.isTerminal === true;
      return yield* runOnNode(process, (login, receiver) => link.login(login, receiver), {
        host: chosen ?? usual,
        command,
        stdin,
        tty,
      });
    },
  });
}
