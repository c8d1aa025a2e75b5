// Judges an object, or the answer to a request: how bad it is, why, and whether a real cluster would surely give it too.
import type { Pod } from '../../api/core/pod/types.ts';
import { INGRESS_NGINX } from '../../api/networking/ingress/controllers.ts';
import type { Ingress } from '../../api/networking/ingress/types.ts';
import { keyOf, type KubeObject } from '../../api/shared/object/object.ts';
import { INVENTED } from '../../api/shared/object/stand-in.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { failureOf } from '../../cluster/observe/observe-request.ts';
import type { LoggedRequest } from '../../components/network/logged-request.ts';
import { failureAt, type RequestFailure } from '../../explain/judge/request/judge-request.ts';
import { objectNamed } from '../../explain/judge/request/failed-call.ts';
import { isOfRedirect, redirectLoop, redirectToClosedPort } from '../../explain/judge/request/redirects.ts';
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
import type { CallProbe, EntranceProbe, Probe } from './probes.ts';
import type { Answer } from './requests.ts';

/** `unverified`: a status from 400 to 499, which a sound server may give, a redirect out of the cluster, or a needless password. */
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
  /** `likely`: it depends on the real program or cluster. `unknown`: the simulation may well be at fault. */
  readonly certainty: 'proven' | 'likely' | 'unknown';
}

/** Their simulated side is not the user's: a proxy's namespace, a client's address, a certificate, or the internet. */
const OF_SIMULATION = ['policy-drop', 'source-range', 'tls-failed', 'no-controller', 'wrong-class', 'outside-host', 'other-resolver'];
/** An unknown program may have other pages, ports and protocols than its manifest shows. */
const OF_PROGRAM = ['no-page', 'path-not-rewritten', 'port-closed', 'wrong-protocol'];

/** What the judge says about a stored object, now or at an earlier instant. Undefined if it is gone. */
export function ruledOn(cluster: Cluster, key: string, files?: InstalledFiles, timeUs?: number): Ruled | undefined {
  const [object, why] = [cluster.objectAt(key, timeUs), cluster.why(key, timeUs)];
  return object && why && { object, why, ruling: rulingOn(object, why, cluster.parts.application.at(timeUs), files) };
}

export function requestOf({ last }: Answer): LoggedRequest {
  return last.record.first.request;
}

export function gradeOf(answer: Answer): Grade {
  const { result, loss, fault } = requestOf(answer);
  if (answer.unfollowed !== undefined) return answer.unfollowed.reason === 'loop' ? 'failed' : 'unverified';
  if (isRuleIgnored(requestOf(answer))) return 'failed';
  if (result?.status.startsWith('4') || isNeedlessPassword(fault)) return 'unverified';
  const isRefused = fault?.type === 'login' || fault?.type === 'database';
  return loss !== undefined || result?.failure || isRefused ? 'failed' : 'good';
}

/** Whether the answer counts against the application by itself. A call without a connection doesn't, as the program may never make it. */
export function isFailure({ type }: Probe, answer: Answer): boolean {
  const { fault } = requestOf(answer);
  return isNeedlessPassword(fault) || (gradeOf(answer) === 'failed' && (type === 'entrance' || fault !== undefined));
}

/** Traefik answers 404 where a rule matches that it cannot use. Another scheme may work, and few controllers ignore a default backend. */
function isRuleIgnored({ result, choice, calls = [], fault }: LoggedRequest): boolean {
  const mayWork = fault?.type === 'setting' && (fault.setting === 'other entry point' || fault.setting === 'default backend');
  return result?.status.startsWith('404') === true && choice?.backend !== undefined && calls.length === 0 && !mayWork;
}

