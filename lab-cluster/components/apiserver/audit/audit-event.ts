// Builds the events of the audit log. Models apiserver/pkg/audit/request.go.
// Simplified: Secrets and tokens are redacted, while upstream logs them. An object applied as YAML is logged as JSON,
// while upstream fails to write the event. Events of slow requests do not say how long each layer took.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { ApiRequest, ApiResponse, UserInfo } from '../../../api/shared/requests/request.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Calendar } from '../../../base/sim/calendar.ts';
import type { Now } from '../../../base/sim/sim.ts';
import { parseIp, printIp } from '../../../base/text/ip.ts';
import type { AuditEvent, AuditObjectRef, AuditRecord, AuditUser } from './audit-record.ts';
import { type KindWithSecrets, Redaction, REDACTED } from './audit-redaction.ts';
import { accessOf } from '../authz/access.ts';
import { contentTypeOf, readBody, readPatchBody } from '../encoding/decode.ts';
import { headerOf } from '../encoding/negotiation.ts';
import type { Call } from '../call.ts';
import { requestUri } from '../request/request-uri.ts';

const MAX_USER_AGENT = 1024;

/** Resources whose bodies contain keys or tokens. */
const KINDS_WITH_SECRETS: Readonly<Record<string, KindWithSecrets>> = {
  secrets: 'Secret',
  'serviceaccounts/token': 'TokenRequest',
  'tokenreviews.authentication.k8s.io': 'TokenReview',
};

export function auditEvent(
  record: AuditRecord,
  call: Call,
  stage: AuditEvent['stage'],
  response: ApiResponse,
  now: Now,
): AuditEvent {
  const bodies = redactedBodies(call, record, bodiesOf(call, record, response));
  const annotations = annotationsOf(call, stage, bodies.redactText);
  return {
    ...headOf(record, call, stage),
    responseStatus: statusOf(response.code, bodies.answer),
    ...(bodies.sent === undefined ? {} : { requestObject: bodies.sent }),
    ...(bodies.answer === undefined ? {} : { responseObject: bodies.answer }),
    requestReceivedTimestamp: now.calendar.microTimestamp(record.arrival.timeUs),
    stageTimestamp: now.calendar.microTimestamp(now.nowUs),
    ...(annotations === undefined ? {} : { annotations }),
  };
}

/**
 * The event of the stage RequestReceived. The request is neither authorised nor read yet, so the event describes only
 * its head.
 */
export function receivedEvent(record: AuditRecord, call: Call, calendar: Calendar): AuditEvent {
  const annotations = annotationsOf(call, 'RequestReceived', (text) => text);
  const receivedAt = calendar.microTimestamp(record.arrival.timeUs);
  return {
    ...headOf(record, call, 'RequestReceived'),
    requestReceivedTimestamp: receivedAt,
    stageTimestamp: receivedAt,
    ...(annotations === undefined ? {} : { annotations }),
  };
}

type Head = Omit<AuditEvent, 'requestReceivedTimestamp' | 'stageTimestamp'>;

function headOf(record: AuditRecord, call: Call, stage: AuditEvent['stage']): Head {
  const { request, route, detail } = call;
  const objectRef = objectRefOf(call, record);
  return {
    kind: 'Event',
    apiVersion: 'audit.k8s.io/v1',
    level: 'RequestResponse',
    auditID: record.id,
    stage,
    requestURI: requestUri(request),
    verb: route.verb,
    user: detail.user === '' ? {} : auditUser(record.impersonator ?? call.user),
    ...(record.impersonator === undefined ? {} : { impersonatedUser: auditUser(call.user) }),
    ...(record.impersonationConstraint !== undefined && {
      authenticationMetadata: { impersonationConstraint: record.impersonationConstraint },
    }),
    sourceIPs: sourceIps(request, record.arrival.address),
    ...(detail.userAgent === '' ? {} : { userAgent: shortened(detail.userAgent) }),
    ...(objectRef === undefined ? {} : { objectRef }),
  };
}

function auditUser({ name, uid, groups, extra = {} }: UserInfo): AuditUser {
  return {
    username: name,
    ...(uid ? { uid } : {}),
    ...(groups.length === 0 ? {} : { groups }),
    ...(Object.keys(extra).length === 0 ? {} : { extra }),
  };
}

function shortened(userAgent: string): string {
  return userAgent.length > MAX_USER_AGENT ? `${userAgent.slice(0, MAX_USER_AGENT)}...TRUNCATED` : userAgent;
}

/** The addresses that proxies report in headers, then the address of the sender. Models utilnet.SourceIPs. */
function sourceIps(request: ApiRequest, address: string): readonly string[] {
  const addresses: string[] = [];
  const add = (text: string, known: (ip: string) => boolean): void => {
    const ip = parseIp(text.trim());
    if (ip !== undefined && !known(printIp(ip))) addresses.push(printIp(ip));
  };
  for (const text of headerOf(request, 'x-forwarded-for').split(',')) add(text, () => false);
  add(headerOf(request, 'x-real-ip'), (ip) => addresses.includes(ip));
  add(address, (ip) => addresses.at(-1) === ip);
  return addresses;
}

