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
import { answerText, type Failure, failureIn, gradeOf, GRADES, requestOf } from '../../../runner/answers.ts';
import type { Probe } from '../../../runner/probes.ts';
import type { Answer } from '../../../runner/requests.ts';
import { shownRedirect } from '../../../runner/shown-redirect.ts';
import { ABOUT_REQUESTS } from '../../../try/finding.ts';
import { mayMakeObjects } from '../../watch/custom-kinds.ts';
import { editedFields, isAltered } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { type Asked, type Rounds, rulesIn } from '../../watch/requests.ts';
import { idOf, namesakeIn } from '../../watch/snapshot.ts';
import { isCutOff } from './lost-network.ts';

const ABOUT_CALLS = /^(?:policy|route|mount|traffic|reference)-|resolver|dns/;

/** Returns all findings. One that already names the cause gets the request as its evidence. */
export function withWorseAnswers(
  observed: Observed,
  { before, after, restarted }: Rounds,
  earlier: readonly Finding[],
): readonly Finding[] {
  let findings = [...earlier];
  for (const [probe, old] of before) {
    const now = [after, restarted]
      .map((each) => each.get(probe))
      .find((each) => each && isWorse(probe, old, each, observed));
    if (now === undefined) continue;
    const isLater = now !== after.get(probe);
    const isCured = !isLater && !isWorse(probe, old, restarted.get(probe) ?? now, observed);
    const meanwhile = isCured ? ' until the pods restart' : '';
    const outcome = losesTcp(old, now) ? 'no connection' : outcomeOf(now);
    const result = isLater ? `gets ${outcome} after a restart` : `now gets ${outcome}${meanwhile}`;
    const evidence = `${titleOfProbe(probe)} got ${outcomeOf(old)} before, and ${result}.`;
    const cause = causeOf(probe, old, now, observed);
    const kind = cause.fails ? (isLater ? 'fails-at-restart' : 'fails-now') : 'may-fail';
    // The run has sent the same request, but cannot say what it got before. If it has proven more, it has the last
    // word.
    const twin = findings.find(
      (each) => each.isOfRequest && each.object !== undefined && idOf(each.object) === idOf(probe.object),
    );
    const known =
      twin?.fails && !cause.fails
        ? twin
        : findings.find((each) => each !== twin && explains(each, cause, probe, observed));
    const replaced = known === twin ? undefined : twin;
    const own: Finding = {
      ...cause,
      kind,
      answers: [...(replaced?.answers ?? []), evidence],
      timeUs: requestOf(now).startUs,
    };
    findings = findings.filter((each) => each !== replaced);
    if (known === undefined) findings.push(own);
    else findings[findings.indexOf(known)] = joined(known, own);
  }
  return findings;
}

function joined(known: Finding, worse: Finding): Finding {
  const answers = [...(known.answers ?? []), ...(worse.answers ?? [])];
  if (known.kind !== 'may-fail' || !worse.fails) return { ...known, answers };
  return { ...known, kind: worse.kind, fails: true, text: known.provenText ?? known.text, answers };
}

export function isWorse(probe: Probe, old: Answer, now: Answer, observed: Observed): boolean {
  const reachesOther = gradeOf(old) !== 'failed' && goesElsewhere(probe, old, now, observed);
  return reachesOther || losesTcp(old, now) || GRADES.indexOf(gradeOf(now)) > GRADES.indexOf(gradeOf(old));
}

/** A request takes the protocol of the Service's port, and a datagram needs no answer. Real clients keep theirs. */
function losesTcp(old: Answer, now: Answer): boolean {
  const hasConnected = requestOf(old).protocol === undefined && gradeOf(old) !== 'failed';
  return hasConnected && requestOf(now).protocol === 'udp' && gradeOf(now) === 'good';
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
  if (probe.type === 'call' || (now?.kind === 'Service' && valueAt(object, ['spec', 'type']) === 'ClusterIP'))
    return false;
  const remaining =
    object.kind === 'Service' ? [now ?? []].flat().flatMap(entrancesOf) : after.model.around.index(rulesIn);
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
  const { cluster, changes } = observed;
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
  if (losesTcp(old, now)) {
    const text = `${titleOf(object)} may fail: the port that was for TCP now forwards only UDP.`;
    const advice = safe('Keep a port with the protocol TCP, unless the program and all its clients use UDP');
    return { reason: 'worse-answer', object, fields: changed, text, fails: false, advice };
  }
  const failure = failureIn(cluster, now.probe, now);
  if (failure === undefined)
    return { reason: 'worse-answer', object, fields: changed, text: unexplained(now, observed), fails: false };
  const { type } = failure.cause;
  const mayBeMade =
    type === 'selector-mismatch' || type === 'no-pods' ? !observed.next.isWhole : gainsMaker && loss !== undefined;
  const called = probe.type === 'call' && probe.address.use !== 'mention' ? probe.service : undefined;
  // The address has worked until now, and only its Service has gone.
  const losesService =
    type === 'no-such-name' && called !== undefined && namesakeIn(observed.after, called) === undefined;
  const isProven =
    failure.certainty === 'proven' ||
    losesService ||
    losesLogin(probe, old, failure) ||
    (type === 'policy-drop' && admitsNoProxy(object, observed));
  // A setting may have outlived the application that it names.
  const isStillCalled =
    probe.type === 'entrance' || (probe.service !== undefined && hasSuccessor(probe.service, observed));
  // The advice for a missing page is to check its URL, but that URL has worked until now.
  const advice = type === 'no-page' && { advice: NO_ADVICE };
  const finding = { ...described(probe, failure, observed), ...advice };
  if (isStillCalled && !mayBeMade && isProven) return { ...finding, fails: true };
  const traffic = probe.type === 'entrance' ? 'Requests to' : 'Calls from';
  const text = `${traffic} ${titleOf(object)} may fail. ${finding.text}`;
  return { ...finding, text, provenText: finding.text, fails: false };
}

