// Shows the forecast of a fault in a dialog, and asks the user whether to apply it.
import type { LabMethods } from '../../lab-cluster/host/protocol.ts';
import type { App } from '../app.ts';

export function confirmForecast(
  app: App,
  { title, forecast, repair }: LabMethods['fault']['result']['faults'][number],
): Promise<boolean> {
  const detail = [...forecast.map((text) => `• ${text}`), '', `To repair: ${repair}.`].join('\n');
  return app.confirm({ message: `What will happen if ${title}`, detail, action: 'Inject Fault' });
}
