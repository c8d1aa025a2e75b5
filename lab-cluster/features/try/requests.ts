// Asks the application as the runner does, and gives each failed request its cause and its line.
import { classNameOf } from '../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../api/networking/ingress/types.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { ANSWER_CAUSES, LOGIN_CAUSES } from '../../base/causes/catalogue.ts';
import { isIgnored } from '../../base/causes/ignored.ts';
import type { LoggedRequest } from '../../components/network/request-log.ts';
import { chainOf } from '../../explain/judge/cause.ts';
import { isOfRedirect } from '../../explain/judge/request/redirects.ts';
import type { Ruled } from '../../explain/judge/settled/ruling.ts';
import type { Application } from '../../manifests/application/application.ts';
import { rankedEntrancesOf } from '../../manifests/application/entrances/ranked-entrances.ts';
import { servingController } from '../../manifests/application/ingress-controller.ts';
import { objectsBehind } from '../../manifests/application/links/objects-behind.ts';
import { hasFinding, type Why } from '../../explain/judge/why-types.ts';
import { nameKey, objectNameOf } from '../../manifests/application/object-names.ts';
import { parseUrl } from '../../unix/http/url.ts';
import {
  answerText,
  countedFailure,
  type Failure,
  failureIn,
  gradeOf,
  lacksRewrite,
  requestOf,
  unexpectedBackend,
} from '../runner/answers.ts';
import { policiesFor } from '../../manifests/application/hazards/network/policy-reach.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { ask } from '../runner/ask.ts';
import { type EntranceProbe, answersItself, mainProbes, type Probe } from '../runner/probes.ts';
import type { Answer as Reply } from '../runner/requests.ts';
import { ABOUT_REQUESTS, defineWording, type Found, questionOf } from './finding.ts';
import { withoutMadeUpFailures } from './made-up-causes.ts';
import { linesOfField, linesOfName, type Trial } from './trial.ts';
import type { RequestResult } from './try-types.ts';

const diagnoses = defineWording({
  badAnswer: ({ why }: { why: Why }) => ({ text: why.text, advice: why.next }),
  requestFailed: ({ url, reply, failure }: { url: string; reply: Reply; failure: Failure }) => ({
    text: `${failure.certainty === 'proven' ? 'The' : 'In the simulation, the'} request to ${url} fails (${answerText(reply)}): ${failure.because}.`,
    advice: failure.certainty === 'proven' ? adviceOf(failure) : '',
  }),
  otherRule: ({
    url,
    probe,
    backend,
    rule,
  }: {
    url: string;
    probe: EntranceProbe;
    backend: string;
    rule: string | undefined;
  }) => ({
    text: `The request to ${url} reaches Service ${backend} instead of ${probe.entrance.detail}, because the controller prefers another rule.`,
    advice: `Compare the rules for this host${rule === undefined ? '' : `. ${rule}`}`,
  }),
  loginFailed: ({ client, failure }: { client: KubeObject; failure: Failure }) => ({
    text: `${client.kind} ${client.metadata.name} ${failure.certainty === 'proven' ? 'cannot' : 'may be unable to'} use its database: ${failure.because}.`,
    advice: adviceOf(failure),
  }),
});

/** `causes` are those of the failed requests that none of `known` explains. */
export function sendRequests(
  trial: Trial,
  answers: readonly Ruled[],
  known: readonly Found[],
): { readonly requests: readonly RequestResult[]; readonly causes: readonly Found[] } {
  const { cluster } = trial;
  const live = cluster.parts.application.at();
  const whys = new Map(answers.map(({ object, why }) => [object, why]));
  const isWanted = ({ object }: Probe): boolean => hasFinding(whys.get(object) as Why) || answersItself(object, live);
  const causes = [...known];
  // A client can have several databases, so one refused login does not explain another.
  const logins: Found[] = [];
  const requests = new Map<string, { readonly result: RequestResult; readonly rank: number }>();
  for (const [probe, reply] of ask(cluster, mainProbes([...whys.keys()], cluster).filter(isWanted))) {
    if (probe.type === 'call') logins.push(...refusedLogin(trial, probe, reply, causes));
    else if (requestOf(reply).loss?.type !== 'noController') {
      const result = { entry: objectNameOf(probe.object), url: urlOf(probe, reply), answer: answerOf(probe, reply) };
      const judged = judge(
        { trial, answers, probe, reply, why: whys.get(probe.object) as Why, url: result.url },
        causes,
      );
      requests.set(`${nameKey(result.entry)} ${result.url}`, {
        result: { ...result, result: judged },
        rank: rankOf(probe, live),
      });
    }
  }
  const ranked = [...requests.values()].toSorted((a, b) => a.rank - b.rank);
  return { requests: ranked.map(({ result }) => result), causes: [...causes.slice(known.length), ...logins] };
}