function unexplained(answer: Asked, { cluster }: Observed): string {
  const title = titleOf(answer.probe.object);
  if (answer.unfollowed === undefined)
    return `${title} may fail, but that depends on settings that kubelab had to guess.`;
  return `${title} now redirects to ${shownRedirect(cluster, answer, withoutLogin(answer.unfollowed.url))}, where kubelab cannot follow.`;
}

/** The user and the password in the client's settings have worked until now, so the client surely uses them. */
function losesLogin(probe: Probe, old: Answer, { certainty, call: { fault } }: Failure): boolean {
  const { login, hasUser = false } = (probe.type === 'call' ? probe.login : undefined) ?? {};
  const hasLoggedIn = hasUser && Boolean(login?.password) && gradeOf(old) === 'good';
  return hasLoggedIn && certainty === 'unproven' && fault?.type === 'login' && fault.reason === 'wrong password';
}

function described(probe: Probe, failure: Failure, observed: Observed): Omit<Finding, 'kind'> {
  const { cause } = failure;
  const { advice = NO_ADVICE } = cause;
  return {
    reason: 'worse-answer',
    object: probe.object,
    isLogin: LOGIN_CAUSES.includes(cause.type),
    text: sentenceText(cause.sentence),
    advice: reworded(advice, advice.forFiles ?? advice.text),
    at: editedPlace(probe, failure, observed),
    fields: probe.type === 'call' ? [probe.address.setting.path] : [],
    identity: identityOf(failure, observed),
  };
}

/** Failures are the same if the judge blames the same field, or else if the same workload fails in the same call. */
function identityOf({ cause, call, place }: Failure, { cluster }: Observed): string {
  const sender =
    call.from.kind === 'pod'
      ? new RequestEnds(cluster.parts.store, call.startUs).ownersOf(call.from.pod).at(-1)
      : undefined;
  if (cause.fix !== undefined || sender === undefined) return [idOf(place.object), ...place.path].join();
  return [cause.type, idOf(sender), call.host, call.port].join();
}

/**
 * The judge's field. If the change has left that object alone, and has altered only one on the request's way, it is the
 * edit there.
 */
function editedPlace({ object }: Probe, { place }: Failure, { changes, after }: Observed): Finding['at'] {
  const blamed = place.path.length > 0 ? changes.get(idOf(place.object)) : undefined;
  const way = objectsBehind(namesakeIn(after, object) ?? object, after.model).flatMap(
    (each) => changes.get(idOf(each)) ?? [],
  );
  const [altered, ...others] = way.filter(isAltered);
  if (altered === undefined || others.length > 0 || isAltered(blamed))
    return blamed && { object: blamed.name, path: place.path };
  return { object: altered.name, path: editedFields(altered)[0] ?? [] };
}

/**
 * A policy without rules blocks a route's proxy in any namespace, unless an operator or a remote part brings another
 * policy.
 */
function admitsNoProxy(route: KubeObject, { after, next }: Observed): boolean {
  const backends = objectsBehind(namesakeIn(after, route) ?? route, after.model).flatMap(
    (each) => workloadOf(each) ?? [],
  );
  return (
    route.kind !== 'Service' &&
    next.isWhole &&
    backends.length > 0 &&
    backends.every((each) => isCutOff(each, 'Ingress', after))
  );
}

function hasSuccessor(service: KubeObject, { before, successors }: Observed): boolean {
  const served = before.model.linksOf(service).flatMap(({ targets }) => targets.map(idOf));
  return [...successors.keys()].some(({ object }) => served.includes(idOf(object)));
}

function explains(
  finding: Finding,
  cause: Omit<Finding, 'kind'>,
  { object }: Probe,
  { before, after }: Observed,
): boolean {
  const { kind, reason, others = [] } = finding;
  if (reason === 'route-removed' || cause.reason === 'route-removed')
    return reason === cause.reason && finding.object === object;
  if (reason === 'worse-answer')
    return cause.identity === undefined ? finding.object === object : cause.identity === finding.identity;
  const isFailure = kind.startsWith('fails-') || kind === 'rejected' || reason === 'scaled-to-zero';
  if (!isFailure && !(kind === 'may-fail' && [ABOUT_REQUESTS, ABOUT_CALLS].some((each) => each.test(reason))))
    return false;
  const way = [before, after]
    .flatMap((each) => objectsBehind(namesakeIn(each, object) ?? object, each.model))
    .map(idOf);
  const named = [finding.object ? idOf(finding.object) : '', ...others.map(nameKey)];
  return named.some((id) => way.includes(id) || (cause.at && id === nameKey(cause.at.object)));
}
