// Why did a server that accepted the connection give a bad answer, or none? Most simulated servers report their reason.
import { controllerIn, INGRESS_NGINX, type IngressController } from '../../../api/networking/ingress/controllers.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import { decodeUtf8 } from '../../../base/text/utf8.ts';
import type { RefusingSetting } from '../../../unix/network.ts';
import { say, strong } from '../../request-flow/wording.ts';
import { wordsOf } from '../diagnosis.ts';
import { programFault } from '../facts/pods/program-fault.ts';
import { inNamespace } from '../words.ts';
import { ignoredRewriteOf, mistakenSetting, rewriteOfNginx } from './annotations.ts';
import { context, cite, citeAddress, kindAndName, observed, unlessSecret } from './citations.ts';
import { backendOf, chosenRoute, type FailedCall, objectNamed } from './failed-call.ts';
import { hiddenPage } from './hidden-page.ts';
import { refusedByDatabase } from './logins.ts';
import type { Citation, FaultOf, Reason } from './reason.ts';
import { routeRules } from './route-rules.ts';
import { unrouted } from './routes.ts';

const NGINX = INGRESS_NGINX.annotationPrefix;

/** The label, the clause, and the annotations with which an Ingress makes the setting. */
const SETTINGS: Readonly<Record<RefusingSetting, readonly [string, string, ...string[]]>> = {
  'body size': ['body too large', 'the body is larger than proxy-body-size allows', 'proxy-body-size'],
  'client address': [
    'client not allowed',
    'the server’s rules deny the client’s address',
    'allowlist-source-range',
    'whitelist-source-range',
    'denylist-source-range',
  ],
  password: ['password needed', 'the Ingress demands a valid user and password', 'auth-type'],
  annotation: ['rule not usable', 'the controller cannot use an annotation of the Ingress, or what it names'],
  'rate limit': ['too many requests', 'the client exceeds the server’s limit_req'],
  method: ['method not allowed', 'the server gives files only for GET and HEAD'],
  cycle: ['rewrite loop', 'the server’s rewrite or try_files leads in a circle'],
  return: ['configured answer', 'a return directive of the server sets this status'],
  'other entry point': [
    'other scheme or port',
    'a rule matches, but its Ingress is not served with this scheme on this port',
  ],
  'unknown entry point': ['no such entry point', 'the Ingress names no entry point that the proxy has'],
  'external name': ['rule ignored', 'the proxy ignores a rule that leads to a Service of the type ExternalName'],
  'default backend': [
    'no rule',
    'no rule matches, and the proxy uses only one default backend, from an Ingress without rules',
  ],
  'backend certificate': [
    'backend not trusted',
    'the proxy speaks HTTPS to this backend, and needs a certificate that it can verify',
  ],
};

/** No other request would get a better answer. */
const OF_APPLICATION: readonly RefusingSetting[] = [
  'annotation',
  'cycle',
  'unknown entry point',
  'external name',
  'backend certificate',
];

const ADVICE: Readonly<Partial<Record<RefusingSetting, string>>> = {
  'body size': `Set the annotation ${NGINX}proxy-body-size to a larger size`,
  'other entry point':
    'Switch between http:// and https://, or change the annotations router.tls and router.entrypoints',
  'backend certificate':
    'If the pod speaks plain HTTP, use a Service port that is neither 443 nor named https. Otherwise give the proxy a ServersTransport',
};

export function badAnswer(call: FailedCall): Reason {
  const { fault, choice, result, calls = [] } = call.request;
  const isOwnAnswer = choice !== undefined && calls.length === 0 && Boolean(result?.status);
  const ofProxy = isOwnAnswer && fault?.type !== 'setting' ? unrouted(call) : undefined;
  if (ofProxy !== undefined) return ofProxy;
  switch (fault?.type) {
    case 'login':
    case 'database':
      return refusedByDatabase(call, fault);
    case 'file':
      return hiddenPage(call, fault) ?? missingPage(call, fault);
    case 'page':
      return missingPage(call, fault);
    case 'protocol':
      return wrongProtocol(call, fault);
    case 'setting':
      return mistakenSetting(call, fault.setting) ?? demandedAnswer(call, fault);
    case undefined:
      return refusedByApiServer(call) ?? unexplained(call);
  }
}

