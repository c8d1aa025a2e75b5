// serviceaccounts/token: issues a token for a service account. Models
// pkg/registry/core/serviceaccount/storage/token.go.
import { badRequest, conflict, invalidStatus, notFoundStatus } from '../../../api/shared/errors/status-errors.ts';
import { type FieldError, goQuote, invalid } from '../../../api/shared/errors/field-errors.ts';
import { nodes } from '../../../api/core/node/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { secrets } from '../../../api/core/secret/kind.ts';
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { TokenSubject } from '../../../api/core/service-account/token.ts';
import type { Result, Status } from '../../../api/shared/errors/status.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import type { Task } from '../../../base/sim/sim.ts';
import type { ResourceCall } from '../call.ts';
import { warn } from '../pipeline.ts';
import { parseWriteQuery } from '../rest/options.ts';
import { registryKey } from '../storage/registry-key.ts';
import { type Answer, refusal } from '../rest/read.ts';
import type { Server } from '../server-state.ts';
import type { TokenSpec } from '../authn/tokens.ts';
import { admitPosted } from '../webhooks/other-requests.ts';
import { readPosted, type TokenRequest, tokenRequestKind } from './posted.ts';
import { defineSubresource } from './subresource.ts';
import { tokenIssued, serveEnd } from '../decisions.ts';

export const token = defineSubresource({
  name: 'token',
  bodyKind: { group: 'authentication.k8s.io', version: 'v1', kind: 'TokenRequest' },
  create: issueToken,
});

const DEFAULT_SECONDS = 3600;
const MIN_SECONDS = 600;
const MAX_SECONDS = 2 ** 32;
const REQUEST = { group: 'authentication.k8s.io', kind: 'TokenRequest' };
/** The kinds to which a token can be bound. */
const BINDABLE: readonly Kind[] = [pods, secrets, nodes];

/** `spec.boundObjectRef`: the object with which the token becomes invalid. */
interface BoundRef {
  readonly kind: string;
  readonly apiVersion: string;
  readonly name: string;
  readonly uid: string;
}

interface Wanted extends TokenSpec {
  readonly bound: BoundRef | undefined;
  /** The request as admission sees it. */
  readonly request: TokenRequest;
}

type BoundParts = Pick<TokenSubject, 'pod' | 'secret' | 'node'>;

function* issueToken(call: ResourceCall, server: Server): Task<Answer> {
  const { kind, namespace = '', name = '' } = call.route;
  if (!server.cache.isFresh && !(yield* server.cache.waitUntilFresh(call.ctx)))
    return refusal(call, notFoundStatus(kind, name));
  const query = parseWriteQuery(call.request.query, 'CreateOptions');
  if (!query.ok) return refusal(call, query.status);
  const posted = readPosted(call, tokenRequestKind, query.value);
  if (!posted.ok) return refusal(call, posted.status);
  if (Object.keys(posted.value.spec.attestations ?? {}).length > 0)
    warn(call, 'kubelab: spec.attestations is not simulated: it is not checked, and the token has no such claims');
  writable(posted.value.spec).expirationSeconds ??= DEFAULT_SECONDS;
  const sent = { kind: tokenRequestKind, object: posted.value, query: query.value };
  const refused = yield* admitPosted(call, server, sent, 'mutate');
  const wanted = wantedBy(server.settings.issuer, posted.value);
  const { request, audiences, expirationSeconds, bound } = wanted;
  const account = server.cache.get(kind, registryKey(kind, namespace, name));
  const problem =
    refused ?? checkRequest(call, wanted, account) ?? (yield* admitPosted(call, server, sent, 'validate'));
  if (problem !== undefined || account === undefined) return refusal(call, problem ?? notFoundStatus(kind, name));
  const parts = bound === undefined ? { ok: true as const, value: {} } : boundParts(call, server, bound);
  if (!parts.ok) return refusal(call, parts.status);
  const { uid } = account.metadata;
  const subject: TokenSubject = { namespace, serviceAccount: { name, uid }, ...parts.value };
  const { status, credentialId } = server.tokens.issue(subject, wanted, server.sim.clock);
  call.detail.annotate('authentication.kubernetes.io/issued-credential-id', credentialId);
  const boundObjectRef = bound === undefined ? {} : { boundObjectRef: shownRef(bound) };
  const body = {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: Object.assign(request.metadata, { name, namespace, uid, creationTimestamp: server.sim.clock.timestamp }),
    spec: { audiences, expirationSeconds, ...boundObjectRef },
    status,
  } as unknown as KubeObject;
  return {
    response: { code: 201, body },
    end: serveEnd(
      call,
      tokenIssued({
        account: name,
        boundTo: bound && { kind: bound.kind, name: bound.name },
        until: status.expirationTimestamp,
      }),
      201,
    ),
  };
}

