// Prints the request flow of a sample for `npm start`. It fits into a terminal of 80 columns and 24 rows.
import { type Output, terminalOutput, type TonedText } from '../../host/node/terminal-output.ts';
import { requestFlows } from './request-flow.ts';

export async function showFlow(source: string, manifest: string, output: Output = terminalOutput): Promise<void> {
  const flows = await requestFlows(source, manifest);
  const all = flows.flatMap(({ steps }) => steps);
  const actorColumns = Math.max(...all.map(({ actor }) => actor.length)) + 1;
  const write = (...parts: readonly TonedText[]): void =>
    output.terminal === undefined ? output.out(parts.map(({ text }) => text).join('')) : output.terminal.write(parts);
  for (const { title, steps } of flows) {
    write();
    write({ text: `${timeText(undefined)} ● `, tone: 'actor' }, { text: title, tone: 'strong' });
    for (const step of steps) {
      write(
        { text: `${timeText(step.afterUs)} ${step === steps.at(-1) ? '└' : '├'}─ `, tone: 'faint' },
        { text: step.actor.padEnd(actorColumns), tone: 'actor' },
        { text: ` ${step.text}`, tone: step === all.at(-1) ? 'good' : 'plain' },
      );
    }
  }
  write();
}

/** A line sums up several steps that lie milliseconds apart, so a finer time would fit only one of them. */
function timeText(us: number | undefined): string {
  const text = us === undefined ? '' : `${(us / 1_000_000).toFixed(1)} s`;
  return text.padStart(5);
}
