// Reports each request of the previous version that gets a worse answer after the change, with the judge's cause.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { valueAt } from '../../../../api/shared/schema/field-path.ts';
import { LOGIN_CAUSES } from '../../../../base/causes/catalogue.ts';
import { NO_ADVICE, reworded, safe } from '../../../../base/text/repair-harm.ts';
import { RequestEnds } from '../../../../cluster/observe/requests/request-ends.ts';
import { objectsBehind } from '../../../../manifests/application/links/objects-behind.ts';
import { entrancesOf } from '../../../../manifests/application/entrances/entrances-of.ts';
import { nameKey, titleOf } from '../../../../manifests/application/object-names.ts';
import { workloadOf } from '../../../../manifests/application/workload.ts';
import { sentenceText } from '../../../../pictures/sequence/texts.ts';
import { withoutLogin } from '../../../../unix/http/url.ts';
import { fieldsBelow } from '../../../forecast/changed-fields.ts';
import { answerText, type Failure, failureIn, gradeOf, GRADES, isFailure, requestOf } from '../../../runner/answers.ts';
import type { Probe } from '../../../runner/probes.ts';
import type { Answer } from '../../../runner/requests.ts';
import { ABOUT_REQUESTS } from '../../../try/finding.ts';
import { mayMakeObjects } from '../../watch/custom-kinds.ts';
import { editedFields, isAltered } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { type Answers, type Asked, rulesIn } from '../../watch/requests.ts';
import { idOf, isWell, namesakeIn } from '../../watch/snapshot.ts';
import { isCutOff } from './lost-network.ts';

const ABOUT_CALLS = /^(?:policy|route|mount|traffic|reference)-|resolver|dns/;

/** Returns all findings. One that already names the cause gets the request as its evidence. */
export function withWorseAnswers(
  observed: Observed,
  { before, after, restarted, added }: Record<'before' | 'after' | 'restarted', Answers> & { readonly added: readonly Asked[] },
  earlier: readonly Finding[],
): readonly Finding[] {
  const findings = [...earlier];
  for (const [probe, old] of before) {
    const now = [after, restarted].map((each) => each.get(probe)).find((each) => each && isWorse(probe, old, each, observed));
    if (now === undefined) continue;
    const isLater = now !== after.get(probe);
    const isCured = !isLater && !isWorse(probe, old, restarted.get(probe) ?? now, observed);
    const meanwhile = isCured ? ' until the pods restart' : '';
    const result = isLater ? `gets ${outcomeOf(now)} after a restart` : `now gets ${outcomeOf(now)}${meanwhile}`;
    const evidence = `${titleOfProbe(probe)} got ${outcomeOf(old)} before, and ${result}.`;
    const cause = causeOf(probe, old, now, observed);
    const kind = cause.fails ? (isLater ? 'fails-at-restart' : 'fails-now') : 'may-fail';
    const known = findings.find((each) => explains(each, cause, probe, observed));
    if (known === undefined) findings.push({ ...cause, kind, answers: [evidence], timeUs: requestOf(now).startUs });
    else {
      const verdict =
        known.kind !== 'may-fail' || !cause.fails ? {} : ({ kind, fails: true, text: known.provenText ?? known.text } as const);
      findings[findings.indexOf(known)] = { ...known, ...verdict, answers: [...(known.answers ?? []), evidence] };
    }
  }
  return [...findings, ...added.flatMap((answer) => failedAddition(answer, observed))];
}

/** A clause for each request that fails in both versions, although the judge finds nothing wrong on its way. */
export function sharedFailures(observed: Observed, before: Answers, after: Answers): readonly string[] {
  return [...after].flatMap(([old, now]) => {
    const hasFailed = gradeOf(before.get(old) ?? now) === 'failed';
    if (!hasFailed || ownFailure(now, observed)?.certainty !== 'proven') return [];
    return `${titleOf(old.object)} ${old.type === 'call' ? 'cannot use its database' : `gets ${outcomeOf(now)}`}`;
  });
}

/** Undefined if something else on the request's way is known to fail. */
function ownFailure(answer: Asked, { cluster, after }: Observed): Failure | undefined {
  const { probe } = answer;
  if (!isFailure(probe, answer)) return undefined;
  const way = objectsBehind(namesakeIn(after, probe.object) ?? probe.object, after.model);
  return way.flatMap((each) => after.rulings.get(idOf(each)) ?? []).every(isWell) ? failureIn(cluster, probe, answer) : undefined;
}