function shownRef({ kind, apiVersion, name, uid }: BoundRef): object {
  return { kind, apiVersion, name, ...(uid === '' ? {} : { uid }) };
}

function wantedBy(ownAudience: string, request: TokenRequest): Wanted {
  const { audiences = [], expirationSeconds = DEFAULT_SECONDS, boundObjectRef } = request.spec;
  const { kind = '', apiVersion = '', name = '', uid = '' } = boundObjectRef ?? {};
  const bound = boundObjectRef === undefined ? undefined : { kind, apiVersion, name, uid };
  return { audiences: audiences.length === 0 ? [ownAudience] : audiences, expirationSeconds, bound, request };
}

/** Checks the names, then the account, then the rules of the request. Returns the first error. */
function checkRequest(
  call: ResourceCall,
  { request, expirationSeconds }: Wanted,
  account: KubeObject | undefined,
): Status | undefined {
  const { kind, name = '' } = call.route;
  const sent: Partial<KubeObject['metadata']> = request.metadata;
  if (sent.name && sent.name !== name) {
    return invalidStatus(REQUEST, name, [
      invalid('metadata.name', sent.name, 'must match the service account name if specified'),
    ]);
  }
  if (account === undefined) return notFoundStatus(kind, name);
  const { uid } = account.metadata;
  if (sent.uid && sent.uid !== uid) {
    const named = { ...REQUEST, plural: REQUEST.kind, resource: `${REQUEST.kind}.${REQUEST.group}` };
    return conflict(
      named,
      name,
      `the UID in the token request (${sent.uid}) does not match the UID of the service account (${uid})`,
    );
  }
  const errors = validateSeconds(expirationSeconds);
  return errors.length === 0 ? undefined : invalidStatus(REQUEST, '', errors);
}

function validateSeconds(seconds: number): readonly FieldError[] {
  const at = 'spec.expirationSeconds';
  if (seconds < MIN_SECONDS) return [invalid(at, seconds, 'may not specify a duration less than 10 minutes')];
  return seconds > MAX_SECONDS ? [invalid(at, seconds, 'may not specify a duration larger than 2^32 seconds')] : [];
}

/** A token that is bound to an object is only issued while that exists, and becomes invalid with it. */
function boundParts(call: ResourceCall, server: Server, bound: BoundRef): Result<BoundParts> {
  const { namespace, name: account } = call.route;
  // In the core group, any version is accepted.
  const kind = bound.apiVersion.includes('/') ? undefined : BINDABLE.find((one) => one.kind === bound.kind);
  if (kind === undefined)
    return { ok: false, status: badRequest(`cannot bind token to object of type ${typeText(bound)}`) };
  const object = server.cache.get(kind, registryKey(kind, namespace, bound.name));
  if (object === undefined) return { ok: false, status: notFoundStatus(kind, bound.name) };
  if (kind === pods && (object as Pod).spec.serviceAccountName !== account) {
    const why = `cannot bind token for serviceaccount ${goQuote(account ?? '')} to pod running with different serviceaccount name.`;
    return { ok: false, status: badRequest(why) };
  }
  const { name, uid } = object.metadata;
  if (bound.uid !== '' && bound.uid !== uid) return { ok: false, status: otherObject(kind, bound) };
  const ref = { name, uid };
  if (kind === secrets) return { ok: true, value: { secret: ref } };
  if (kind === nodes) return { ok: true, value: { node: ref } };
  return { ok: true, value: { pod: ref, ...nodeOfPod(server, object as Pod) } };
}

/** A pod's token also contains the node of the pod. */
function nodeOfPod(server: Server, pod: Pod): Pick<TokenSubject, 'node'> {
  const { nodeName } = pod.spec;
  if (!nodeName) return {};
  const node = server.cache.get(nodes, registryKey(nodes, undefined, nodeName));
  return { node: { name: nodeName, uid: node?.metadata.uid ?? '' } };
}

function otherObject(kind: Kind, { name, uid }: BoundRef): ReturnType<typeof conflict> {
  const why = `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`;
  return conflict({ ...kind, plural: kind.kind, resource: kind.kind }, name, why);
}

/** Prints a group, version and kind like Go. */
function typeText({ apiVersion, kind }: BoundRef): string {
  const group = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
  return `${group}, Kind=${kind}`;
}
