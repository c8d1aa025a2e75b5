// `kubeadm completion`: prints the script that lets Tab complete kubeadm.
import { completionScript } from '../../../base/text/commands/completion.ts';
import { fail, type Subcommand } from '../subcommand.ts';

export const completion: Subcommand = {
  name: 'completion',
  summary: 'Prints the script that lets Tab complete kubeadm',
  operands: 'SHELL',
  run: (call) => call.say(completionScript('kubeadm', call.operands[0] ?? fail('shell not specified')).trimEnd()),
};
