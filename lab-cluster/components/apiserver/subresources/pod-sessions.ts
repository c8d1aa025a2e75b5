// pods/exec, pods/attach and pods/portforward: connects clients with the processes of a pod, through the kubelet of its
// node.
// Models pkg/registry/core/pod/rest/subresources.go, and streamLocation and PortForwardLocation of
// pkg/registry/core/pod/strategy.go.
import { nodes } from '../../../api/core/node/kind.ts';
import { KUBELET_PORT, kubeletAddress } from '../../../api/core/pod/kubelet-log.ts';
import type {
  KubeletSessionAnswer,
  KubeletSessionRequest,
  SessionTarget,
  StandardStreams,
} from '../../../api/core/pod/kubelet-session.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { badRequest, forbiddenStatus, notFoundStatus, plainFailure } from '../../../api/shared/errors/status-errors.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ServerMessage } from '../../../api/shared/requests/session.ts';
import { Backend } from '../../../base/sim/backend.ts';
import type { NetFault, Task } from '../../../base/sim/sim.ts';
import { admissionEnv, admissionOf, callPlugins } from '../admission/admit.ts';
import type { ResourceCall } from '../call.ts';
import { noteStep } from '../pipeline.ts';
import { isSet, queryText, queryTexts } from '../rest/options.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';
import { hasWebhooks, passConnection } from '../webhooks/other-requests.ts';
import { chooseContainer } from './log.ts';
import { defineSubresource, type ReadParameter, type Subresource } from './subresource.ts';
import { reportsInSession, translated } from './translated-session.ts';
import { accessOf } from '../authz/access.ts';
import { kubeletRefused, sessionOpened, serveEnd } from '../decisions.ts';

const STREAMS: readonly ReadParameter[] = [
  { name: 'container', type: 'string', description: 'The name of the container. Optional if the pod has only one.' },
  { name: 'stderr', type: 'boolean', description: 'Whether to send standard error.' },
  { name: 'stdin', type: 'boolean', description: 'Whether to pass standard input.' },
  { name: 'stdout', type: 'boolean', description: 'Whether to send standard output.' },
  { name: 'tty', type: 'boolean', description: 'Whether the process has a terminal.' },
];

export const exec = defineSession('exec', 'PodExecOptions', [
  { name: 'command', type: 'string', description: 'The command and its arguments, each as a parameter of its own.' },
  ...STREAMS,
]);
export const attach = defineSession('attach', 'PodAttachOptions', STREAMS);
export const portForward = defineSession('portforward', 'PodPortForwardOptions', [
  { name: 'ports', type: 'integer', description: 'The ports, for clients that use WebSocket channels.' },
]);

function defineSession(name: string, kind: string, parameters: readonly ReadParameter[]): Subresource {
  const connect = (call: ResourceCall, server: Server): Task<Answer> => connectPod(call, server, kind);
  return defineSubresource({
    name,
    bodyKind: { group: '', version: 'v1', kind },
    connects: parameters,
    get: connect,
    create: connect,
  });
}

function* connectPod(call: ResourceCall, server: Server, optionsKind: string): Task<Answer> {
  const rejected = admit(call, server, optionsKind);
  if (rejected !== undefined) return refusal(call, rejected);
  if (!hasWebhooks(call, server, 'CONNECT')) return yield* connectAdmitted(call, server);
  const passed = yield* passConnection(call, server, optionsKind, optionsOf(call));
  if (!passed.ok) return refusal(call, passed.status);
  const { container = '', command = [], stdin = false, tty = false } = passed.value;
  const query = { ...call.request.query, container, command, stdin: String(stdin), tty: String(tty) };
  return yield* connectAdmitted({ ...call, request: { ...call.request, query } }, server);
}

type SessionOptions = Partial<
  StandardStreams & {
    readonly container: string;
    readonly command: readonly string[];
    readonly ports: readonly number[];
  }
>;

/** The fields of PodExecOptions, PodAttachOptions or PodPortForwardOptions that are not empty. */
function optionsOf({ request: { query }, route: { subresource } }: ResourceCall): SessionOptions {
  const ports = queryTexts(query, 'ports').flatMap((text) => text.split(',').map(Number).filter(Number.isInteger));
  if (subresource === 'portforward') return ports.length === 0 ? {} : { ports };
  const streams = ['stdin', 'stdout', 'stderr', 'tty']
    .filter((name) => isSet(query, name))
    .map((name) => [name, true] as const);
  const [container, command] = [
    queryText(query, 'container'),
    subresource === 'exec' ? queryTexts(query, 'command') : [],
  ];
  return {
    ...Object.fromEntries(streams),
    ...(container !== '' && { container }),
    ...(command.length > 0 && { command }),
  };
}