function rankOf({ object, entrance }: EntranceProbe, model: Application): number {
  return rankedEntrancesOf(object, model).find((each) => each.entrance.label === entrance.label)?.rank ?? 0;
}

interface Asked {
  readonly trial: Trial;
  readonly answers: readonly Ruled[];
  readonly probe: EntranceProbe;
  readonly reply: Reply;
  /** What the judge said about the entrance before the request. */
  readonly why: Why;
  readonly url: string;
}

/** Adds the cause of a failure to `causes`, unless one of them explains it. */
function judge(asked: Asked, causes: Found[]): RequestResult['result'] {
  const { trial, probe, reply, why, url } = asked;
  const grade = gradeOf(reply);
  const backend = unexpectedBackend(probe, reply);
  if (backend !== undefined) return judgeOtherRule(asked, backend, causes);
  if (grade === 'good')
    return why.verdict === 'works' && !hasFinding(why) && !reply.hasMissedWorkload ? 'works' : 'assumed';
  const counted = countedFailure(trial.cluster, probe, reply);
  const [revealed] = withoutMadeUpFailures(trial, [badAnswer(trial, requestOf(reply), counted) ?? []].flat());
  if (revealed !== undefined && !causes.some((each) => isSameProblem(each, revealed))) causes.push(revealed);
  if (revealed?.type === 'mistake') return 'broken';
  const failure = counted ?? (hasFinding(why) ? failureIn(trial.cluster, probe, reply) : undefined);
  if (failure === undefined) return 'assumed';
  const related = isOfRedirect(failure.cause) ? [] : causesOnItsWay(asked, causes);
  if (related.some(({ type }) => type === 'mistake')) return 'broken';
  const isProven = failure.certainty === 'proven';
  const isMistake = isProven && (lacksRewrite(failure) || (grade === 'failed' && related.length === 0));
  // What the user has accepted about one Service says nothing about the other rules of an Ingress.
  const service = probe.object.kind === 'Service' ? probe.object.metadata.name : probe.entrance.detail;
  const isAnswered = ({ isAccepted, objects: [first] }: Found): boolean =>
    isAccepted === true && first?.kind === 'Service' && first.name === service;
  const isExplained = related.some(
    (cause) => questionOf(cause) !== undefined || cause.name === 'broken' || isAnswered(cause),
  );
  if (isExplained && !isMistake) return 'not-judged';
  const name = lacksRewrite(failure) ? 'ingress-annotation-of-nginx' : 'broken';
  const weight = weightOf(trial, probe.object.metadata.name, isMistake ? 'proven' : 'unproven');
  const kind =
    weight.question === undefined ? { ...weight, name } : ({ type: 'limit', name: 'outside-simulation' } as const);
  causes.push({ ...kind, ...diagnoses.requestFailed({ url, reply, failure }), ...placed(trial, probe, failure) });
  return kind.type === 'mistake' ? 'broken' : 'not-judged';
}

/** The answer says nothing about the asked rule, because another one has taken the request. */
function judgeOtherRule(asked: Asked, backend: string, causes: Found[]): RequestResult['result'] {
  const { trial, probe, reply, url } = asked;
  const related = causesOnItsWay(asked, causes);
  if (related.some(({ type }) => type === 'mistake')) return 'broken';
  const ingress = probe.object as Ingress;
  const winner = trial.cluster.objectAt(`ingresses/${reply.sent[0].record.first.request.choice?.route?.key}`) as
    | Ingress
    | undefined;
  // One stand-in may serve two classes that have their own controllers in the real cluster.
  if (related.length > 0 || winner === undefined || classNameOf(winner) !== classNameOf(ingress)) return 'assumed';
  const rule = servingController(ingress, trial.cluster.parts.application.at().around)?.precedence;
  const where = {
    places: linesOfField(trial, ingress, ['spec', 'rules']).slice(0, 1),
    objects: [objectNameOf(ingress)],
  };
  const name = 'ingress-rule-ignored';
  const question = isIgnored(name, ingress.metadata.name, trial.request.ignored) ? undefined : 'disagreement';
  causes.push({ type: 'warning', question, name, ...diagnoses.otherRule({ url, probe, backend, rule }), ...where });
  return 'assumed';
}

