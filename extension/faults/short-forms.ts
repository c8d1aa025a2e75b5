// Shows the forecast and the report for the commands that stand for one fault, such as "Kill a Component".
import type * as vscode from 'vscode';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import { showInformation } from '../notifications.ts';
import { parseNodeId } from '../views/tree-node.ts';
import { confirmForecast } from './confirm-forecast.ts';
import { showReport } from './report.ts';

export type Order = Pick<LabMethods['fault']['params'], 'fault' | 'parameters'>;

/** Each forecast examines the cluster, so a long list has them only for its first items. */
const maxForecasts = 40;

/**
 * A click on a row shows no list with forecasts, so a dialog shows the forecast and asks. Other callers, such as key bindings, get no
 * question. Neither does a repair, because its fault is active and has no forecast.
 */
export async function mayApply(app: App, argument: unknown, order: Order, target: string): Promise<boolean> {
  if (typeof argument !== 'string' || parseNodeId(argument) === undefined) return true;
  const planned = await forecastOf(app, order, target);
  return planned === undefined || confirmForecast(app, planned);
}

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
  void showInformation(text, button).then((picked) => (picked === undefined ? undefined : showReport(app, id)));
}

/** Gives the items of a list the forecast of their fault as the second line. An impossible fault has none. */
export function withForecasts<Item extends vscode.QuickPickItem>(app: App, items: readonly Item[], order: Order): Promise<Item[]> {
  const described = items.map(async (item, index): Promise<Item> => {
    if (index >= maxForecasts) return item;
    const planned = await forecastOf(app, order, item.label);
    return planned === undefined ? item : { ...item, detail: planned.forecast.join(' ') };
  });
  return Promise.all(described);
}

async function forecastOf(
  { lab }: App,
  order: Order,
  target: string,
): Promise<LabMethods['fault']['result']['faults'][number] | undefined> {
  return (await lab.call('fault', { action: 'forecast', ...order, target }).catch(() => undefined))?.faults[0];
}