function* connectAdmitted(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, namespace = '', name = '' } = call.route;
  // A WebSocket begins with a GET, which a role for reading would allow.
  if (call.route.verb !== 'create' && server.release.has('AuthorizePodWebsocketUpgradeCreatePermission')) {
    const { decision, reason } = server.authorizers.authorize({
      ...accessOf(call.request, call.route, call.user),
      verb: 'create',
    });
    const refused = decision === 'allow' ? undefined : noteStep(call, 'authorise', forbiddenStatus(kind, name, reason));
    if (refused !== undefined) return refusal(call, refused);
  }
  const pod = server.cache.get(kind, registryKey(kind, namespace, name)) as Pod | undefined;
  if (pod === undefined) return refusal(call, notFoundStatus(kind, name));
  const target = targetOf(call, pod);
  if (!target.ok) return refusal(call, target.status);
  const nodeName = pod.spec.nodeName ?? '';
  if (nodeName === '') return refusal(call, badRequest(`pod ${name} does not have a host assigned`));
  const node = server.cache.get(nodes, registryKey(nodes, undefined, nodeName));
  if (node === undefined) return refusal(call, notFoundStatus(nodes, nodeName));
  if (call.request.canUpgrade !== true) return refusal(call, badRequest('Upgrade request required'));

  const request: KubeletSessionRequest = { ...target.value, namespace, pod: name };
  const kubelet = new Backend<KubeletSessionAnswer, ServerMessage>();
  const opened = yield* kubelet.open(server.sim.net, kubeletAddress(nodeName), request, call.ctx);
  const address = `${node.status.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? nodeName}:${KUBELET_PORT}`;
  const problem = typeof opened === 'string' ? dialError(address, opened) : opened.code === 101 ? undefined : opened;
  if (reportsInSession(call)) return translated(call, kubelet, problem, urlOf(address, request));
  if (problem !== undefined)
    return typeof problem === 'string'
      ? refusal(call, plainFailure(`error dialing backend: ${problem}`))
      : passOn(call, problem);
  return {
    response: { code: 101, body: undefined },
    session: (client) => {
      kubelet.pass(client);
      return { send: (message, ctx) => kubelet.send(message, ctx), end: () => kubelet.cancel() };
    },
    end: serveEnd(call, sessionOpened({ node: nodeName }), 101),
  };
}

/** Upstream admits the options of the connection, before it looks for the pod. */
function admit(call: ResourceCall, server: Server, kind: string): Status | undefined {
  const { namespace, name = '' } = call.route;
  const { query } = call.request;
  const command = queryTexts(query, 'command');
  const object = {
    apiVersion: 'v1',
    kind,
    metadata: { name, ...(namespace === undefined ? {} : { namespace }) },
    ...(kind === 'PodPortForwardOptions'
      ? {}
      : { ...streamsOf(call), container: queryText(query, 'container'), stdout: true }),
    ...(command.length === 0 ? {} : { command }),
  };
  const subject = {
    operation: 'CONNECT',
    name,
    requestName: name,
    object: object as unknown as KubeObject,
    oldObject: undefined,
    dryRun: false,
  } as const;
  const request = admissionOf(call, subject, () => ({}));
  return noteStep(call, 'validating admission', callPlugins(request, admissionEnv(server, call.ctx), 'validate'));
}

function targetOf(call: ResourceCall, pod: Pod): Result<SessionTarget> {
  const { subresource } = call.route;
  const { query } = call.request;
  if (subresource === 'portforward') return { ok: true, value: { path: 'portForward' } };
  const container = chooseContainer(pod, queryText(query, 'container'));
  if (!container.ok) return container;
  const streams = { container: container.value, ...streamsOf(call) };
  if (subresource === 'attach') return { ok: true, value: { path: 'attach', ...streams } };
  return { ok: true, value: { path: 'exec', command: queryTexts(query, 'command'), ...streams } };
}

function streamsOf({ request: { query } }: ResourceCall): StandardStreams {
  return { stdin: isSet(query, 'stdin'), tty: isSet(query, 'tty') };
}

/** The kubelet's own answer. */
function passOn(call: ResourceCall, { code, text }: KubeletSessionAnswer): Answer {
  const raw = { contentType: 'text/plain; charset=utf-8', text: `${text}\n` };
  return { response: { code, body: undefined, raw }, end: serveEnd(call, kubeletRefused({ error: text }), code) };
}

const FAULTS: Readonly<Record<NetFault, string>> = {
  refused: 'connect: connection refused',
  reset: 'EOF',
  timeout: 'i/o timeout',
};

function dialError(address: string, fault: NetFault): string {
  return `dial tcp ${address}: ${FAULTS[fault]}`;
}

/** The URL of the kubelet, which error messages quote. */
function urlOf(address: string, request: KubeletSessionRequest): string {
  const { namespace, pod } = request;
  if (request.path === 'portForward') return `https://${address}/portForward/${namespace}/${pod}`;
  const { container, stdin, tty } = request;
  const command =
    request.path === 'exec'
      ? request.command.map((word) => `command=${encodeURIComponent(word).replaceAll('%20', '+')}`)
      : [];
  const query = [
    ...command,
    ...(tty ? [] : ['error=1']),
    ...(stdin ? ['input=1'] : []),
    'output=1',
    ...(tty ? ['tty=1'] : []),
  ];
  return `https://${address}/${request.path}/${namespace}/${pod}/${container}?${query.join('&')}`;
}
