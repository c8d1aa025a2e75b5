// Steps of a write: admission plugins complete the object, accept it, and reserve quota.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { admissionOf, callPlugins, reservationFor, untilReady } from '../admission/admit.ts';
import type { AdmissionRequest } from '../admission/plugin.ts';
import { noteSecret } from '../audit/audit.ts';
import { accessOf } from '../authz/access.ts';
import { forbiddenFor } from '../authz/authorize.ts';
import { noteStep } from '../pipeline.ts';
import type { Write } from './write.ts';

/** Waits for objects that plugins need, such as the service account of a new namespace. */
export function awaitPlugins(write: Write): Task<undefined> | undefined {
  return untilReady(write, write.env, write.server);
}

export function mutate(write: Write): Status | undefined {
  if (write.isMutated) return undefined;
  const { call, env, object, oldObject } = write;
  noteSecret(call, object, oldObject);
  // Upstream generates names after this step. Models extractResourceName of apiserver/pkg/admission/errors.go.
  const name = write.requestName === '' ? object.metadata.generateName || 'Unknown' : write.name;
  return noteStep(call, 'mutating admission', callPlugins(requestFor(write, name), env, 'mutate'));
}

export function admit(write: Write): Status | undefined {
  const outcome = mayCreate(write) ?? callPlugins(requestFor(write, write.name), write.env, 'validate');
  return noteStep(write.call, 'validating admission', outcome);
}

/** The request that plugins check: the write itself, unless they need another name or another form of the object. */
function requestFor(write: Write, name: string): AdmissionRequest {
  const { call, operation, requestName, object, oldObject, dryRun, shownAs } = write;
  if (shownAs === undefined && name === write.name) return write;
  const shown = (one: KubeObject): KubeObject => shownAs?.(one) ?? one;
  const subject = {
    operation,
    name,
    requestName,
    object: shown(object),
    oldObject: oldObject && shown(oldObject),
    dryRun,
  };
  return admissionOf(call, subject);
}

/**
 * An update or apply that creates the object needs the right to create. Models withAuthorization of handlers/update.go.
 */
function mayCreate({ operation, call, server }: Write): Status | undefined {
  if (operation !== 'CREATE' || call.route.verb === 'create') return undefined;
  const access = { ...accessOf(call.request, call.route, call.user), verb: 'create' };
  const { decision, reason } = server.authorizers.authorize(access);
  if (decision === 'allow') return undefined;
  call.detail.denied = access;
  return forbiddenFor(access, reason);
}

/** Reserves what the object needs of the namespace's quotas. */
export function reserve(write: Write): Task<Status | undefined> | undefined {
  const reservation = reservationFor(write, write.env);
  return reservation === undefined ? undefined : noted(write, reservation);
}

function* noted({ call }: Write, reservation: Task<Status | undefined>): Task<Status | undefined> {
  const refused = yield* reservation;
  return refused === undefined ? undefined : noteStep(call, 'validating admission', refused);
}
