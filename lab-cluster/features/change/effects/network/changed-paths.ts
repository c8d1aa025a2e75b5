// Compares where the routes of both versions deliver a request below the path of a rule. Its status says little,
// because a placeholder answers every path, and a known server only those that it has.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { RequestEnds } from '../../../../cluster/observe/requests/request-ends.ts';
import type { Mistake } from '../../../../manifests/application/model-types.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { gradeOf, requestOf } from '../../../runner/answers.ts';
import type { Answer } from '../../../runner/requests.ts';
import { mistakesIn } from '../../watch/comparison.ts';
import { editedFields } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { type Answers, askAgain, type Rounds } from '../../watch/requests.ts';
import { idOf } from '../../watch/snapshot.ts';
import { isWorse } from './worse-answers.ts';

/** What a proxy has done with a request. */
interface Delivery {
  /** The path of the rule that has matched. */
  readonly rule: string | undefined;
  readonly service: string;
  /** The path that the pod has got. */
  readonly path: string;
}

/** `below` has the answers of the previous version. Only the real program knows its paths, so these are questions. */
export function changedPaths(observed: Observed, { before, after }: Rounds, below: Answers): readonly Finding[] {
  const findings = new Map<string, Finding>();
  const later = askAgain(below, observed);
  for (const [probe, oldBelow] of below) {
    if (probe.type !== 'entrance' || findings.has(idOf(probe.object))) continue;
    const own = [...before.keys()].find((each) => each.type === 'entrance' && each.entrance === probe.entrance);
    const [oldTop, newTop, newBelow] = [own && before.get(own), own && after.get(own), later.get(probe)];
    if (own === undefined || oldTop === undefined || newTop === undefined || newBelow === undefined) continue;
    const isRepaired = gradeOf(oldTop) !== 'good' && gradeOf(newTop) === 'good';
    if (isRepaired || keepsPathNow(probe.object, observed) || isWorse(own, oldTop, newTop, observed)) continue;
    const [old, now, top] = [oldBelow, newBelow, newTop].map((each) => deliveryOf(each, observed));
    if (old === undefined || top === undefined || old.rule !== deliveryOf(oldTop, observed)?.rule) continue;
    const difference = differenceOf(old, now, top);
    if (difference === undefined) continue;
    const change = observed.changes.get(idOf(probe.object));
    findings.set(idOf(probe.object), {
      kind: 'may-fail',
      reason: 'path-changed',
      object: probe.object,
      fields: change === undefined ? [] : editedFields(change),
      text: `Requests below ${probe.entrance.label} of ${titleOf(probe.object)} may fail. A request for ${probe.order.path} ${difference}.`,
      advice: safe('Check that this is what your program and its clients expect'),
      timeUs: requestOf(newBelow).startUs,
    });
  }
  return [...findings.values()];
}

/** That is the repair which the warning asks for. */
function keepsPathNow(route: KubeObject, { before, after, previous, next }: Observed): boolean {
  const dropsPath = (mistakes: readonly Mistake[]): boolean =>
    mistakes.some(({ name }) => name === 'rewrite-drops-path');
  return dropsPath(mistakesIn(before, previous, route)) && !dropsPath(mistakesIn(after, next, route));
}

/** `top` is what the new version does with a request for the rule's own path. */
function differenceOf(old: Delivery, now: Delivery | undefined, top: Delivery): string | undefined {
  if (now === undefined) return `reached Service ${old.service} before, and now reaches no Service`;
  if (now.rule !== top.rule && now.service !== old.service)
    return `reached Service ${old.service} before, and now goes to Service ${now.service}`;
  return now.path === old.path ? undefined : `reached the pod as ${old.path} before, and now arrives as ${now.path}`;
}

/** Undefined if no proxy has passed the request on, not even after a redirect. */
function deliveryOf({ sent }: Answer, { cluster }: Observed): Delivery | undefined {
  for (const { record } of sent) {
    const { request } = record.first;
    const { sentPath, match } = request.choice ?? {};
    const backend = new RequestEnds(cluster.parts.store, request.startUs).backendOf(request);
    if (sentPath !== undefined && backend)
      return { rule: match?.path, service: backend.replace(/.*\//, ''), path: sentPath };
  }
  return undefined;
}
