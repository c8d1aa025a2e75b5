// The kubelet's server: answers the API server's requests for logs, sessions with containers and pages, and tells the
// metrics server what containers use.
import { kubeletAddress, type KubeletLogRequest } from '../../../api/core/pod/kubelet-log.ts';
import type { KubeletPageRequest } from '../../../api/core/node/kubelet-page.ts';
import { type KubeletUsage, usageAddress } from '../../../api/core/node/kubelet-usage.ts';
import type { KubeletSessionRequest } from '../../../api/core/pod/kubelet-session.ts';
import type { Exchange } from '../../../base/sim/sim.ts';
import { answerLogs, type LogExchange } from './container-logs.ts';
import { openHttpPorts } from './http-ports.ts';
import { answerPage, type PageExchange, refusalOfStranger } from './kubelet-pages.ts';
import type { Kubelet } from './kubelet-state.ts';
import { openPodSession, type PodSessionExchange } from './pod-sessions.ts';
import { answerUsage } from './resource-usage.ts';

export function startKubeletServer(kubelet: Kubelet): void {
  const { sim, options, settings } = kubelet;
  openHttpPorts(kubelet);
  if (!settings.enableServer || !['0.0.0.0', '::', sim.machine.address].includes(settings.address)) return;
  const refusal = options.trustsApiServer === false ? refusalOfStranger(settings) : undefined;
  const serve = (exchange: Exchange): void => {
    const request = exchange.request as KubeletLogRequest | KubeletPageRequest | KubeletSessionRequest;
    if (refusal !== undefined) {
      exchange.reply(refusal, exchange.ctx);
      exchange.end(exchange.ctx);
    } else if (request.path === 'containerLogs') answerLogs(kubelet, request, exchange as LogExchange);
    else if (request.path === 'page') kubelet.sim.spawn(answerPage(kubelet, exchange as PageExchange));
    else kubelet.sim.spawn(openPodSession(kubelet, request, exchange as PodSessionExchange));
  };
  sim.net.listen(kubeletAddress(options.nodeName), serve, ['kube-apiserver']);
  sim.net.listen(usageAddress(options.nodeName), (exchange) =>
    sim.spawn(answerUsage(kubelet, exchange as Exchange<unknown, KubeletUsage>)),
  );
}