function missingPage(call: FailedCall, fault: FaultOf<'file' | 'page'>): Reason {
  const common = { station: 'server', object: call.receiver } as const;
  const path = unlessSecret(call, decoded(fault.path));
  if (fault.type === 'file' && fault.reason === 'unreadable')
    return {
      ...common,
      type: 'unreadable-page',
      blames: 'application',
      label: 'permission denied',
      detail: `cannot read ${unlessSecret(call, decoded(fault.file))}`,
      because: say`the server may not read ${strong(unlessSecret(call, decoded(fault.file)))}`,
      advice: safe('Check the mode and owner of the file, and defaultMode or fsGroup for its volume'),
    };
  return (
    forwardedPath(call, fault.path) ?? {
      ...common,
      type: 'no-page',
      blames: 'request',
      label: 'no such page',
      detail:
        fault.type === 'file' ? `no file ${unlessSecret(call, decoded(fault.file))}` : `the application has no ${path}`,
      because: say`the request arrived, but the application has no page at ${strong(path)}`,
      advice: safe('Check the path of the URL'),
    }
  );
}

/** Servers report paths with one character for each byte. */
function decoded(bytes: string): string {
  return decodeUtf8(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
}

/** Undefined unless the rule of a route has a part in the path that the pod got. */
function forwardedPath(call: FailedCall, got: string): Reason | undefined {
  const { parent, around } = call;
  const route = parent && chosenRoute(parent);
  const { asked, match } = parent?.request.choice ?? {};
  const rule = routeRules(around).find(({ object, path }) => object === route && path === match?.path);
  if (rule === undefined || asked === undefined) return undefined;
  const { object } = rule;
  const common = { station: 'server', blames: 'request', object, label: 'no such page' } as const;
  const shown = unlessSecret(call, decoded(got));
  if (got !== asked.path)
    return {
      ...common,
      type: 'no-page',
      detail: `${unlessSecret(call, asked.path)} was rewritten to ${shown}`,
      because: say`${kindAndName(object)} rewrote the path to ${strong(shown)}, and the application has no page there`,
      advice: safe('Check the path of the URL, and the rewrite'),
    };
  if (rule.path === '/') return undefined;
  const foreign = rewriteOfNginx(object, call.source);
  if (foreign !== undefined) return { ...foreign, type: 'path-not-rewritten', label: 'no such page' };
  const ignored = ignoredRewriteOf(object);
  if (ignored !== undefined)
    return {
      ...common,
      type: 'path-not-rewritten',
      detail: `the pod gets ${shown}; the controller ignores ${ignored}`,
      because: say`the controller ignores ${strong(ignored)}, so the application gets ${strong(shown)} and has no page there`,
      advice: safe(`Rename the annotation to ${NGINX}rewrite-target`),
    };
  return {
    ...common,
    type: 'path-not-rewritten',
    detail: `the pod gets ${shown}; no rewrite removes the prefix`,
    because: say`${kindAndName(object)} passes on the whole path ${strong(shown)}, and the application has no page there`,
    fields: [cite(object, rule.pathField, rule.path), context('The application has', 'no page at', shown)],
    advice: safe(
      `If the application expects no prefix, remove it with ${controllerOf(parent)?.rewriting ?? 'a URLRewrite filter'}`,
    ),
  };
}

/** The ingress controller that has routed this call. */
function controllerOf(call: FailedCall | undefined): IngressController | undefined {
  return call?.request.choice?.route?.kind === 'Ingress'
    ? (controllerIn(call.receiver?.spec.containers) ?? INGRESS_NGINX)
    : undefined;
}

/** The annotation with which the user chooses the protocol between the controller and its backend. */
function protocolSetting(
  call: FailedCall | undefined,
): { readonly citation: Citation; readonly name: string } | undefined {
  const controller = controllerOf(call);
  if (call === undefined || controller === undefined) return undefined;
  const { kind, annotation } = controller.backendProtocol;
  const object = kind === 'Ingress' ? chosenRoute(call) : objectNamed(kind, backendOf(call), call.around);
  const key = controller.annotationPrefix + annotation;
  const value = object?.metadata.annotations?.[key] ?? (kind === 'Ingress' ? 'HTTP (default)' : 'not set');
  return object && { citation: cite(object, ['metadata', 'annotations', key], value, annotation), name: annotation };
}

function wrongProtocol(call: FailedCall, { expected, got }: FaultOf<'protocol'>): Reason {
  const route = call.parent && chosenRoute(call.parent);
  const isWeb = expected === 'HTTP' || expected === 'HTTPS';
  const setting = isWeb ? protocolSetting(call.parent) : undefined;
  return {
    type: 'wrong-protocol',
    station: 'server',
    blames: call.author,
    object: route ?? call.receiver,
    label: 'wrong protocol',
    detail: `got ${got}, but this port speaks ${expected}`,
    because: say`the ${route ? 'proxy' : 'client'} speaks ${strong(got)}, but this port expects ${strong(expected)}`,
    fields: [
      setting?.citation ?? citeAddress(call, 'protocol', got),
      observed('The server expects', 'protocol', expected),
    ],
    advice: safe(
      setting ? `Set the annotation ${setting.name} to ${expected}` : `Use a client for ${expected}, or another port`,
    ),
  };
}

function demandedAnswer(call: FailedCall, { setting }: FaultOf<'setting'>): Reason {
  const [label, clause, ...names] = SETTINGS[setting];
  const route = chosenRoute(call);
  const advice = route?.kind === 'Ingress' ? ADVICE[setting] : undefined;
  const annotations = route?.metadata.annotations ?? {};
  const key = names.map((name) => NGINX + name).find((each) => each in annotations);
  const suspect = route && key ? cite(route, ['metadata', 'annotations', key], annotations[key] ?? '') : undefined;
  return {
    type: 'server-setting',
    station: route ? 'route' : 'server',
    object: route ?? call.receiver,
    blames: OF_APPLICATION.includes(setting) ? 'application' : 'request',
    label,
    detail: clause,
    because: say`${clause}`,
    advice: advice === undefined ? undefined : safe(advice),
    fields: [suspect, context('The request got', 'status', call.request.result?.status ?? '')],
  };
}

const API_REFUSALS: Readonly<Record<string, { readonly gate: string; readonly clause: string }>> = {
  401: { gate: 'authenticate', clause: 'does not know who is calling' },
  403: { gate: 'authorize or admit', clause: 'does not allow this request' },
};

/** The API server listens on a control-plane machine, and its static pod shares that machine's network. */
function refusedByApiServer({ request: { result, endpoint }, receiver }: FailedCall): Reason | undefined {
  const code = result?.status.slice(0, 3) ?? '';
  const refusal = API_REFUSALS[code];
  const isApiServer = receiver
    ? receiver.metadata.labels?.['component'] === 'kube-apiserver'
    : endpoint.endsWith(':6443');
  if (refusal === undefined || !isApiServer) return undefined;
  return {
    type: 'server-setting',
    station: 'server',
    blames: 'request',
    label: `answers ${code}`,
    detail: `stopped at the gate ${refusal.gate}`,
    because: say`the API server ${strong(refusal.clause)}, so it answered ${result?.status ?? code}`,
    advice: safe('Send the certificate or token of a user who may do this, as kubectl does'),
  };
}

function unexplained({ request: { result }, receiver, source }: FailedCall): Reason {
  const common = { station: 'server', object: receiver } as const;
  const isError = Boolean(result?.failure && result.status);
  const label = isError ? `answers ${result?.status.slice(0, 3)}` : 'no answer';
  const injected = wordsOf(receiver && programFault.answer(receiver, source, () => undefined));
  if (injected !== undefined)
    return {
      ...common,
      type: 'program-fault',
      blames: 'application',
      label,
      detail: injected.because,
      because: say`${injected.because}`,
    };
  if (result?.failure === 'TLS failed')
    return {
      ...common,
      type: 'tls-failed',
      blames: 'unknown',
      label: 'TLS failed',
      detail: 'the certificate or TLS version was not accepted',
      because: say`the connection ended during the ${strong('TLS handshake')}`,
      advice: safe('Check that the certificate has this host, and that the client trusts its issuer'),
    };
  return {
    ...common,
    type: 'unknown',
    blames: 'unknown',
    label,
    detail: 'the request arrived; cause not known',
    because: say`the server ${isError ? `answered ${result?.status}` : 'gave no answer in time'}, and the simulation ${strong('does not know why')}`,
    advice:
      receiver && inCluster('Read its log', `kubectl logs ${receiver.metadata.name}${inNamespace(receiver.metadata)}`),
  };
}
