// What admission webhooks are asked about, and the form in which each of them gets it.
// Models VersionedAttributes of apiserver/pkg/admission.
import type { Kind } from '../../../api/kind.ts';
import { objectText } from '../../../api/shared/go/json-text.ts';
import { internalError } from '../../../api/shared/errors/status-errors.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { asStored, storedKindOf } from '../../../api/stored-version.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import type { AdmissionRequest } from '../admission/plugin.ts';
import type { ResourceCall } from '../call.ts';
import type { Server } from '../server-state.ts';

export interface Subject {
  readonly call: ResourceCall;
  readonly server: Server;
  /**
   * Its objects have the version in which the API server works on them. The options of a connection have no metadata.
   */
  readonly request: AdmissionRequest;
  /** Set if the object is not of the request's kind, such as a Scale. It is then the same in all versions. */
  readonly bodyKind?: Kind | undefined;
}

/** The objects of a request as JSON texts. `null` if there is no such object. */
export interface Shown {
  readonly object: string;
  readonly oldObject: string;
}

export function* show(subject: Subject, seenAs: Kind): Task<Result<Shown>> {
  const { operation, object, oldObject } = subject.request;
  const texts: string[] = [];
  for (const each of [operation === 'DELETE' ? undefined : object, oldObject]) {
    const converted = each && (yield* inVersion(subject, seenAs, each));
    if (converted?.ok === false) return converted;
    texts.push(converted === undefined ? 'null' : objectText(converted.value));
  }
  return { ok: true, value: { object: texts[0] as string, oldObject: texts[1] as string } };
}

/** The opposite of `show`, for a private object. It also sets defaults. */
export function fromVersion(subject: Subject, seenAs: Kind, object: KubeObject): Task<Result<KubeObject>> {
  const kind = subject.bodyKind ?? seenAs;
  const stored = asStored(kind, object, subject.server.release);
  storedKindOf(kind).setDefaults?.(stored, subject.server.release);
  return kind.custom === undefined
    ? finished({ ok: true, value: stored })
    : inVersion(subject, subject.request.kind, stored);
}

function* inVersion({ call, server, bodyKind }: Subject, kind: Kind, object: KubeObject): Task<Result<KubeObject>> {
  if (bodyKind !== undefined || object.apiVersion === kind.apiVersion) return { ok: true, value: object };
  if (kind.custom === undefined) return { ok: true, value: kind.storedAs?.fromStored(object) ?? object };
  const converted = yield* server.versions.convert(call.ctx, kind, [object], kind.apiVersion);
  return converted.ok
    ? { ok: true, value: converted.value[0] as KubeObject }
    : { ok: false, status: internalError(converted.status.message ?? '') };
}
