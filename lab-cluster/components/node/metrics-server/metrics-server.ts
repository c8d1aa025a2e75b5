// The metrics server: answers the API server's questions about what nodes and pods use.
import { metricsServerAddress, type UsageQuestion } from '../../../api/core/node/kubelet-usage.ts';
import type { Sim, Task } from '../../../base/sim/sim.ts';
import { UsageCollector } from './usage-collector.ts';

/** `address`: that of its pod. */
export function startMetricsServer(sim: Sim, address: string): void {
  const usage = new UsageCollector(sim);
  sim.net.listen(metricsServerAddress(address), (exchange) => {
    const { nodes } = exchange.request as UsageQuestion;
    sim.spawn(
      (function* (): Task<void> {
        exchange.reply(yield* usage.collect(nodes, exchange.ctx), exchange.ctx);
      })(),
    );
  });
}
