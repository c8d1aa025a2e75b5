// Judges an object, or the answer to a request: how bad it is, why, and whether a real cluster would surely give it
// too.
import type { Pod } from '../../api/core/pod/types.ts';
import { INGRESS_NGINX } from '../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../api/networking/ingress/types.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import { INVENTED } from '../../api/shared/object/stand-in.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { failureOf } from '../../cluster/observe/requests/request-failure.ts';
import type { LoggedRequest } from '../../components/network/logged-request.ts';
import { HIDDEN } from '../../explain/judge/hidden-secrets.ts';
import { failureAt, type RequestFailure } from '../../explain/judge/request/judge-request.ts';
import { objectNamed } from '../../explain/judge/request/failed-call.ts';
import {
  isOfRedirect,
  redirectLoop,
  redirectToClosedPort,
  redirectToClusterName,
} from '../../explain/judge/request/redirects.ts';
import type { WhySource } from '../../explain/judge/question.ts';
import { startAssumptionsOf } from '../../explain/judge/records/start-assumptions.ts';
import { requestRestsOnPlaceholder } from '../../explain/judge/settled/placeholder-doubt.ts';
import { type InstalledFiles, type Ruled, rulingOn } from '../../explain/judge/settled/ruling.ts';
import { objectsBehind } from '../../manifests/application/links/objects-behind.ts';
import type { Application } from '../../manifests/application/application.ts';
import { controllerWorkloads } from '../../manifests/application/ingress-controller.ts';
import type { ClientLogin } from '../../manifests/application/logins.ts';
import { kindKeyOf } from '../../manifests/application/surroundings.ts';
import { traefikOf } from '../../manifests/application/traefik.ts';
import type { RequestCause } from '../../pictures/request/cause-types.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';
import { parseUrl } from '../../unix/http/url.ts';
import type { ServerFault } from '../../unix/network.ts';
import { absentSiteFolder, whenSiteIsEmpty } from './empty-site.ts';
import type { CallProbe, EntranceProbe, Probe } from './probes.ts';
import type { Answer } from './requests.ts';
import { shownRedirect } from './shown-redirect.ts';
import { isDown } from '../../explain/judge/settled/workload-state.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { storeKeyOf } from './waiting.ts';

/**
 * `unverified`: a status from 400 to 499, which a sound server may give, a redirect out of the cluster, or a needless
 * password.
 */
export const GRADES = ['good', 'unverified', 'failed'] as const;
type Grade = (typeof GRADES)[number];

/** Where a request entered the application, or the workload that made the call. */
type Sender = Pick<EntranceProbe, 'type' | 'object'> | CallProbe;

export interface Failure {
  readonly cause: RequestCause;
  /** The request itself, or the call below it that has failed. */
  readonly call: LoggedRequest;
  /** The cause as a clause without an end. */
  readonly because: string;
  /** The field to correct, as far as it is known. */
  readonly place: { readonly object: KubeObject; readonly path: Path };
  /**
   * A proven failure makes the application broken. Any other one depends on the real program or cluster, and is an open
   * question.
   */
  readonly certainty: 'proven' | 'unproven';
}

/** Their simulated side is not the user's: a proxy's namespace, a client's address, a certificate, or the internet. */
const OF_SIMULATION = [
  'policy-drop',
  'source-range',
  'tls-failed',
  'no-controller',
  'wrong-class',
  'outside-host',
  'other-resolver',
];

/** What the judge says about a stored object, now or at an earlier instant. Undefined if it is gone. */
export function ruledOn(cluster: Cluster, key: string, files?: InstalledFiles, timeUs?: number): Ruled | undefined {
  const [object, why] = [cluster.objectAt(key, timeUs), cluster.why(key, timeUs)];
  return object && why && { object, why, ruling: rulingOn(object, why, cluster.whySource(timeUs), files) };
}

/**
 * The same, but a workload that is gone is judged as it was before its deletion began. A Job's TTL or a hook's delete
 * policy can remove it the moment it ends. Undefined if etcd has compacted that version.
 */
