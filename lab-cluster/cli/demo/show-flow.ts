// Prints the request flow of a sample for `npm start`. It fits into a terminal of 80 columns and 24 rows.
import { flowLines } from '../../pictures/flow-lines.ts';
import { type Output, terminalOutput } from '../../host/node/terminal-output.ts';
import { requestFlows } from './request-flow.ts';

export async function showFlow(source: string, manifest: string, output: Output = terminalOutput): Promise<void> {
  const flows = await requestFlows(source, manifest);
  for (const line of flows.flatMap((flow) => flowLines(flow, { columns: output.terminal?.columns ?? 79 }))) {
    if (output.terminal === undefined) output.out(line.map(({ text }) => text).join(''));
    else output.terminal.write(line);
  }
}
