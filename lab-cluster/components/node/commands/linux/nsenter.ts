// nsenter on a node. Simplified: it enters only the network of a pod, and only for what `ip netns exec` can run there.
import { toBytes } from '../../../../unix/bytes.ts';
import { namespaceOfPod } from '../../../../unix/sockets/pod-addresses.ts';
import { pidOf } from '../../kernel/pids.ts';
import { containerTable } from '../../runtime/container-table.ts';
import { nodeTool } from '../node-tool.ts';
import { recordLimit } from '../../../../unix/unsimulated.ts';

export const nsenter = nodeTool({
  options: 't,target= n,net',
  stopsAtOperand: true,
  *run(call) {
    const { machine, operands } = call;
    const target = call.value('target');
    if (target === undefined || !call.has('net') || operands.length === 0)
      return yield* call.fail(recordLimit(call.process, { only: '`nsenter -t PID -n COMMAND`' }, 'nsenter: '));
    const processes = new Map(call.process.system.processes.map((process) => [process.pid, process]));
    let process = processes.get(Number(target));
    if (process === undefined)
      return yield* call.fail(`nsenter: cannot open /proc/${target}/ns/net: No such file or directory`);
    // All processes of a pod descend from its shim.
    while (process !== undefined && process.parentPid !== 1) process = processes.get(process.parentPid);
    const shim = process?.pid;
    const sandbox = [...containerTable(machine).sandboxes.values()].find(
      ({ id, state }) =>
        state === 'ready' && shim !== Number(target) && processes.get(pidOf(machine, id))?.parentPid === shim,
    );
    const prefix =
      sandbox === undefined || sandbox.config.hostNetwork
        ? []
        : ['ip', 'netns', 'exec', namespaceOfPod(sandbox.config.podUid)];
    yield* call.process.exec([...prefix, ...operands].map(toBytes));
    return yield* call.fail(`nsenter: failed to execute ${operands[0]}: No such file or directory`, 127);
  },
});