/** A request of a new route or client has no earlier answer to compare with. */
function failedAddition(answer: Asked, observed: Observed): readonly Finding[] {
  const { probe } = answer;
  const failure = ownFailure(answer, observed);
  if (failure === undefined || failure.certainty === 'unknown') return [];
  const fails = failure.certainty === 'proven';
  const answers = [`${titleOfProbe(probe)} gets ${outcomeOf(answer)}.`];
  const kind = fails ? 'fails-now' : 'may-fail';
  return [{ ...described(probe, failure, observed), kind, fails, answers, timeUs: requestOf(answer).startUs }];
}

function isWorse(probe: Probe, old: Answer, now: Answer, observed: Observed): boolean {
  const reachesOther = gradeOf(old) !== 'failed' && goesElsewhere(probe, old, now, observed);
  return reachesOther || GRADES.indexOf(gradeOf(now)) > GRADES.indexOf(gradeOf(old));
}

function goesElsewhere(probe: Probe, old: Answer, now: Answer, observed: Observed): boolean {
  return isRemoved(probe, observed) && backendOf(old, observed) !== backendOf(now, observed);
}

function backendOf(answer: Answer, { cluster }: Observed): string {
  const request = requestOf(answer);
  return new RequestEnds(cluster.parts.store, request.startUs).backendOf(request) ?? '';
}

function isRemoved(probe: Probe, { after }: Observed): boolean {
  const { object } = probe;
  const now = namesakeIn(after, object);
  if (probe.type === 'call' || (now?.kind === 'Service' && valueAt(object, ['spec', 'type']) === 'ClusterIP')) return false;
  const remaining = object.kind === 'Service' ? [now ?? []].flat().flatMap(entrancesOf) : after.model.around.index(rulesIn);
  return !remaining.some(({ label }) => label === probe.entrance.label);
}

function titleOfProbe(probe: Probe): string {
  if (probe.type === 'entrance') return `A request to ${probe.entrance.label} of ${titleOf(probe.object)}`;
  return `A call from ${titleOf(probe.object)} to ${titleOf(probe.service ?? probe.object)}`;
}

function outcomeOf(answer: Answer): string {
  const { result, loss, fault } = requestOf(answer);
  if (answer.unfollowed?.reason === 'loop') return 'a redirect loop';
  if (result?.status) return answerText(answer);
  if (loss !== undefined) return 'no connection';
  if (fault !== undefined) return 'an error at its login';
  return result?.failure ? 'no answer' : 'a connection';
}

