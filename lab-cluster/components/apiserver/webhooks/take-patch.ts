// Applies the patch of a mutating webhook to the object of its request.
// Models the end of callAttrMutatingHook of apiserver/pkg/admission/plugin/webhook/mutating/dispatcher.go.
import { dropMalformed } from '../../../api/custom/schema/embedded.ts';
import { kindOf } from '../../../api/registry.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { internalError } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { objectText } from '../../../api/shared/go/json-text.ts';
import { cloneValue, deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { utf8Text } from '../../../base/text/utf8.ts';
import { conformToKind } from '../../../api/validate-object.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { parseJson } from '../encoding/body-text.ts';
import { conform } from '../encoding/decode.ts';
import { copyJson, jsonTypeName } from '../encoding/json-value.ts';
import { explainedPatch } from '../patch/explained-patch.ts';
import { operationsProblem } from '../patch/json-patch.ts';
import { type Allowed, annotate, annotationKey, end, endFailed } from './ask.ts';
import { fromVersion, type Subject } from './subject.ts';
import type { Kind } from '../../../api/kind.ts';

/** Undefined: the object stays as it is. */
export type Taken = { readonly object: KubeObject } | { readonly refused: Status } | undefined;

type Operations = readonly (Readonly<Record<string, unknown>> | null)[];

const KINDS_WITH_SECRETS = ['Secret', 'TokenReview'];

/** Also ends the span of the call. */
export function* takePatch(allowed: Allowed): Task<Taken> {
  const { hook, subject, response } = allowed;
  const failed = (message: string): Taken => {
    const refused = endFailed(allowed, message);
    return refused && { refused };
  };
  const operations = operationsIn(response.patch ?? '');
  if (typeof operations === 'string') return failed(`received undecodable patch in webhook response: ${operations}`);
  if (operations.length === 0) return end(allowed, { verdict: 'allowed' });
  const { patchType = '' } = response;
  const isDeletion = subject.request.operation === 'DELETE';
  if (!isDeletion && patchType !== 'JSONPatch') return failed(`unsupported patch type ${goQuote(patchType)}`);
  const hidesValues = KINDS_WITH_SECRETS.includes(subject.request.kind.kind);
  const shownPatch = hidesValues
    ? operations.map((operation) => ({ op: operation?.['op'], path: operation?.['path'] }))
    : operations;
  const patch = JSON.stringify(shownPatch);
  const object = isDeletion
    ? `admission webhook ${goQuote(hook.webhook.name)} attempted to modify the object, which is not supported for this operation`
    : patchedObject(allowed, operations);
  if (typeof object === 'string') {
    // The failure policy does not apply, because the call itself has succeeded.
    end(allowed, { verdict: 'failed', message: object, patch });
    return { refused: internalError(object) };
  }
  const noted = { configuration: hook.configuration, webhook: hook.webhook.name, patch: shownPatch, patchType };
  annotate(subject, annotationKey('patch', allowed), JSON.stringify(noted));
  end(allowed, { verdict: object === undefined ? 'allowed' : 'patched', patch });
  const taken = object && (yield* fromVersion(subject, hook.seenAs, object));
  return taken && (taken.ok ? { object: taken.value } : { refused: taken.status });
}

/** Returns Go's error if the text is no list of operations. */
function operationsIn(base64: string): Operations | string {
  if (base64 === '') return [];
  const text = utf8Text(latinOfBase64(base64));
  if (text.trim() === '') return 'unexpected end of JSON input';
  const body = parseJson(text, { kind: 'Patch' });
  if (!body.ok) return body.problem ?? '';
  return operationsProblem(body.value.value, false) ?? ((body.value.value ?? []) as Operations);
}

/** Returns the new object, or an error. Undefined if the patch changes nothing. */
function patchedObject({ hook, subject, shown }: Allowed, operations: Operations): KubeObject | string | undefined {
  const patched = explainedPatch(JSON.parse(shown.object), operations);
  return 'problem' in patched
    ? patched.problem
    : decodePatched(subject, subject.bodyKind ?? hook.seenAs, shown.object, patched.value, 'Ignore');
}

/** Returns a private object, or an error. Undefined if it equals the JSON text `before`. */
export function decodePatched(
  subject: Subject,
  kind: Kind,
  before: string,
  patched: unknown,
  level: 'Ignore' | 'Strict',
): KubeObject | string | undefined {
  const copied = copyJson(patched);
  if (!copied.ok) return copied.problem;
  const { value } = copied;
  if (!isPlainObject(value))
    return `json: cannot unmarshal ${jsonTypeName(value)} into Go value of type jsonpatch.partialDoc`;
  if (deepEqual(value, JSON.parse(before))) return undefined;
  // Upstream decodes the object as the kind that it names, and then fails to convert it.
  const named = kind.custom === undefined ? kindOf(String(value['apiVersion']), String(value['kind'])) : undefined;
  const other =
    named === undefined || named === kind ? undefined : conformToKind(named, cloneValue(value), subject.server.release);
  if (other?.ok === false) return other.problem;
  // As upstream, a custom object silently loses a field of its metadata that has the wrong type.
  if (kind.custom !== undefined) dropMalformed({ fields: value, path: [], at: '' });
  const decoded = conform(kind, kind.custom === undefined ? value : cloneValue(value), subject.server.release, level, {
    duplicates: [],
    isYaml: false,
  });
  if (!decoded.ok) return decoded.failure?.why ?? decoded.status.message ?? '';
  const { object } = decoded.value;
  if (kind.custom === undefined) return objectText(object) === before ? undefined : object;
  if (value['apiVersion'] === undefined)
    return `/, Kind=${object.kind} is unstructured and is not suitable for converting to ${goQuote(kind.apiVersion)}`;
  // Unknown fields of a custom object stay until it is stored, so later webhooks see them.
  return { ...value, metadata: object.metadata } as unknown as KubeObject;
}