export function lastRuledOn(cluster: Cluster, key: string, files?: InstalledFiles): Ruled | undefined {
  if (cluster.objectAt(key) !== undefined) return ruledOn(cluster, key, files);
  const last = cluster.parts.store
    .versionsOf(key)
    .findLast(({ value }) => value !== undefined && value.metadata.deletionTimestamp === undefined);
  return last?.value && workloadOf(last.value) && ruledOn(cluster, key, files, last.timeUs);
}

export function requestOf({ last }: Answer): LoggedRequest {
  return last.record.first.request;
}

export function gradeOf(answer: Answer): Grade {
  const { result, loss, fault } = requestOf(answer);
  if (answer.unfollowed !== undefined) return answer.unfollowed.reason === 'outside' ? 'unverified' : 'failed';
  if (isRuleIgnored(requestOf(answer))) return 'failed';
  if (result?.status.startsWith('4') || isNeedlessPassword(fault)) return 'unverified';
  const isRefused = fault?.type === 'login' || fault?.type === 'database';
  return loss !== undefined || result?.failure || isRefused ? 'failed' : 'good';
}

/**
 * Whether the answer counts against the application by itself. A call without a connection doesn't, as the program may
 * never make it.
 */
function isFailure({ type }: Probe, answer: Answer): boolean {
  const { fault } = requestOf(answer);
  return isNeedlessPassword(fault) || (gradeOf(answer) === 'failed' && (type === 'entrance' || fault !== undefined));
}

/**
 * Traefik answers 404 where a rule matches that it cannot use. Another scheme may work, and few controllers ignore a
 * default backend.
 */
function isRuleIgnored({ result, choice, calls = [], fault }: LoggedRequest): boolean {
  const mayWork =
    fault?.type === 'setting' && (fault.setting === 'other entry point' || fault.setting === 'default backend');
  return result?.status.startsWith('404') === true && choice?.backend !== undefined && calls.length === 0 && !mayWork;
}

/**
 * The Service that has answered in place of the one that the asked rule of an Ingress names. A canary shares its rule
 * on purpose.
 */
