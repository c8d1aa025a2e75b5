// Why did a server that accepted the connection give a bad answer, or none? Most simulated servers report their reason.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { inCluster, safe } from '../../../base/text/repair-harm.ts';
import { decodeUtf8 } from '../../../base/text/utf8.ts';
import type { RefusingSetting } from '../../../unix/network.ts';
import { brief, say, strong } from '../../request-flow/wording.ts';
import { wordsOf } from '../diagnosis.ts';
import { programFault } from '../program-fault.ts';
import { inNamespace } from '../words.ts';
import { denyingAnnotation, ignoredRewriteOf } from './annotations.ts';
import { cite, citeAddress, kindAndName, observed, unlessSecret } from './citations.ts';
import { chosenRoute, type FailedCall } from './failed-call.ts';
import { hiddenPage } from './hidden-page.ts';
import { refusedByDatabase } from './logins.ts';
import type { Citation, FaultOf, Reason } from './reason.ts';
import { routeRules } from './route-rules.ts';
import { unrouted } from './routes.ts';

const NGINX = 'nginx.ingress.kubernetes.io/';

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
  annotation: ['rule not usable', 'the controller cannot use an annotation of the Ingress, or its Secret'],
  'rate limit': ['too many requests', 'the client exceeds the server’s limit_req'],
  method: ['method not allowed', 'the server gives files only for GET and HEAD'],
  cycle: ['rewrite loop', 'the server’s rewrite or try_files leads in a circle'],
  return: ['configured answer', 'a return directive of the server sets this status'],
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
      return (fault.setting === 'annotation' ? denyingAnnotation(call) : undefined) ?? demandedAnswer(call, fault);
    case undefined:
      return unexplained(call);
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
      detail: `cannot read ${brief(fault.file)}`,
      because: say`the server may not read ${strong(brief(fault.file))}`,
      advice: safe('Check the mode and owner of the file, and defaultMode or fsGroup for its volume'),
    };
  return (
    forwardedPath(call, fault.path) ?? {
      ...common,
      type: 'no-page',
      blames: 'request',
      label: 'no such page',
      detail: fault.type === 'file' ? `no file ${unlessSecret(call, decoded(fault.file))}` : `the application has no ${path}`,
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
    fields: [cite(object, rule.pathField, rule.path), observed('The application has', 'no page at', shown)],
    advice: safe(
      `If the application expects no prefix, remove it with ${object.kind === 'Ingress' ? 'the annotation rewrite-target' : 'a URLRewrite filter'}`,
    ),
  };
}

function wrongProtocol(call: FailedCall, { expected, got }: FaultOf<'protocol'>): Reason {
  const route = call.parent && chosenRoute(call.parent);
  const isWeb = expected === 'HTTP' || expected === 'HTTPS';
  const annotation = route?.kind === 'Ingress' && isWeb ? citeAnnotation(route, 'backend-protocol', 'HTTP (default)') : undefined;
  return {
    type: 'wrong-protocol',
    station: 'server',
    blames: call.author,
    object: route ?? call.receiver,
    label: 'wrong protocol',
    detail: `got ${got}, but this port speaks ${expected}`,
    because: say`the ${route ? 'proxy' : 'client'} speaks ${strong(got)}, but this port expects ${strong(expected)}`,
    fields: [annotation ?? citeAddress(call, 'protocol', got), observed('The server expects', 'protocol', expected)],
    advice: safe(annotation ? `Set the annotation backend-protocol to ${expected}` : `Use a client for ${expected}, or another port`),
  };
}

function demandedAnswer(call: FailedCall, { setting }: FaultOf<'setting'>): Reason {
  const [label, clause, ...names] = SETTINGS[setting];
  const route = chosenRoute(call);
  const name = names.find((each) => route?.metadata.annotations?.[NGINX + each] !== undefined);
  return {
    type: 'server-setting',
    station: route ? 'route' : 'server',
    object: route ?? call.receiver,
    blames: setting === 'annotation' || setting === 'cycle' ? 'application' : 'request',
    label,
    detail: clause,
    because: say`${clause}`,
    advice:
      setting === 'body size' && route?.kind === 'Ingress'
        ? safe(`Set the annotation ${NGINX}proxy-body-size to a larger size`)
        : undefined,
    fields:
      route && name
        ? [citeAnnotation(route, name, ''), observed('The request got', 'status', call.request.result?.status ?? '')]
        : undefined,
  };
}

function citeAnnotation(ingress: KubeObject, name: string, unset: string): Citation {
  return cite(ingress, ['metadata', 'annotations', NGINX + name], ingress.metadata.annotations?.[NGINX + name] ?? unset, name);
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
    advice: receiver && inCluster('Read its log', `kubectl logs ${receiver.metadata.name}${inNamespace(receiver.metadata)}`),
  };
}
