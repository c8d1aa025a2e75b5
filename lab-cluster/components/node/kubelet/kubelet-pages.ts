// The pages of a kubelet's own HTTP server. Models InstallDefaultHandlers of pkg/kubelet/server/server.go.
import type { KubeletPage, KubeletPageRequest } from '../../../api/core/node/kubelet-page.ts';
import type { KubeletLogAnswer, KubeletLogRequest } from '../../../api/core/pod/kubelet-log.ts';
import { featureMetric } from '../../../api/shared/requests/feature-gates.ts';
import type { TextFrame } from '../../../api/shared/requests/request.ts';
import type { Exchange, Task } from '../../../base/sim/sim.ts';
import { loadSystemTools } from '../commands/load-system-tools.ts';
import { answerLogs } from './container-logs.ts';
import type { Kubelet } from './kubelet-state.ts';
import { resourceMetricsPage, summaryPage } from './resource-usage.ts';
import type { KubeletConfiguration } from './settings.ts';
import { releaseOf } from '../../../api/shared/releases/process-release.ts';

export type PageExchange = Exchange<KubeletPageRequest, KubeletPage, TextFrame>;

const PLAIN = 'text/plain; charset=utf-8';
const METRICS = 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores';
/** Pages that a kubelet has and this one lacks. */
const NOT_SIMULATED = /^\/(?:checkpoint|debug|flagz|logs|metrics|runningpods|stats|statusz)(?:\/|$)/;

export function* answerPage(kubelet: Kubelet, exchange: PageExchange): Task<void> {
  const { ctx, request } = exchange;
  const [path = '', query = ''] = request.target.split('?');
  const log = /^\/containerLogs\/([^/]+)\/([^/]+)\/([^/]+)$/.exec(path);
  if (log !== null) return answerLogPage(kubelet, exchange, log.slice(1), query);
  const page = path === '/stats/summary' ? summaryPage : path === '/metrics/resource' ? resourceMetricsPage : undefined;
  const contentType = path === '/stats/summary' ? 'application/json' : METRICS;
  exchange.reply(
    page === undefined ? pageAt(kubelet, path) : { code: 200, contentType, text: yield* page(kubelet, ctx) },
    ctx,
  );
  exchange.end(ctx);
}

/**
 * The answer to a client without a certificate or token that the kubelet accepts. Undefined if it may read everything.
 */
export function refusalOfStranger({ authentication, authorization }: KubeletConfiguration): KubeletPage | undefined {
  if (!authentication.anonymous.enabled) return { code: 401, contentType: PLAIN, text: 'Unauthorized' };
  // Simplified: the kubelet does not ask the API server, so a role for anonymous users has no effect.
  const text = 'Forbidden (user=system:anonymous, verb=get, resource=nodes, subresource(s)=[proxy])';
  return authorization.mode === 'AlwaysAllow' ? undefined : { code: 403, contentType: PLAIN, text };
}

export function pageAt(kubelet: Kubelet, path: string): KubeletPage {
  const { settings, release, options } = kubelet;
  if (/^\/healthz(?:\/(?:ping|log|syncloop))?$/.test(path)) return { code: 200, contentType: PLAIN, text: 'ok' };
  if (path === '/pods' || path === '/pods/')
    return { code: 200, contentType: 'application/json', text: podList(kubelet) };
  if (path === '/configz')
    return {
      code: 200,
      contentType: 'application/json',
      text: loadSystemTools().configzPage(settings, release, options.givenFields),
    };
  // Simplified: the page has only this metric.
  if (path === '/metrics') return { code: 200, contentType: METRICS, text: featureMetric(releaseOf(kubelet.sim)) };
  if (NOT_SIMULATED.test(path))
    return { code: 501, contentType: PLAIN, text: `kubelab does not simulate ${path} of kubelets\n` };
  return { code: 404, contentType: PLAIN, text: '404 page not found\n' };
}

/** All pods of the node, with the status that the kubelet wants to report. */
function podList({ workers }: Kubelet): string {
  const items = [...workers.values()]
    .filter(({ gone }) => !gone)
    .map(({ pod: { apiVersion: _, kind: __, ...pod }, wanted, reported }) => ({ ...pod, status: wanted ?? reported }));
  return `${JSON.stringify({ kind: 'PodList', apiVersion: 'v1', metadata: {}, items })}\n`;
}

function answerLogPage(kubelet: Kubelet, exchange: PageExchange, names: readonly string[], query: string): void {
  const [namespace = '', pod = '', container = ''] = names;
  const isSet = (name: string): boolean => new RegExp(`(?:^|&)${name}=(?:true|1)(?:&|$)`).test(query);
  const follow = isSet('follow');
  const tail = /(?:^|&)tailLines=(\d+)/.exec(query)?.[1];
  const request: KubeletLogRequest = {
    path: 'containerLogs',
    namespace,
    pod,
    container,
    query: {
      follow,
      previous: isSet('previous'),
      timestamps: isSet('timestamps'),
      ...(tail === undefined ? {} : { tailLines: Number(tail) }),
    },
  };
  const more = follow ? ({ follows: true } as const) : {};
  answerLogs(kubelet, request, {
    ...exchange,
    ctx: exchange.ctx,
    open: true,
    request,
    reply: ({ code, text }: KubeletLogAnswer) =>
      exchange.reply({ code, contentType: 'text/plain', text, ...more }, exchange.ctx),
    send: (frame, ctx) => exchange.send(frame, ctx),
    end: (ctx) => exchange.end(ctx),
    onClose: (act) => exchange.onClose(act),
  });
}
