// Shows the forecast and the report for the commands that act without a question, such as "Kill a Component". It never blocks them.
import { vscode } from '../vscode.ts';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import { showReport } from './report.ts';

export type Order = Pick<LabMethods['fault']['params'], 'fault' | 'parameters'>;

/** Each forecast examines the cluster, so a long list has them only for its first items. */
const mostForecasts = 40;

/** Call this after a fault has begun or ended. A drill's hidden fault gets no message. */
export async function announceFault(app: App, name: string, target: string, change: 'begun' | 'ended'): Promise<void> {
  const { faults } = await app.lab.call('fault', { action: 'list', fault: name });
  const fault = faults.findLast((each) => each.fault === name && each.target === target);
  if (fault === undefined) return;
  const { id, title, seconds, forecast } = fault;
  const [text, button] =
    change === 'begun'
      ? [`Fault ${id}: ${title}. What will happen: ${forecast.join(' ')}`, 'Show What Happens']
      : [`Fault ${id} is repaired after ${seconds} s (${title}).`, 'Show What Happened'];
  void vscode.window.showInformationMessage(text, button).then((picked) => (picked === undefined ? undefined : showReport(app, id)));
}

/** Gives the items of a list the forecast of their fault as the second line. An impossible fault has none. */
export function withForecasts<Item extends vscode.QuickPickItem>({ lab }: App, items: readonly Item[], order: Order): Promise<Item[]> {
  const described = items.map(async (item, index): Promise<Item> => {
    if (index >= mostForecasts) return item;
    const answer = await lab.call('fault', { action: 'forecast', ...order, target: item.label }).catch(() => undefined);
    const forecast = answer?.faults[0]?.forecast;
    return forecast === undefined ? item : { ...item, detail: forecast.join(' ') };
  });
  return Promise.all(described);
}