export function unexpectedBackend({ object, entrance }: EntranceProbe, { sent: [first] }: Answer): string | undefined {
  const { backend, weight, route, match } = first.record.first.request.choice ?? {};
  const isCanary =
    weight !== undefined || `${INGRESS_NGINX.annotationPrefix}canary` in (object.metadata.annotations ?? {});
  // An Exact rule and a Prefix rule can have the same path, and so the same first request.
  const isTwin = route?.key === keyOf(object) && match?.path === entrance.request.path;
  if (object.kind !== 'Ingress' || typeof backend !== 'string' || entrance.detail === '' || isCanary || isTwin)
    return undefined;
  return backend === `${object.metadata.namespace}/${entrance.detail}` ? undefined : backend.replace(/^.*\//, '');
}

function isNeedlessPassword(fault: ServerFault | undefined): boolean {
  return fault?.type === 'login' && fault.reason === 'needless password';
}

/** In a few words, such as `200 OK`, `refused` or `connected`. */
export function answerText(answer: Answer): string {
  const { result, loss, fault } = requestOf(answer);
  if (answer.unfollowed?.reason === 'loop') return 'redirect loop';
  if (answer.unfollowed?.reason === 'cluster-name') return 'dead redirect';
  if (loss?.type === 'noPort') return 'refused';
  if (result?.status) return result.status;
  if (fault?.type === 'login' || fault?.type === 'database') return 'login refused';
  return result === undefined ? 'timed out' : result.failure || 'connected';
}

/**
 * Undefined for a good answer, for a redirect out of the cluster, and for a call that only kubelab's own guesses have
 * spoilt.
 */
export function failureIn(cluster: Cluster, probe: Probe, answer: Answer): Failure | undefined {
  const found = causeOf(cluster, answer);
  if (found === undefined) return undefined;
  if (probe.type === 'call' && isOfGuess(probe, found, cluster.parts.application.at(found.call.startUs)))
    return undefined;
  return judged(cluster, probe, found, gradeOf(answer));
}

/**
 * The failure, if it counts against the application. Most answers from 400 to 499 don't, as only the real program knows
 * its paths and users.
 */
export function countedFailure(cluster: Cluster, probe: Probe, answer: Answer): Failure | undefined {
  if (gradeOf(answer) === 'good') return undefined;
  const failure = failureIn(cluster, probe, answer);
  if (failure === undefined || isFailure(probe, answer) || lacksRewrite(failure)) return failure;
  const folder = failure.cause.type === 'no-page' ? absentSiteFolder(cluster, failure.call) : undefined;
  if (folder !== undefined) {
    const because = `the server looks for its start page in ${folder}, but neither its image nor a volume has one there`;
    return { ...failure, because, certainty: 'unproven' };
  }
  const when = failure.cause.type === 'empty-volume' ? whenSiteIsEmpty(cluster, failure.call) : undefined;
  return when && { ...failure, certainty: when === 'always' ? 'proven' : 'unproven' };
}

/** The Ingress has asked for a rewrite that its controller ignores. */
export function lacksRewrite({ cause }: Failure): boolean {
  return cause.type === 'path-not-rewritten' && cause.blames === 'application';
}

/** The same for a request of steady traffic that has failed at this Service. */
export function failureOfTraffic(cluster: Cluster, service: KubeObject, request: LoggedRequest): Failure | undefined {
  const found = failureOf(cluster, request, cluster.whySource(request.startUs));
  return found && judged(cluster, { type: 'entrance', object: service }, found, 'failed');
}

function judged(cluster: Cluster, probe: Sender, found: RequestFailure, grade: Grade): Failure {
  const { cause, call } = found;
  const blamed = cause.fix && cluster.objectAt(cause.fix.place.object, call.startUs);
  const path = probe.type === 'call' ? (probe.login?.path ?? probe.address.setting.path) : [];
  const place = cause.fix && blamed ? { object: blamed, path: cause.fix.place.path } : { object: probe.object, path };
  const because = sentenceText(found.because ?? cause.sentence);
  const isSure =
    isProven(probe, grade, found, cluster.whySource(call.startUs)) && !hasDoubtfulPods(cluster, probe, call);
  return { cause, call, because, place, certainty: isSure ? 'proven' : 'unproven' };
}

/** Whether the request depends on pods that fail here, but might work with their real program or cluster. */
function hasDoubtfulPods(cluster: Cluster, probe: Sender, { startUs }: LoggedRequest): boolean {
  const model = cluster.parts.application.at(startUs);
  const workloads = objectsBehind(objectIn(model, probe), model).filter(
    (each) => workloadOf(each) !== undefined && isDown(each),
  );
  const rulings = workloads.flatMap(
    (each) => ruledOn(cluster, storeKeyOf(cluster, each), undefined, startUs)?.ruling ?? [],
  );
  return rulings.some(({ state, restsOnPlaceholder }) => restsOnPlaceholder || state === 'uncertain');
}

/** The judge's cause of an answer that is not good. */
export function causeOf(cluster: Cluster, answer: Answer): RequestFailure | undefined {
  const { sent, last, unfollowed } = answer;
  const call = requestOf(answer);
  if (unfollowed?.reason === 'loop')
    return failureAt(call, redirectLoop(sent.map(({ url }) => shownRedirect(cluster, answer, url))));
  if (unfollowed?.reason === 'cluster-name')
    return failureAt(call, redirectToClusterName(shownRedirect(cluster, answer, unfollowed.url)));
  if (sent.length > 1 && call.loss?.type === 'noPort') {
    const route = sent.at(-2)?.record.first.request.choice?.route;
    const [url, port = 0] = [shownRedirect(cluster, answer, last.url), parseUrl(last.url)?.port];
    const isPortHidden = last.url.includes(`:${port}`) && !url.includes(`:${port}`);
    return failureAt(call, redirectToClosedPort(url, isPortHidden ? HIDDEN : String(port), route?.kind));
  }
  return failureOf(cluster, call, cluster.whySource(call.startUs));
}

/**
 * A clause that names the policies that have dropped a call, if any have. The judge leaves these names to the picture.
 */
export function droppingPolicies({ parts }: Cluster, { loss }: LoggedRequest): readonly string[] {
  if (loss?.type !== 'policy') return [];
  const pod = parts.store.listAt<Pod>('pods').find(({ status }) => status.podIP === loss.address);
  const target = pod === undefined ? loss.address : `pod ${keyOf(pod)}`;
  return [`no ${loss.side} rule of ${loss.policies.join(' or ')} lets it reach port ${loss.port} of ${target}`];
}

function isOfGuess(probe: CallProbe, { cause, call }: RequestFailure, model: Application): boolean {
  if (probe.login !== undefined && call.fault !== undefined) return probe.login.evidence === 'guessed';
  return cause.type === 'unknown' || restsOnInventedContent(objectIn(model, probe), model);
}

function objectIn({ around }: Application, { object }: Sender): KubeObject {
  return around.named({ kind: kindKeyOf(object), ...object.metadata })[0] ?? object;
}

function restsOnInventedContent(object: KubeObject, model: Application): boolean {
  const involved = [object, ...controllerWorkloads(object, model.around)].flatMap((each) => objectsBehind(each, model));
  return involved.some(({ metadata }) => metadata.annotations?.[INVENTED] !== undefined);
}

function isProven(probe: Sender, grade: Grade, { cause, call }: RequestFailure, source: WhySource): boolean {
  const { type } = cause;
  const model = source.application();
  if (probe.type === 'call' && probe.login !== undefined && call.fault !== undefined)
    return isLoginProven(probe.login, call.fault, model);
  const object = objectIn(model, probe);
  if (type === 'unknown' || restsOnInventedContent(object, model)) return false;
  if (isOfRedirect(cause)) return !startAssumptionsOf(object, source).some(({ name }) => name === 'ignored-setting');
  if (probe.type === 'call' && probe.address.use === 'mention') return false;
  if (isOfGuessedController(call, object, model)) return false;
  if (type === 'policy-drop' && isSentBy(call, objectsBehind(object, model), model)) return true;
  // The real client may know the password, or have an address that is allowed.
  if (type === 'server-setting' && grade === 'unverified') return false;
  return !OF_SIMULATION.includes(type) && !requestRestsOnPlaceholder(object, probe.type, cause, source);
}

/** Other controllers don't have the settings of Traefik, and nothing in the files has asked for it. */
function isOfGuessedController({ choice, fault }: LoggedRequest, entry: KubeObject, { around }: Application): boolean {
  const isOfProxy = choice !== undefined && fault?.type === 'setting' && entry.kind === 'Ingress';
  return isOfProxy && traefikOf(entry as Ingress, around)?.isGuessed === true;
}

function isLoginProven({ evidence }: ClientLogin, fault: ServerFault, { around }: Application): boolean {
  // Many programs create their database, and some Redis clients ignore the error for a needless password.
  if (evidence === 'likely' || fault.type !== 'login' || isNeedlessPassword(fault)) return false;
  // A Job or an init container may create a user.
  const setsUp = ({ spec }: Pod): boolean => spec.restartPolicy !== 'Always' || Boolean(spec.initContainers?.length);
  return fault.reason !== 'unknown user' || !around.ofKind<Pod>('Pod').some(setsUp);
}

function isSentBy({ from }: LoggedRequest, workloads: readonly KubeObject[], { around }: Application): boolean {
  const sender = from.kind === 'pod' ? objectNamed('Pod', from.pod, around) : undefined;
  return sender !== undefined && workloads.includes(around.topOwner(sender));
}
