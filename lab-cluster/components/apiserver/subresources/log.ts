// pods/log: returns the output of a container, which the API server reads from the kubelet of the pod's node.
// Models LogLocation of pkg/registry/core/pod/strategy.go and registry/generic/rest/streamer.go.
import { badRequest, invalidStatus, notFoundStatus } from '../../../api/shared/errors/status-errors.ts';
import { type FieldError, forbidden, invalid } from '../../../api/shared/errors/field-errors.ts';
import {
  KUBELET_PORT,
  kubeletAddress,
  type KubeletLogAnswer,
  type KubeletLogRequest,
  type LogQuery,
} from '../../../api/core/pod/kubelet-log.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { TextFrame } from '../../../api/shared/requests/request.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { Calendar } from '../../../base/sim/calendar.ts';
import { Backend } from '../../../base/sim/backend.ts';
import type { NetFault, Task } from '../../../base/sim/sim.ts';
import { hasQuery, isSet, queryText, wholeNumber } from '../rest/options.ts';
import type { ResourceCall } from '../call.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { FrameSink } from '../storage/resource-cache.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import { defineSubresource } from './subresource.ts';
import { logRead, kubeletRefused, serveEnd } from '../decisions.ts';

export const log = defineSubresource({
  name: 'log',
  simplified:
    'Commands log what they print, up to 10 MB. The servers of most images log only what their image files describe.',
  text: [
    { name: 'container', type: 'string', description: 'The name of the container. Optional if the pod has only one.' },
    { name: 'follow', type: 'boolean', description: 'Whether to send later output too.' },
    {
      name: 'insecureSkipTLSVerifyBackend',
      type: 'boolean',
      description: 'Whether to accept any certificate of the kubelet.',
    },
    { name: 'limitBytes', type: 'integer', description: 'The maximum number of bytes.' },
    { name: 'previous', type: 'boolean', description: 'Whether to return the log from before the last restart.' },
    { name: 'sinceSeconds', type: 'integer', description: 'The maximum age of the output, in seconds.' },
    { name: 'stream', type: 'string', description: 'All, Stdout or Stderr.' },
    { name: 'tailLines', type: 'integer', description: 'The maximum number of lines, counted from the end.' },
    { name: 'timestamps', type: 'boolean', description: 'Whether each line begins with its time.' },
  ],
  get: readLog,
});

const PLAIN = 'text/plain';

function* readLog(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, namespace = '', name = '' } = call.route;
  const query = parseQuery(call, server.sim.clock.calendar);
  if (!query.ok) return refusal(call, query.status);
  const pod = server.cache.get(kind, registryKey(kind, namespace, name)) as Pod | undefined;
  if (pod === undefined) return refusal(call, notFoundStatus(kind, name));
  const container = chooseContainer(pod, queryText(call.request.query, 'container'));
  if (!container.ok) return refusal(call, container.status);
  const nodeName = pod.spec.nodeName ?? '';
  // A pod without a node has printed nothing.
  if (nodeName === '')
    return {
      response: { code: 204, body: undefined, raw: { contentType: '', text: '' } },
      end: { code: 204, detail: call.detail },
    };
  if (server.cache.get(nodes, registryKey(nodes, undefined, nodeName)) === undefined) {
    return refusal(call, notFoundStatus(nodes, nodeName));
  }
  const request: KubeletLogRequest = {
    path: 'containerLogs',
    namespace,
    pod: name,
    container: container.value,
    query: query.value,
  };
  const kubelet = new Backend<KubeletLogAnswer, TextFrame>();
  const opened = yield* kubelet.open(server.sim.net, kubeletAddress(nodeName), request, call.ctx);
  if (typeof opened === 'string') return refusal(call, failure(500, unreachable(server, nodeName, request, opened)));
  if (opened.code === 400)
    return {
      ...refusal(call, badRequest(opened.text)),
      end: serveEnd(call, kubeletRefused({ node: nodeName, error: opened.text }), 400),
    };
  if (opened.code === 401)
    return refusal(call, {
      ...failure(401, `the server has asked for the client to provide credentials ( pods/log ${name})`),
      reason: 'Unauthorized',
    });
  if (opened.code === 403)
    return refusal(call, { ...failure(403, `${opened.text} ( pods/log ${name})`), reason: 'Forbidden' });
  const { follow: isFollowed, previous: isPrevious } = query.value;
  const end = serveEnd(
    call,
    logRead({ node: nodeName, container: container.value, characters: opened.text.length, isFollowed, isPrevious }),
    200,
  );
  if (!isFollowed)
    return { response: { code: 200, body: undefined, raw: { contentType: PLAIN, text: opened.text } }, end };
  const stream = (sink: FrameSink): (() => void) => {
    if (opened.text !== '') sink.send({ text: opened.text }, call.ctx);
    kubelet.pass({
      send: (frame, ctx) => sink.send(frame, ctx),
      end: () => sink.end({ span: call.ctx.span, background: true }),
    });
    return () => kubelet.cancel();
  };
  return { response: { code: 200, body: undefined, headers: { 'content-type': PLAIN } }, stream, end };
}

