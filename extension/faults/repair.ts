// Repairs faults, and opens the report of one that the user picks.
import { vscode } from '../vscode.ts';
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';
import { parseNodeId } from '../explorer/tree-node.ts';
import { announceRepair, showReport } from './report.ts';

export async function repair(app: App, argument: unknown): Promise<void> {
  const fault = argument === 'all' ? argument : await faultOf(app, argument, 'Repair a fault', 'active');
  if (fault === undefined) return;
  const { faults, staying } = await app.lab.call('fault', { action: 'repair', fault: String(fault) });
  const last = faults.at(-1);
  if (last === undefined) return void showInformation(staying ?? 'No fault is active.');
  const text =
    faults.length === 1
      ? `Fault ${last.id} was repaired after ${last.seconds} s.`
      : `${faults.length} faults were repaired.`;
  await announceRepair(app, last.id, staying === undefined ? text : `${text} ${staying}`);
}

export async function report(app: App, argument: unknown): Promise<void> {
  const id = await faultOf(app, argument, 'Show a fault report', 'any');
  if (id !== undefined) await showReport(app, id);
}

/** The argument is a number, or a row of the explorer. Without one, the user picks a fault. */
async function faultOf(
  app: App,
  argument: unknown,
  title: string,
  wanted: 'active' | 'any',
): Promise<number | undefined> {
  if (typeof argument === 'number') return argument;
  const row = typeof argument === 'string' ? parseNodeId(argument) : undefined;
  if (row?.type === 'fault') return Number(row.name);
  const { faults } = await app.lab.call('fault', { action: 'list' });
  const items = faults
    .filter(({ state }) => wanted === 'any' || state === wanted)
    .map(({ id, title: label, state, seconds }) => ({
      id,
      label,
      description: `fault ${id}, ${state === 'active' ? 'active for' : 'ended after'} ${seconds} s`,
    }));
  if (items.length > 0)
    return (await vscode.window.showQuickPick(items.reverse(), { title, placeHolder: 'Which fault?' }))?.id;
  void showInformation(wanted === 'any' ? 'No faults have been injected yet.' : 'No fault is active.');
  return undefined;
}
