// Calls the conversion webhook of a CustomResourceDefinition, and checks the objects that it returns.
// Models apiextensions-apiserver/pkg/apiserver/conversion/webhook_converter.go.
import type { Kind } from '../../../api/kind.ts';
import { type FieldError, goQuote, printFieldErrors } from '../../../api/shared/errors/field-errors.ts';
import { plainFailure } from '../../../api/shared/errors/status-errors.ts';
import type { Result } from '../../../api/shared/errors/status.ts';
import { objectText } from '../../../api/shared/go/json-text.ts';
import { cloneValue, deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { validateAnnotations, validateLabels } from '../../../api/shared/validation/common-rules.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { jsonTypeName } from '../encoding/json-value.ts';
import { goTypeOf } from '../patch/patch-problem.ts';
import type { Server } from '../server-state.ts';
import { endCallSpan } from './call-span.ts';
import { MAX_ANSWER_BYTES } from './dial.ts';
import { postReview } from './post-review.ts';
import { readReview, type ReviewType, STATUS, struct, typeProblem } from './read-review.ts';

type Objects = readonly KubeObject[];
type Json = Readonly<Record<string, unknown>>;

interface ConversionResponse {
  readonly uid?: string;
  readonly convertedObjects?: readonly unknown[];
  readonly result?: { readonly status?: string; readonly message?: string };
}

interface Question {
  readonly uid: string;
  readonly type: ReviewType;
  readonly objects: Objects;
  readonly apiVersion: string;
}

const GROUP = 'apiextensions.k8s.io';
const TIMEOUT_MS = 30_000;
/** Simplified: a long list is converted in parts, so that each answer stays below the limit of size. */
const PART_CHARACTERS = MAX_ANSWER_BYTES / 8;

/** `objects` have other versions than `apiVersion`, and are not changed. Returns private objects in the same order. */
export function* convertObjects(
  server: Server,
  ctx: Context,
  kind: Kind,
  objects: Objects,
  apiVersion: string,
): Task<Result<Objects>> {
  const texts = objects.map(objectText);
  const converted: Objects[] = [];
  for (let from = 0, to = 0; from < objects.length; from = to) {
    for (let size = 0; to < objects.length && size < PART_CHARACTERS; to++) size += texts[to]?.length ?? 0;
    const part = yield* convertPart(server, ctx, kind, {
      objects: objects.slice(from, to),
      texts: texts.slice(from, to),
      apiVersion,
    });
    if (typeof part === 'string') return { ok: false, status: plainFailure(part) };
    converted.push(part);
  }
  return { ok: true, value: converted.flat() };
}

interface Part {
  readonly objects: Objects;
  readonly texts: readonly string[];
  readonly apiVersion: string;
}

function* convertPart(
  server: Server,
  ctx: Context,
  kind: Kind,
  { objects, texts, apiVersion }: Part,
): Task<Objects | string> {
  const { sim } = server;
  const { clientConfig = {}, conversionReviewVersions } = kind.custom?.spec.conversion?.webhook ?? {};
  // Unlike for admission, a bundle of white space counts as none.
  const config = latinOfBase64(clientConfig.caBundle).trim() === '' ? { ...clientConfig, caBundle: '' } : clientConfig;
  const version = conversionReviewVersions?.find((each) => each === 'v1' || each === 'v1beta1') ?? 'v1';
  const question: Question = { uid: sim.rng.uuid(), type: reviewType(version), objects, apiVersion };
  const [{ apiVersion: from, metadata }] = objects as [KubeObject];
  const names = objects.length > 1 ? [] : [metadata.namespace ?? [], metadata.name].flat();
  const span = sim.trace.start('webhook', ctx, { verb: 'convert', object: [kind.collection, ...names].join('/') });
  const request = `{"uid":"${question.uid}","desiredAPIVersion":${JSON.stringify(apiVersion)},"objects":[${texts.join(',')}]}`;
  const response = '{"uid":"","convertedObjects":null,"result":{"metadata":{}}}';
  const review = `{"kind":"ConversionReview","apiVersion":"${GROUP}/${version}","request":${request},"response":${response}}\n`;
  const way = yield* postReview(server, config, review, TIMEOUT_MS, span);
  const outcome = 'problem' in way ? `failed: ${way.problem}` : objectsIn(way.text, question);
  const facts = { webhook: kind.resource, configuration: kind.resource, type: 'conversion' } as const;
  if (typeof outcome !== 'string') {
    endCallSpan(sim, span, config, way, { ...facts, verdict: 'converted', message: `${from} to ${apiVersion}` });
    return outcome;
  }
  endCallSpan(sim, span, config, way, { ...facts, verdict: 'failed', message: outcome.replace(/^failed: /, '') });
  return `conversion webhook for ${from}, Kind=${kind.kind} ${outcome}`;
}

function reviewType(version: string): ReviewType {
  const convertedObjects = { list: 'any', name: '[]runtime.RawExtension' };
  const response = struct(version, 'ConversionResponse', { uid: 'types.UID', convertedObjects, result: STATUS });
  return { group: GROUP, version, kind: 'ConversionReview', response };
}

/** An error is the end of the sentence `conversion webhook for KIND …`. */
function objectsIn(text: string, { uid, type, objects, apiVersion }: Question): Objects | string {
  const review = readReview<ConversionResponse>(text, type);
  if (typeof review === 'string') return `failed: ${review}`;
  const { response } = review;
  // The old version checks neither its type nor the uid.
  const isStrict = type.version === 'v1';
  const otherType = isStrict ? typeProblem(review, type) : undefined;
  if (otherType !== undefined || response === undefined) return `failed: ${otherType ?? 'no response provided'}`;
  const { uid: answered = '', convertedObjects = [], result: { status = '', message = '' } = {} } = response;
  if (isStrict && answered !== uid) return `failed: expected response.uid=${goQuote(uid)}, got ${goQuote(answered)}`;
  if (status !== 'Success') return `failed: ${message || `response.result.status was '${status}', not 'Success'`}`;
  if (convertedObjects.length !== objects.length)
    return `returned ${convertedObjects.length} objects, expected ${objects.length}`;
  const checked = objects.map((original, index) => checkedObject(original, convertedObjects[index], apiVersion));
  return checked.find((each) => typeof each === 'string') ?? (checked as Objects);
}

/**
 * Simplified: the errors are those for a single object, also in a list. Upstream's watch cache converts objects one by
 * one, too.
 */
function checkedObject(original: KubeObject, converted: unknown, apiVersion: string): KubeObject | string {
  const invalid = (why: string): string => `returned invalid object at index 0: ${why}`;
  if (!isPlainObject(converted))
    return invalid(
      `json: cannot unmarshal ${jsonTypeName(converted ?? null)} into Go value of type map[string]interface {}`,
    );
  const textOf = (from: unknown, field: string): string =>
    isPlainObject(from) && typeof from[field] === 'string' ? from[field] : '';
  const [version, kind] = [textOf(converted, 'apiVersion'), textOf(converted, 'kind')];
  if (kind === '') return invalid(`Object 'Kind' is missing in '${JSON.stringify(converted)}'`);
  if (version !== apiVersion) return invalid(`invalid groupVersion (expected ${apiVersion}, received ${version})`);
  if (kind !== original.kind) return invalid(`invalid kind (expected ${original.kind}, received ${kind})`);
  for (const field of ['name', 'namespace', 'uid']) {
    const [before, after] = [textOf(original.metadata, field), textOf(converted['metadata'], field)];
    if (before !== after)
      return `returned invalid object: must have the same ${field.replace('uid', 'UID')}: ${before} != ${after}`;
  }
  const metadata = restoredMetadata(original, converted['metadata']);
  return typeof metadata === 'string'
    ? `returned invalid metadata: ${metadata}`
    : ({ ...converted, metadata } as unknown as KubeObject);
}

/** A webhook can change only labels and annotations. */
function restoredMetadata(original: KubeObject, sent: unknown): Json | string {
  if (!isPlainObject(sent))
    return sent === undefined
      ? 'missing metadata in converted object'
      : `invalid metadata of type ${goTypeOf(sent)} in converted object`;
  const metadata: Record<string, unknown> = { ...cloneValue(original.metadata) };
  for (const field of ['labels', 'annotations'] as const) {
    const map = sent[field] ?? undefined;
    if (map === undefined) delete metadata[field];
    else if (!isPlainObject(map)) return `invalid metadata.${field} of type ${goTypeOf(map)} in converted object`;
    else if (!deepEqual(map, metadata[field] ?? {})) {
      const problem = mapProblem(field, map);
      if (problem !== undefined) return problem;
      metadata[field] = map;
    }
  }
  return metadata;
}

function mapProblem(field: 'labels' | 'annotations', map: Json): string | undefined {
  const [key, value] = Object.entries(map).find(([, each]) => typeof each !== 'string') ?? [];
  if (key !== undefined)
    return `metadata.${field}[${key}] must be a string, but is ${value === null ? '<nil>' : goTypeOf(value)} in converted object`;
  const errors: FieldError[] = [];
  const texts = map as Readonly<Record<string, string>>;
  if (field === 'labels') validateLabels(errors, 'metadata.labels', texts);
  else validateAnnotations(errors, 'metadata.annotation', texts);
  return errors.length === 0 ? undefined : printFieldErrors(errors);
}
