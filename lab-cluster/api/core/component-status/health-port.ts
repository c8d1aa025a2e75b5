// The port on which a component answers health checks. Models the /healthz of kube-scheduler and
// kube-controller-manager.
import type { Sim } from '../../../base/sim/sim.ts';

export const HEALTH_PORTS = { 'kube-scheduler': 10_259, 'kube-controller-manager': 10_257 } as const;

/**
 * The address of the instance on the machine of an API server. `apiServer` is the name of its process, which may end
 * with the machine.
 */
export function healthAddress(component: keyof typeof HEALTH_PORTS, apiServer: string): string {
  return `${apiServer.replace(/^[^/]*/, component)}:${HEALTH_PORTS[component]}`;
}

/** Answers health checks until the process ends. An instance that stands by has the address of its own machine. */
export function serveHealth(sim: Sim, component: keyof typeof HEALTH_PORTS): void {
  sim.net.listen(`${sim.name}:${HEALTH_PORTS[component]}`, (exchange) => exchange.reply('ok', exchange.ctx));
}
