// Sends the requests of customers, and asks the judge why one has failed.
import { keyOf, type KubeObject } from '../../../../api/shared/object/object.ts';
import { invariant } from '../../../../base/sim/invariant.ts';
import { upperFirst } from '../../../../base/text/phrases.ts';
import type { PacketOrder } from '../../../../components/network/packet-walk-types.ts';
import type { LoggedRequest } from '../../../../components/network/request-log.ts';
import { imageOf } from '../../../../manifests/application/hazards/reading/image-facts.ts';
import type { PlacedContainer } from '../../../../manifests/application/workload.ts';
import { sentenceText } from '../../../../pictures/sequence/texts.ts';
import { toBytes, toText } from '../../../../unix/bytes.ts';
import { parseUrl } from '../../../../unix/http/url.ts';
import { askApplication } from '../../../rehearsal/run/inspect.ts';
import { causeOf, droppingPolicies, requestOf } from '../../../runner/answers.ts';
import { loginProbes } from '../../../runner/probes.ts';
import { type Answer, answersTo } from '../../../runner/requests.ts';
import type { Visit } from '../requirement.ts';
import type { Moment } from '../result-types.ts';
import type { MilestoneRun } from './milestone-run.ts';
import { fromOwnNode, hasClosedEndpoint } from './ports.ts';
import { Unmet, withAdvice } from './unmet.ts';

export interface Answered extends Answer {
  readonly moment: Moment;
}

const FORM = [['Content-Type', 'application/x-www-form-urlencoded']] as const;
/** With so many requests, one almost surely goes to each pod of a Service. */
const MANY_TRIES = 60;
const MAX_QUOTED = 200;

export function orderFor(run: MilestoneRun, { at = run.plan.entrance ?? '', path, form }: Visit): PacketOrder {
  const request = {
    asksServer: true,
    ...(form !== undefined && { method: 'POST', headers: FORM, body: toBytes(form) }),
  };
  if (typeof at !== 'string') {
    const [pod] = run.stayingPods(run.membersOf([at]));
    return { ...request, ...(pod && fromOwnNode(pod, at.port)), path };
  }
  return at.startsWith('service/')
    ? { ...request, service: at.replace('service', run.namespace), port: 80, path }
    : { ...request, url: at + path };
}

export function answerTo(run: MilestoneRun, order: PacketOrder): Answered {
  const answer = answersTo(run.cluster, new Map([[order, order]])).get(order);
  invariant(answer !== undefined, () => 'a request of a check has not ended');
  return withMoment(run, answer);
}

export function withMoment({ cluster }: MilestoneRun, answer: Answer): Answered {
  return { ...answer, moment: { type: 'request', timeUs: cluster.nowUs, startUs: requestOf(answer).startUs } };
}

export function isServed({ last: { response }, unfollowed }: Answered): boolean {
  const isDeadEnd = unfollowed !== undefined && unfollowed.reason !== 'outside';
  return response !== undefined && response.status < 400 && !isDeadEnd;
}

/** Counts a customer whose visit has ended, for the figures and for the film. */
export function countCustomer({ tally, filming }: MilestoneRun, answered: Answered): void {
  if (tally !== undefined) tally[isServed(answered) ? 'served' : 'lost']++;
  filming?.noteAnswer(answered);
}

/** What a path such as `/order/40` stands for. A word that ends in s may be a plural, so it names nothing. */
export function thingAt(path: string): { readonly noun: string; readonly number: string } | undefined {
  const [, noun, number] = /\/([a-z]{2,}[a-rt-z])\/(\d+)\/?$/.exec(path) ?? [];
  return noun === undefined || number === undefined ? undefined : { noun, number };
}

/** The judge's sentences about a request that was not served. */
export function whyLost(run: MilestoneRun, answered: Answered): string {
  const { walk, response } = answered.last;
  const request = requestOf(answered);
  if (walk.end?.type === 'unknownHost') return `No route has the host name ${walk.end.name}.`;
  if (walk.end?.type === 'noTarget' && walk.end.plural === 'services') return `There is no Service ${walk.end.key}.`;
  const failure = causeOf(run.cluster, answered);
  if (failure === undefined) return walk.verdict;
  const { call, cause } = failure;
  if (cause.blames === 'unknown' && response?.body && response.body.length <= MAX_QUOTED)
    return `The answer had the status ${response.status}: "${toText(response.body).trim()}".`;
  const place =
    call !== request && call.from.kind === 'pod'
      ? `It ended in a call of pod ${call.from.pod}${call.host ? ` to ${call.host}` : ''}. `
      : '';
  const policies = droppingPolicies(run.cluster, call).map((clause) => ` ${upperFirst(clause)}.`);
  return withAdvice(
    [place, sentenceText(cause.sentence), ...policies].join(''),
    cause.advice?.forFiles ?? cause.advice?.text,
  );
}

/** Returns the visit that shows the result again: where a redirect has led, without the form. */
export function visit(run: MilestoneRun, wanted: Visit): Visit {
  const first = served(run, wanted);
  if (hasClosedEndpoint(run)) for (let tries = 0; tries < MANY_TRIES; tries++) served(run, wanted);
  const reached = first.sent.flatMap(({ record }) => podsOn(record.first.request));
  const missed = wanted.through.find(
    (tier) => !run.stayingPods(run.membersOf([tier])).some((pod) => reached.includes(keyOf(pod))),
  );
  if (missed !== undefined) {
    const text = `The request for ${wanted.path} was answered, but it reached no pod of ${missed.image} in the namespace ${run.namespace}.`;
    throw new Unmet(text, { moment: first.moment, endsCheck: true });
  }
  askApplication(run, loginProbes(unknownPrograms(run, reached), run.application));
  const { last, sent, moment } = first;
  const { response } = last;
  const path = sent.length > 1 ? (parseUrl(last.url)?.target ?? wanted.path) : wanted.path;
  const result = { ...wanted, path, form: undefined, through: [] };
  const has = (text: string): boolean => response?.body.includes(toBytes(text)) === true;
  const [absent, present] = [wanted.shows.find((text) => !has(text)), wanted.lacks.find(has)];
  const page = `The page ${typeof wanted.at === 'string' ? wanted.at : ''}${result.path}`;
  if (absent !== undefined) throw new Unmet(`${page} does not show "${absent}".`, { moment });
  if (present !== undefined) throw new Unmet(`${page} shows "${present}", but must not.`, { moment });
  return result;
}

/** The workloads of these pods whose programs make no calls of their own. */
function unknownPrograms(run: MilestoneRun, pods: readonly string[]): readonly KubeObject[] {
  const reached = run.workloads.filter((workload) => run.podsOf(workload).some((pod) => pods.includes(keyOf(pod))));
  const isUnknown = ({ container }: PlacedContainer): boolean =>
    imageOf(container, run.application.around).traits?.isUnlisted === true;
  return reached.filter(({ containers }) => containers.some(isUnknown)).map(({ object }) => object);
}

function served(run: MilestoneRun, wanted: Visit): Answered {
  const answered = answerTo(run, orderFor(run, wanted));
  countCustomer(run, answered);
  if (isServed(answered)) return answered;
  throw new Unmet(`A request for ${wanted.path} failed. ${whyLost(run, answered)}`, {
    moment: answered.moment,
    endsCheck: true,
  });
}

function podsOn({ pod, calls = [] }: LoggedRequest): readonly string[] {
  return [pod, ...calls.flatMap(podsOn)];
}
