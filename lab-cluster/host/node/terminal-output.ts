// The only place that writes to the terminal of the `kubelab` command. No control sequence passes it.
import { printable } from '../../features/cluster-commands/printable.ts';
import type { Output } from '../../command/run.ts';

export const terminalOutput: Output = {
  out: (line) => void process.stdout.write(`${printable(line)}\n`),
  err: (line) => void process.stderr.write(`${printable(line)}\n`),
};
