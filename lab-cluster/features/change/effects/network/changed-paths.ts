// Compares where the routes of both versions deliver a request below the path of a rule. Its status says little,
// because a placeholder answers every path, and a known server only those that it has.
import { safe } from '../../../../base/text/repair-harm.ts';
import { RequestEnds } from '../../../../cluster/observe/requests/request-ends.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { gradeOf, requestOf } from '../../../runner/answers.ts';
import type { Answer } from '../../../runner/requests.ts';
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

/** For a rule's own path, and for one below it. */
type Deliveries = Readonly<Record<'top' | 'below', Delivery>>;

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
    if (isRepaired || isWorse(own, oldTop, newTop, observed)) continue;
    const [old, now, formerTop, top] = [oldBelow, newBelow, oldTop, newTop].map((each) => deliveryOf(each, observed));
    if (old === undefined || formerTop === undefined || top === undefined || old.rule !== formerTop.rule) continue;
    if (now !== undefined && stopsDroppingPath({ top: formerTop, below: old }, { top, below: now })) continue;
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

/**
 * Whether a rewrite used to cut off everything below the rule's path, and now keeps it. That is the repair which the
 * warning `rewrite-drops-path` asks for.
 */
function stopsDroppingPath(old: Deliveries, now: Deliveries): boolean {
  if (old.below.path !== old.top.path || now.top.path !== old.top.path) return false;
  return now.below.service === old.below.service && now.below.path.startsWith(now.top.path);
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