/** Models validatePodLogOptions. */
function parseQuery({ request: { query }, route: { name = '' } }: ResourceCall, calendar: Calendar): Result<LogQuery> {
  const [tail, limit, seconds] = ['tailLines', 'limitBytes', 'sinceSeconds'].map((name) => wholeNumber(query, name));
  for (const number of [tail, limit, seconds]) if (number?.ok === false) return number;
  const numbers = { tailLines: valueOf(tail), limitBytes: valueOf(limit), sinceSeconds: valueOf(seconds) };
  const sinceTime = queryText(query, 'sinceTime');
  const sinceUs = sinceTime === '' ? undefined : calendar.instantOf(sinceTime);
  if (Number.isNaN(sinceUs)) {
    const layout = '2006-01-02T15:04:05Z07:00';
    return {
      ok: false,
      status: badRequest(`parsing time "${sinceTime}" as "${layout}": cannot parse "${sinceTime}" as "2006"`),
    };
  }
  const errors: FieldError[] = [];
  const { tailLines, limitBytes, sinceSeconds } = numbers;
  if (tailLines !== undefined && tailLines < 0)
    errors.push(invalid('tailLines', tailLines, 'must be greater than or equal to 0'));
  if (limitBytes !== undefined && limitBytes < 1)
    errors.push(invalid('limitBytes', limitBytes, 'must be greater than 0'));
  if (sinceSeconds !== undefined && sinceUs !== undefined)
    errors.push(forbidden('', 'at most one of `sinceTime` or `sinceSeconds` may be specified'));
  else if (sinceSeconds !== undefined && sinceSeconds < 1)
    errors.push(invalid('sinceSeconds', sinceSeconds, 'must be greater than 0'));
  // This parameter needs a feature gate that is off by default.
  if (hasQuery(query, 'stream')) errors.push(forbidden('stream', 'may not be specified'));
  if (errors.length > 0)
    return { ok: false, status: invalidStatus({ group: '', kind: 'PodLogOptions' }, name, errors) };
  const switches = {
    follow: isSet(query, 'follow'),
    previous: isSet(query, 'previous'),
    timestamps: isSet(query, 'timestamps'),
  };
  return {
    ok: true,
    value: {
      ...switches,
      ...(tailLines === undefined ? {} : { tailLines }),
      ...(limitBytes === undefined ? {} : { limitBytes }),
      ...(sinceSeconds === undefined ? {} : { sinceSeconds }),
      ...(sinceUs === undefined ? {} : { sinceUs }),
    },
  };
}

function valueOf(number: Result<number | undefined> | undefined): number | undefined {
  return number?.ok === true ? number.value : undefined;
}

/** Models validateContainer of pod/strategy.go. */
export function chooseContainer({ metadata: { name }, spec }: Pod, requested: string): Result<string> {
  const { containers, initContainers = [], ephemeralContainers = [] } = spec;
  if (requested !== '') {
    const known = [...containers, ...initContainers, ...(ephemeralContainers as readonly { readonly name: string }[])];
    if (known.some((container) => container.name === requested)) return { ok: true, value: requested };
    return { ok: false, status: badRequest(`container ${requested} is not valid for pod ${name}`) };
  }
  const [only] = containers;
  if (only !== undefined && containers.length === 1) return { ok: true, value: only.name };
  const names = (of: readonly { readonly name: string }[]): string => `[${of.map((each) => each.name).join(' ')}]`;
  const or = initContainers.length === 0 ? '' : ` or one of the init containers: ${names(initContainers)}`;
  return {
    ok: false,
    status: badRequest(`a container name must be specified for pod ${name}, choose one of: ${names(containers)}${or}`),
  };
}

function failure(code: number, message: string): Status {
  return { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', message, code };
}

const FAULTS: Readonly<Record<NetFault, string>> = {
  refused: 'connect: connection refused',
  reset: 'EOF',
  timeout: 'i/o timeout',
};

function unreachable(
  server: Server,
  nodeName: string,
  { namespace, pod, container }: KubeletLogRequest,
  fault: NetFault,
): string {
  const node = server.cache.get(nodes, registryKey(nodes, undefined, nodeName));
  const address = node?.status.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? nodeName;
  const url = `https://${address}:${KUBELET_PORT}/containerLogs/${namespace}/${pod}/${container}`;
  return `Get "${url}": dial tcp ${address}:${KUBELET_PORT}: ${FAULTS[fault]}`;
}
