// Shows the forecast and the report for the commands that stand for one fault, such as "Kill a Component".
import type * as vscode from 'vscode';
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';
import { withShortNames } from '../../lab-cluster/pictures/legend/short-names.ts';
import { parseNodeId } from '../explorer/tree-node.ts';
import { confirmForecast } from './confirm-forecast.ts';
import { announceRepair } from './report.ts';

export type Order = Pick<LabMethods['fault']['params'], 'fault' | 'parameters'>;

/** Each forecast examines the cluster, so a long list has them only for its first items. */
const maxForecasts = 40;
const commonShare = 0.7;

/**
 * A click on a row shows no list with forecasts, so a dialog shows the forecast and asks. Other callers, such as key
 * bindings, get no question. Neither does a repair, because its fault is active and has no forecast.
 */
export async function mayApply(app: App, argument: unknown, order: Order, target: string): Promise<boolean> {
  if (typeof argument !== 'string' || parseNodeId(argument) === undefined) return true;
  const planned = await forecastOf(app, order, target);
  return planned === undefined || confirmForecast(app, planned);
}

/**
 * Call this after a fault has begun or ended. The cluster view shows the forecast, because a message would cover it. A
 * drill's hidden fault gets no message.
 */
export async function announceFault(app: App, name: string, target: string, change: 'begun' | 'ended'): Promise<void> {
  const { faults } = await app.lab.call('fault', { action: 'list', fault: name });
  const fault = faults.findLast((each) => each.fault === name && each.target === target);
  if (fault === undefined) return;
  if (change === 'begun') return app.clusterView.showFault();
  const { id, title, seconds } = fault;
  await announceRepair(app, id, `Fault ${id} was repaired after ${seconds} s (${title}).`);
}

/**
 * Gives the items of a list the forecast of their fault as the second line. An impossible fault has none.
 * Only one line fits, so the sentences that most items share come last. The cluster view has the whole forecast.
 */
export async function withForecasts<Item extends vscode.QuickPickItem>(
  app: App,
  items: readonly Item[],
  order: Order,
): Promise<Item[]> {
  const forecasts = await Promise.all(
    items.slice(0, maxForecasts).map(async ({ label }) => {
      const sentences = (await forecastOf(app, order, label))?.forecast ?? [];
      return sentences.map((text) => ({ text, pattern: text.replaceAll(label, '').replace(/\d+|s\b/g, '') }));
    }),
  );
  const possible = forecasts.filter((sentences) => sentences.length > 0);
  const isCommon = (pattern: string): boolean =>
    possible.filter((sentences) => sentences.some((other) => other.pattern === pattern)).length >
    possible.length * commonShare;
  return items.map((item, index) => {
    const sentences = [...(forecasts[index] ?? [])].sort(
      (a, b) => Number(isCommon(a.pattern)) - Number(isCommon(b.pattern)),
    );
    return sentences.length === 0
      ? item
      : { ...item, detail: sentences.map(({ text }) => withShortNames(text)).join(' ') };
  });
}

async function forecastOf(
  { lab }: App,
  order: Order,
  target: string,
): Promise<LabMethods['fault']['result']['faults'][number] | undefined> {
  return (await lab.call('fault', { action: 'forecast', ...order, target }).catch(() => undefined))?.faults[0];
}
