// Finds why a request has failed, and the edit that broke it.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { isBelow } from '../../../api/shared/schema/field-path.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { senderOf } from '../../../components/network/current-failures.ts';
import type { LoggedRequest } from '../../../components/network/request-log.ts';
import { chainOf, type CheckedField } from '../../../explain/judge/cause.ts';
import type { WhySource } from '../../../explain/judge/question.ts';
import { judgeEntrance } from '../../../explain/judge/request/judge-entrance.ts';
import { judgeRequest, type RequestFailure, withBreakingEdit } from '../../../explain/judge/request/judge-request.ts';
import { whyOf } from '../../../explain/judge/why.ts';
import type { Cluster } from '../../cluster-types.ts';

export function failureOf(cluster: Cluster, request: LoggedRequest, source: WhySource): RequestFailure | undefined {
  const { loss, startUs } = request;
  const unserved = loss?.type === 'noController' ? cluster.objectAt(loss.route, startUs) : undefined;
  return unserved
    ? { call: request, station: 'route', cause: judgeEntrance(unserved, source) }
    : judgeRequest(request, source);
}

/**
 * `why` may know the edit at either end of the call. It counts if the answer rests on the same objects as the cause of
 * the request.
 */
export function failureWithEdit(
  cluster: Cluster,
  request: LoggedRequest,
  source: WhySource,
): RequestFailure | undefined {
  const failure = failureOf(cluster, request, source);
  if (failure === undefined || failure.cause.blames === 'request') return failure;
  const { cause, call } = failure;
  const stored = (key = ''): readonly KubeObject[] => [cluster.objectAt(key, request.startUs) ?? []].flat();
  const own = cause.blames === 'application' ? stored(cause.object) : [];
  const cited = new Set(
    (cause.fields ?? []).flatMap(({ place }) => stored(place?.object)).map(({ metadata }) => metadata.uid),
  );
  for (const object of [...own, ...stored(`pods/${senderOf(call)}`)]) {
    const why = whyOf(source, object);
    const isSameCause =
      own.includes(object) ||
      chainOf(why.cause).some(({ checked }) => checked.some((each) => cited.has(each.object.uid)));
    if (why.since !== undefined && isSameCause) return withBreakingEdit(failure, why);
  }
  // If an end has a second fault, its answer is about that one. The list of problems has both.
  const places = (cause.fields ?? []).flatMap(({ place }) => place ?? []);
  const isCited = ({ object, path }: CheckedField): boolean =>
    path.length > 0 &&
    places.some((place) => stored(place.object)[0]?.metadata.uid === object.uid && isBelow(place.path, path));
  const rows = places.length === 0 ? [] : cluster.verdicts().problems;
  const row = rows.find(
    (each) => each.since !== undefined && chainOf(each.cause).some(({ checked }) => checked.some(isCited)),
  );
  return row === undefined ? failure : withBreakingEdit(failure, { ...row, repair: safe(row.repair) });
}