/** Names the object of the request by its path. Fields that the path lacks come from the sent object. */
function objectRefOf({ request, route, user }: Call, { requestObject }: AuditRecord): AuditObjectRef | undefined {
  const { isResource, group, resource, namespace, name, subresource } = accessOf(request, route, user);
  if (!isResource) return undefined;
  const version =
    route.type === 'resource' ? route.kind.version : route.type === 'refused' ? route.requested?.version : undefined;
  const metadata = requestObject?.metadata as Readonly<Record<string, unknown>> | undefined;
  const sent = (field: string): string => (typeof metadata?.[field] === 'string' ? metadata[field] : '');
  const all = {
    resource,
    namespace: namespace || sent('namespace'),
    name: name || sent('name'),
    uid: sent('uid'),
    apiGroup: group,
    apiVersion: version ?? '',
    resourceVersion: sent('resourceVersion'),
    subresource,
  };
  return Object.fromEntries(Object.entries(all).filter(([, text]) => text !== '')) as unknown as AuditObjectRef;
}

interface Bodies {
  readonly sent: unknown;
  readonly answer: unknown;
}

function bodiesOf(
  { request, route, opinion }: Call,
  { requestObject }: AuditRecord,
  { body, raw }: ApiResponse,
): Bodies {
  // Plain text and documents without a kind are not logged as objects.
  const isObject =
    isPlainObject(body) && typeof body.kind === 'string' && raw?.contentType.startsWith('text/') !== true;
  const isPatch = route.verb === 'patch' && opinion?.decision === 'allow' && request.body !== undefined;
  const patch = isPatch ? readPatchBody(request, languageOf(request), PATCH) : undefined;
  const value = patch?.ok === true ? patch.value.value : undefined;
  return { sent: requestObject ?? value ?? undefined, answer: isObject ? body : undefined };
}

const PATCH = { kind: 'Patch' };

function languageOf(request: ApiRequest): 'json' | 'yaml' {
  return contentTypeOf(request).startsWith('application/apply-patch+yaml') ? 'yaml' : 'json';
}

/** `redactText` removes secrets from the other texts of the event. */
interface Redacted extends Bodies {
  redactText(text: string): string;
}

function redactedBodies(call: Call, record: AuditRecord, { sent, answer }: Bodies): Redacted {
  const kind = kindWithSecrets(call, sent);
  if (kind === undefined) return { sent, answer, redactText: (text) => text };
  const redaction = new Redaction(kind);
  const isDelete = record.requestObject?.kind === 'DeleteOptions';
  if (!isDelete) redaction.learn(sent);
  for (const secret of record.secrets) redaction.learn(secret);
  const redactText = (text: string): string => redaction.sentence(text);
  return {
    sent: isDelete ? sent : redaction.object(sent),
    answer: redactedAnswer(call, redaction, sent, answer),
    redactText,
  };
}

function redactedAnswer(call: Call, redaction: Redaction, sent: unknown, answer: unknown): unknown {
  if (!isPlainObject(answer) || answer['kind'] !== 'Status') return redaction.object(answer);
  const status = answer as unknown as Status;
  const { body } = call.request;
  if (status.status === 'Success' || body === undefined) return status;
  if (sent === undefined) {
    const read = readBody(call.request, PATCH);
    const isEchoed = status.message?.includes('is unrecognized') === true;
    // The body is not an object, and the message may quote any part of it.
    if (call.opinion?.decision === 'allow' && (!read.ok || isEchoed))
      return { ...status, message: REDACTED, details: {} };
    if (read.ok) redaction.learn(read.value.value);
  }
  return redaction.status(status);
}

function kindWithSecrets({ route }: Call, sent: unknown): KindWithSecrets | undefined {
  if (route.type !== 'resource') return undefined;
  const { kind, subresource } = route;
  const known = KINDS_WITH_SECRETS[subresource === undefined ? kind.resource : `${kind.resource}/${subresource}`];
  // A patch of another kind may still contain a Secret.
  return known ?? (isPlainObject(sent) && sent['kind'] === 'Secret' ? 'Secret' : undefined);
}

function statusOf(code: number, answer: unknown): Partial<Status> {
  if (!isPlainObject(answer) || answer['kind'] !== 'Status') return { metadata: {}, code };
  const { status, message, reason, details } = answer as unknown as Status;
  return {
    metadata: {},
    ...(status === undefined ? {} : { status }),
    ...(message === undefined ? {} : { message }),
    ...(reason === undefined ? {} : { reason }),
    ...(details === undefined ? {} : { details }),
    code,
  };
}

/** A request that failed authentication has no authorisation decision. */
function annotationsOf(
  { detail, opinion, route }: Call,
  stage: AuditEvent['stage'],
  redactText: Redacted['redactText'],
): AuditEvent['annotations'] {
  const noted = Object.entries(detail.auditAnnotations ?? {}).map(([key, text]) => [key, redactText(text)] as const);
  if (opinion === undefined) return noted.length === 0 ? undefined : Object.fromEntries(noted);
  const isAllowed = opinion.decision === 'allow';
  // Upstream adds this annotation at the end of the request. Models metrics.MonitorRequest.
  const isDeprecated =
    isAllowed && stage === 'ResponseComplete' && route.type === 'resource' && route.kind.deprecated !== undefined;
  return {
    'authorization.k8s.io/decision': isAllowed ? 'allow' : 'forbid',
    'authorization.k8s.io/reason': opinion.reason,
    ...(isDeprecated ? { 'k8s.io/deprecated': 'true' } : {}),
    ...Object.fromEntries(noted),
  };
}
