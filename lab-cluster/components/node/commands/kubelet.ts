// The command `kubelet` in the shell of a node. It prints its version and flags, and finds the errors in its files.
import { toText } from '../../../unix/bytes.ts';
import { logValue } from '../component-configuration.ts';
import { kubeletMachine } from '../kubelet/startup/kubelet-machine.ts';
import { planStart } from '../kubelet/startup/start-plan.ts';
import type { NodeCommand } from './command.ts';
import { Call } from './node-tool.ts';

export const kubelet: NodeCommand = (host) => (process) => {
  const call = new Call(host, process);
  const plan = planStart(process.argv.map(toText), kubeletMachine(host.sim), () => {});
  if (typeof plan === 'string') return call.fail(`"command failed" err=${logValue(plan)}`);
  if (plan.type === 'exit') return call.print(plan.lines);
  return call.fail(
    'kubelab: the flags and files are valid, but a kubelet runs only as a service here: systemctl restart kubelet',
  );
};