function causeOf(probe: Probe, old: Answer, now: Asked, observed: Observed): Omit<Finding, 'kind'> {
  const { cluster, changes, hide } = observed;
  const { object } = probe;
  const { loss } = requestOf(now);
  // An operator or a remote chart may make what the request has missed.
  const gainsMaker = [...changes.values()].some(({ previous, next }) => !previous && next && mayMakeObjects(next));
  const isUnsent = now.sent.length === 1 && (loss?.type === 'noTarget' || loss?.type === 'noPort');
  const changed = fieldsBelow(changes.get(idOf(object))?.fields ?? [], 'spec');
  if (probe.type === 'entrance' && (isUnsent || goesElsewhere(probe, old, now, observed))) {
    const backend = backendOf(now, observed).replace(/.*\//, '');
    const text = `${titleOf(object)} no longer serves ${probe.entrance.label}.${backend && ` Service ${backend} answers there now.`}`;
    const advice = safe('Keep it until its clients have moved');
    return { reason: 'route-removed', object, fields: changed, text, fails: !gainsMaker, advice };
  }
  const failure = failureIn(cluster, now.probe, now);
  if (failure === undefined) {
    const text = `${titleOf(object)} now redirects to ${withoutLogin(now.unfollowed?.url ?? '')}, where kubelab cannot follow.`;
    return { reason: 'worse-answer', object, fields: changed, text: hide(text), fails: false };
  }
  const { type } = failure.cause;
  const mayBeMade = type === 'selector-mismatch' || type === 'no-pods' ? !observed.next.isWhole : gainsMaker && loss !== undefined;
  const isProven =
    failure.certainty === 'proven' || losesLogin(probe, old, failure) || (type === 'policy-drop' && admitsNoProxy(object, observed));
  // A setting may have outlived the application that it names.
  const isStillCalled = probe.type === 'entrance' || (probe.service !== undefined && hasSuccessor(probe.service, observed));
  // The advice for a missing page is to check its URL, but that URL has worked until now.
  const advice = type === 'no-page' && { advice: NO_ADVICE };
  return {
    ...described(probe, failure, observed),
    ...advice,
    fails: isStillCalled && !mayBeMade && isProven,
    isUndecided: type === 'unknown',
  };
}

/** The user and the password in the client's settings have worked until now, so the client surely uses them. */
function losesLogin(probe: Probe, old: Answer, { certainty, call: { fault } }: Failure): boolean {
  const { login, hasUser = false } = (probe.type === 'call' ? probe.login : undefined) ?? {};
  const hasLoggedIn = hasUser && Boolean(login?.password) && gradeOf(old) === 'good';
  return hasLoggedIn && certainty === 'likely' && fault?.type === 'login' && fault.reason === 'wrong password';
}

function described(probe: Probe, failure: Failure, observed: Observed): Omit<Finding, 'kind'> {
  const { cause } = failure;
  const { hide } = observed;
  const { advice = NO_ADVICE } = cause;
  return {
    reason: 'worse-answer',
    object: probe.object,
    isLogin: LOGIN_CAUSES.includes(cause.type),
    text: hide(sentenceText(cause.sentence)),
    advice: reworded(advice, hide(advice.forFiles ?? advice.text)),
    at: editedPlace(probe, failure, observed),
    fields: probe.type === 'call' ? [probe.address.setting.path] : [],
    identity: identityOf(failure, observed),
  };
}

/** Failures are the same if the judge blames the same field, or else if the same workload fails in the same call. */
function identityOf({ cause, call, place }: Failure, { cluster }: Observed): string {
  const sender = call.from.kind === 'pod' ? new RequestEnds(cluster.parts.store, call.startUs).ownersOf(call.from.pod).at(-1) : undefined;
  if (cause.fix !== undefined || sender === undefined) return [idOf(place.object), ...place.path].join();
  return [cause.type, idOf(sender), call.host, call.port].join();
}

/** The judge's field. If the change has left that object alone, and has altered only one on the request's way, it is the edit there. */
function editedPlace({ object }: Probe, { place }: Failure, { changes, after }: Observed): Finding['at'] {
  const blamed = place.path.length > 0 ? changes.get(idOf(place.object)) : undefined;
  const way = objectsBehind(namesakeIn(after, object) ?? object, after.model).flatMap((each) => changes.get(idOf(each)) ?? []);
  const [altered, ...others] = way.filter(isAltered);
  if (altered === undefined || others.length > 0 || isAltered(blamed)) return blamed && { object: blamed.name, path: place.path };
  return { object: altered.name, path: editedFields(altered)[0] ?? [] };
}

/** A policy without rules blocks a route's proxy in any namespace, unless an operator or a remote part brings another policy. */
function admitsNoProxy(route: KubeObject, { after, next }: Observed): boolean {
  const backends = objectsBehind(namesakeIn(after, route) ?? route, after.model).flatMap((each) => workloadOf(each) ?? []);
  return route.kind !== 'Service' && next.isWhole && backends.length > 0 && backends.every((each) => isCutOff(each, 'Ingress', after));
}

function hasSuccessor(service: KubeObject, { before, successors }: Observed): boolean {
  const served = before.model.linksOf(service).flatMap(({ targets }) => targets.map(idOf));
  return [...successors.keys()].some(({ object }) => served.includes(idOf(object)));
}

function explains(finding: Finding, cause: Omit<Finding, 'kind'>, { object }: Probe, { before, after }: Observed): boolean {
  const { kind, reason, others = [] } = finding;
  if (reason === 'route-removed' || cause.reason === 'route-removed') return reason === cause.reason && finding.object === object;
  if (reason === 'worse-answer') return cause.identity === undefined ? finding.object === object : cause.identity === finding.identity;
  const isFailure = kind.startsWith('fails-') || kind === 'rejected' || reason === 'scaled-to-zero';
  if (!isFailure && !(kind === 'may-fail' && [ABOUT_REQUESTS, ABOUT_CALLS].some((each) => each.test(reason)))) return false;
  const way = [before, after].flatMap((each) => objectsBehind(namesakeIn(each, object) ?? object, each.model)).map(idOf);
  const named = [finding.object ? idOf(finding.object) : '', ...others.map(nameKey)];
  return named.some((id) => way.includes(id) || (cause.at && id === nameKey(cause.at.object)));
}
