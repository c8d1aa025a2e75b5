// The metrics server: answers the API server's questions about what nodes and pods use.
import { metricsServerAddress, type UsageQuestion } from '../../../api/core/node/kubelet-usage.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import type { Sim, Task } from '../../../base/sim/sim.ts';
import { logValue } from '../component-configuration.ts';
import type { ComponentContainer } from '../runtime/component-types.ts';
import { UsageCollector } from './usage-collector.ts';

/**
 * `selfSigned`: the nodes whose kubelets have signed their own certificates, as those of kubeadm do. A provider's have
 * valid ones.
 */
export function startMetricsServer(sim: Sim, container: ComponentContainer, selfSigned: readonly Machine[]): void {
  const isInsecure = container.argv.some((word) => /^--kubelet-insecure-tls(?:=true)?$/.test(word));
  if (selfSigned.length > 0 && !isInsecure) return distrust(container, selfSigned);
  const usage = new UsageCollector(sim);
  sim.net.listen(metricsServerAddress(container.sandbox.ip), (exchange) => {
    const { nodes } = exchange.request as UsageQuestion;
    sim.spawn(
      (function* (): Task<void> {
        exchange.reply(yield* usage.collect(nodes, exchange.ctx), exchange.ctx);
      })(),
    );
  });
}

/** Without metrics of any node it never becomes ready. Simplified: it logs its errors once. */
function distrust({ print, failProbes }: ComponentContainer, nodes: readonly Machine[]): void {
  for (const { name, address } of nodes) {
    const cause = `x509: cannot validate certificate for ${address} because it doesn't contain any IP SANs`;
    const error = `Get "https://${address}:10250/metrics/resource": tls: failed to verify certificate: ${cause}`;
    print(`scraper.go:149] "Failed to scrape node" err=${logValue(error)} node="${name}"`);
  }
  print('server.go:191] "Failed probe" probe="metric-storage-ready" err="no metrics to serve"');
  failProbes((action) =>
    action.kind === 'http' && action.path === '/readyz' ? 'HTTP probe failed with statuscode: 500' : undefined,
  );
}