/** The cause of a caller that fails on this entrance also explains its request. */
function causesOnItsWay(asked: Asked, causes: readonly Found[]): readonly Found[] {
  const { trial, answers, reply } = asked;
  const { object } = asked.probe;
  const failsOnIt = ({ why, ruling }: Ruled): boolean =>
    ruling.state === 'broken' && chainOf(why.cause?.behind).some((cause) => cause.object.uid === object.metadata.uid);
  const callers = answers.filter(failsOnIt).map((each) => each.object);
  const model = trial.cluster.parts.application.at();
  const way = objectsBehind(object, model);
  const guarded = requestOf(reply).loss?.type === 'policy' ? way.flatMap((each) => workloadOf(each) ?? []) : [];
  const policies = guarded.flatMap((each) => policiesFor(each, 'Ingress', model.around));
  const names = new Set([...way, ...callers, ...policies].map(objectNameOf).map(nameKey));
  return causes.filter(
    ({ type, name, objects }) =>
      (type !== 'warning' || ABOUT_REQUESTS.test(name)) && objects.some((each) => names.has(nameKey(each))),
  );
}

function refusedLogin(trial: Trial, probe: Probe, reply: Reply, causes: readonly Found[]): readonly Found[] {
  const failure = countedFailure(trial.cluster, probe, reply);
  if (failure === undefined) return [];
  const found: Found = {
    ...weightOf(trial, probe.object.metadata.name, failure.certainty),
    name: 'broken',
    ...diagnoses.loginFailed({ client: probe.object, failure }),
    ...placed(trial, probe, failure),
    identity: [nameKey(objectNameOf(probe.object)), probe.order.url],
  };
  return causes.some((each) => isSameProblem(each, { ...found, type: 'mistake' }))
    ? []
    : withoutMadeUpFailures(trial, [{ ...found, isLogin: true }]);
}

/** The problem of a pod on the request's way that only this request has revealed, such as a refused login. */
function badAnswer(trial: Trial, sent: LoggedRequest | undefined, failure: Failure | undefined): Found | undefined {
  if (sent === undefined) return undefined;
  const { cluster } = trial;
  const why = cluster.why(`pods/${sent.pod}`);
  const cause = ANSWER_CAUSES.find((name) => name === why?.cause?.name);
  if (why?.place === undefined || cause === undefined) return badAnswer(trial, sent.calls?.at(-1), failure);
  const { kind, namespace, name } = why.place.object;
  const workload = { kind, namespace, name };
  const own = cluster.why(`${kind.toLowerCase()}s/${namespace}/${name}`);
  const ofAnswer = cause === 'empty-volume' ? failure?.certainty : failure && 'unproven';
  return {
    ...weightOf(trial, name, why.verdict === 'broken' ? 'proven' : ofAnswer),
    name: 'broken',
    ...diagnoses.badAnswer({ why: own?.cause?.name === cause ? own : why }),
    places: linesOfName(trial, workload, why.place.path),
    objects: [workload],
    isLogin: LOGIN_CAUSES.includes(cause),
  };
}

/** The application's own calls may have revealed it before. */
function isSameProblem(known: Found, { type, objects }: Found): boolean {
  const names = objects.map(nameKey);
  return type === 'mistake' && known.type === type && known.objects.some((each) => names.includes(nameKey(each)));
}

/** Without a certainty, nothing has failed. */
function weightOf(
  { request }: Trial,
  objectName: string,
  certainty: Failure['certainty'] | undefined,
): Pick<Found, 'type' | 'question'> {
  if (certainty === undefined || isIgnored('broken', objectName, request.ignored)) return { type: 'warning' };
  return certainty === 'proven' ? { type: 'mistake' } : { type: 'warning', question: 'unclear-failure' };
}

function placed(trial: Trial, { object }: Probe, { place }: Failure): Pick<Found, 'places' | 'objects'> {
  const places = [...linesOfField(trial, place.object, place.path), ...linesOfField(trial, object, [])];
  return { places: places.slice(0, 1), objects: [objectNameOf(object)] };
}

function adviceOf({ cause: { advice } }: Failure): string {
  return advice?.forFiles ?? advice?.text ?? '';
}

function answerOf(probe: EntranceProbe, reply: Reply): string {
  const backend = unexpectedBackend(probe, reply);
  return answerText(reply) + (backend === undefined ? '' : ` from Service ${backend}`);
}

/** A Service goes by its name, and a rule without a host by a star. */
function urlOf({ object, entrance: { request } }: EntranceProbe, { sent: [{ url }] }: Reply): string {
  const { scheme = 'http', host = '', target = '/' } = parseUrl(url) ?? {};
  if (object.kind !== 'Service') return url.replace(host, /^[\d.]+$/.test(host) ? '*' : host);
  const isUsual = request.port === { http: 80, https: 443 }[scheme];
  const port = isUsual ? '' : `:${request.port}`;
  const path = scheme === 'tcp' ? '' : target;
  return `${scheme}://${object.metadata.name}${port}${path}`;
}