/** The Service that has answered in place of the one that the asked rule of an Ingress names. A canary shares its rule on purpose. */
export function unexpectedBackend({ object, entrance }: EntranceProbe, { sent: [first] }: Answer): string | undefined {
  const { backend, weight, route, match } = first.record.first.request.choice ?? {};
  const isCanary = weight !== undefined || `${INGRESS_NGINX.annotationPrefix}canary` in (object.metadata.annotations ?? {});
  // An Exact rule and a Prefix rule can have the same path, and so the same first request.
  const isTwin = route?.key === keyOf(object) && match?.path === entrance.request.path;
  if (object.kind !== 'Ingress' || typeof backend !== 'string' || entrance.detail === '' || isCanary || isTwin) return undefined;
  return backend === `${object.metadata.namespace}/${entrance.detail}` ? undefined : backend.replace(/^.*\//, '');
}

function isNeedlessPassword(fault: ServerFault | undefined): boolean {
  return fault?.type === 'login' && fault.reason === 'needless password';
}

/** In a few words, such as `200 OK`, `refused` or `connected`. */
export function answerText(answer: Answer): string {
  const { result, loss, fault } = requestOf(answer);
  if (answer.unfollowed?.reason === 'loop') return 'redirect loop';
  if (loss?.type === 'noPort') return 'refused';
  if (result?.status) return result.status;
  if (fault?.type === 'login' || fault?.type === 'database') return 'login refused';
  return result === undefined ? 'timed out' : result.failure || 'connected';
}

/** Undefined for a good answer, and for a redirect out of the cluster. */
export function failureIn(cluster: Cluster, probe: Probe, answer: Answer): Failure | undefined {
  const found = causeOf(cluster, answer);
  return found && judged(cluster, probe, found, gradeOf(answer));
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
  return { cause, call, because, place, certainty: certaintyOf(probe, grade, found, cluster.parts.application.at(call.startUs)) };
}

/** The judge's cause of an answer that is not good. */
export function causeOf(cluster: Cluster, answer: Answer): RequestFailure | undefined {
  const { sent, last, unfollowed } = answer;
  const call = requestOf(answer);
  if (unfollowed?.reason === 'loop') return failureAt(call, redirectLoop(sent.map(({ url }) => url)));
  if (sent.length > 1 && call.loss?.type === 'noPort') {
    const route = sent.at(-2)?.record.first.request.choice?.route;
    return failureAt(call, redirectToClosedPort(last.url, parseUrl(last.url)?.port ?? 0, route?.kind));
  }
  return failureOf(cluster, call, cluster.whySource(call.startUs));
}

/** A clause that names the policies that have dropped a call, if any have. The judge leaves these names to the picture. */
export function droppingPolicies({ parts }: Cluster, { loss }: LoggedRequest): readonly string[] {
  if (loss?.type !== 'policy') return [];
  const pod = parts.store.listAt<Pod>('pods').find(({ status }) => status.podIP === loss.address);
  const target = pod === undefined ? loss.address : `pod ${keyOf(pod)}`;
  return [`no ${loss.side} rule of ${loss.policies.join(' or ')} lets it reach port ${loss.port} of ${target}`];
}

function certaintyOf(probe: Sender, grade: Grade, { cause, call }: RequestFailure, model: Application): Failure['certainty'] {
  const { type } = cause;
  if (probe.type === 'call' && probe.login !== undefined && call.fault !== undefined)
    return certaintyOfLogin(probe.login, call.fault, model);
  const [object = probe.object] = model.around.named({ kind: kindKeyOf(probe.object), ...probe.object.metadata });
  const behind = objectsBehind(object, model);
  const assumptions = model.assumptionsOf(object);
  const ofProxies = controllerWorkloads(object, model.around).flatMap((proxy) => objectsBehind(proxy, model));
  if (type === 'unknown' || [...behind, ...ofProxies].some(({ metadata }) => metadata.annotations?.[INVENTED] !== undefined))
    return 'unknown';
  if (isOfRedirect(cause)) return assumptions.some(({ name }) => name === 'ignored-setting') ? 'likely' : 'proven';
  if (probe.type === 'call' && probe.address.use === 'mention') return 'likely';
  if (isOfGuessedController(call, object, model)) return 'likely';
  if (type === 'policy-drop' && isSentBy(call, behind, model)) return 'proven';
  // The real client may know the password, or have an address that is allowed.
  if (type === 'server-setting' && grade === 'unverified') return 'likely';
  const dependsOnProgram = OF_PROGRAM.includes(type) && assumptions.some(({ about }) => about === 'image');
  return dependsOnProgram || OF_SIMULATION.includes(type) ? 'likely' : 'proven';
}

/** Other controllers don't have the settings of Traefik, and nothing in the files has asked for it. */
function isOfGuessedController({ choice, fault }: LoggedRequest, entry: KubeObject, { around }: Application): boolean {
  const isOfProxy = choice !== undefined && fault?.type === 'setting' && entry.kind === 'Ingress';
  return isOfProxy && traefikOf(entry as Ingress, around)?.isGuessed === true;
}

function certaintyOfLogin({ evidence }: ClientLogin, fault: ServerFault, { around }: Application): Failure['certainty'] {
  if (evidence === 'guessed') return 'unknown';
  // Many programs create their database, and some Redis clients ignore the error for a needless password.
  if (evidence === 'likely' || fault.type !== 'login' || isNeedlessPassword(fault)) return 'likely';
  // A Job or an init container may create a user.
  const setsUp = ({ spec }: Pod): boolean => spec.restartPolicy !== 'Always' || Boolean(spec.initContainers?.length);
  return fault.reason === 'unknown user' && around.ofKind<Pod>('Pod').some(setsUp) ? 'likely' : 'proven';
}

function isSentBy({ from }: LoggedRequest, workloads: readonly KubeObject[], { around }: Application): boolean {
  const sender = from.kind === 'pod' ? objectNamed('Pod', from.pod, around) : undefined;
  return sender !== undefined && workloads.includes(around.topOwner(sender));
}
