// The three questions that the API server asks about every request: what is it for (route), who sends it
// (authenticate), and may they do that (authorise)? A write then goes on to the steps in `write/steps.ts`.
import type { Result, Status } from '../../api/shared/errors/status.ts';
import type { Release } from '../../api/shared/releases/release.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import type { Context } from '../../base/sim/sim.ts';
import type { Arrival, AuditRecord } from './audit/audit-record.ts';
import { ANONYMOUS, authenticate, type TokenNotes } from './authn/authenticate.ts';
import { type Acting, impersonate } from './authn/impersonate.ts';
import { accessOf } from './authz/access.ts';
import { forbiddenFor } from './authz/authorize.ts';
import type { Call } from './call.ts';
import { timeoutProblem } from './request/request-timeout.ts';
import type { Route } from './request/route.ts';
import { ServeDetail, type StepName } from './serve-detail.ts';
import type { Server } from './server-state.ts';
import { withoutSecretValues } from '../../api/shared/errors/secret-values.ts';

export interface RequestStage {
  readonly name: StepName;
  /**
   * Returns what the stage found, such as the user's name, for the trace. Or it returns the error that ends the
   * request.
   */
  run(call: Call, server: Server): string | Status;
}

const requestStages: readonly RequestStage[] = [
  { name: 'route', run: checkRoute },
  { name: 'authenticate', run: identifyUser },
  { name: 'authorise', run: checkPermission },
];

/** Unknown paths are not rejected here, but after authorisation. So anonymous users cannot find out what exists. */
function checkRoute({ request, route }: Call): string | Status {
  const problem = timeoutProblem(request, route);
  if (problem !== undefined) return problem;
  // The trace has no name to show for such a path, and the request goes on.
  if (route.type === 'refused') return '';
  return route.type === 'resource' ? route.kind.resource : route.path;
}

/** Finds the user from the request's certificate or token. With `kubectl --as`, that user then acts as another one. */
function identifyUser(call: Call, server: Server): string | Status {
  const user = authenticate(call.request, server, notesOf(call));
  if (!user.ok) return user.status;
  call.user = user.value;
  call.detail.user = user.value.name;
  call.detail.pod = user.value.extra?.['authentication.kubernetes.io/pod-name']?.[0] ?? '';
  if (call.audit !== undefined) server.auditor.logReceived(call.audit, call);
  const acting = impersonate(call, server.authorizers);
  return acting === undefined ? user.value.name : actAs(call, acting);
}

/** Asks the authorizers, such as RBAC, whether the user may do this. */
function checkPermission(call: Call, server: Server): string | Status {
  const access = accessOf(call.request, call.route, call.user);
  const opinion = server.authorizers.authorize(access);
  call.opinion = opinion;
  call.detail.permission = opinion.permission;
  if (opinion.decision === 'allow') return opinion.reason;
  call.detail.denied = access;
  return forbiddenFor(access, opinion.reason);
}

/**
 * Replaces the user of the request by the one that it impersonates. Returns the original user's name, for the trace.
 */
function actAs(call: Call, acting: Result<Acting>): string | Status {
  if (!acting.ok) return acting.status;
  const originalName = call.user.name;
  const { user, constraint } = acting.value;
  if (call.audit !== undefined) {
    call.audit.impersonator = call.user;
    call.audit.impersonationConstraint = constraint;
  }
  call.user = user;
  call.detail.user = user.name;
  return originalName;
}

/** Receives remarks about the user's token, for the client and the audit log. */
export function notesOf(call: Call): TokenNotes {
  return { warn: (text) => warn(call, text), annotate: (key, value) => call.detail.annotate(key, value) };
}

/** Adds a warning for the client. Equal warnings are sent only once. */
export function warn(call: Call, text: string): void {
  call.warnings.push(text);
}

/** A call holds a request, and all that the stages and steps find out about it. */
export function createCall(
  request: ApiRequest,
  ctx: Context,
  route: Route,
  release: Release,
  audit?: AuditRecord,
  arrival?: Arrival,
): Call {
  return {
    request,
    ctx,
    route,
    release,
    user: ANONYMOUS,
    opinion: undefined,
    detail: new ServeDetail(),
    warnings: [],
    audit,
    arrival,
  };
}

/** Runs the stages. Returns the error of the stage that rejected the request, if any. */
export function passRequestStages(call: Call, server: Server): Status | undefined {
  for (const stage of requestStages) {
    const problem = noteStep(call, stage.name, stage.run(call, server));
    if (problem !== undefined) return problem;
  }
  return undefined;
}

/** Records the outcome of a step in the trace: a name, or the error that ends the request. Returns the error. */
export function noteStep(call: Call, step: StepName, outcome: string | Status): Status | undefined {
  if (typeof outcome === 'string') {
    call.detail.pass(step, outcome);
    return undefined;
  }
  call.detail.refusal = { step, status: withoutSecretValues(outcome, call.request.path) };
  return outcome;
}
