// The input that starts or stops steady traffic. A client outside the cluster sends it where it can, otherwise a new
// Deployment does.
import type { Status } from '../../api/shared/errors/status.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import type { Context } from '../../base/sim/sim.ts';
import { counted, listed } from '../../base/text/phrases.ts';
import { steadyUrlText } from '../../unix/http/steady-request.ts';
import type { Action, ClusterParts } from '../cluster-types.ts';
import { insideSenders, SENDER_LABEL, senderManifest, senderName } from './inside-sender.ts';
import { outsideSenders, type StartOrder, startOutside, stopOutside } from './outside-sender.ts';
import { planTraffic, type TrafficPlan } from './traffic-plan.ts';
import type { TrafficOrder, TrafficOutcome, TrafficRow } from './traffic-types.ts';
import { type Load, loadOfOrder, runningLoads, startLoad, stopLoad } from './workload-load.ts';

const DEFAULT_RATE = 10;
const MAX_RATE = 50;
export const MAX_SENDERS = 10;
const MAX_REHEARSED_TARGETS = 100;

type Answer = (outcome: TrafficOutcome) => void;

interface Start {
  readonly order: StartOrder;
  readonly target: KubeObject;
  readonly plan: TrafficPlan;
}

export function trafficAction(order: TrafficOrder): Action<TrafficOutcome> {
  const isStart = order.action === 'start';
  const object = typeof order.target === 'string' ? order.target : '';
  const startVerb = order.cpuMs === undefined ? 'send traffic to' : 'put load on';
  return {
    type: 'action',
    title: `${isStart ? 'start' : 'end'} of traffic`,
    verb: isStart ? startVerb : object === '' ? 'stop all traffic' : 'stop traffic to',
    object,
    traffic: order,
    run: (parts, ctx, answer) => (isStart ? start(parts, ctx, order, answer) : stop(parts, ctx, object, answer)),
  };
}

/** The outcome of an order that would change nothing. Callers ask first, so that it does not become an input. */
export function outcomeWithoutChange(parts: ClusterParts, order: TrafficOrder): TrafficOutcome | undefined {
  if (order.action === 'start') {
    const checked = checkStart(parts, order);
    return 'lines' in checked ? checked : undefined;
  }
  if (runningTraffic(parts).some(({ target }) => target === (order.target ?? target))) return undefined;
  return {
    lines: [`No traffic runs${order.target === undefined ? '' : ` to ${nameIn(order.target)}`}.`],
    isRejected: false,
  };
}

export function runningTraffic({ machines, store }: Pick<ClusterParts, 'machines' | 'store'>): readonly TrafficRow[] {
  const outside = [...outsideSenders(machines).byTarget].map(([target, { order, plan }]) => ({
    target,
    text:
      plan === undefined
        ? `A client outside the cluster waits for the address of ${nameIn(target)}.`
        : outsideText(order, plan),
  }));
  const loads = runningLoads(machines).map((load) => ({ target: load.target, text: loadText(load) }));
  return [...outside, ...loads, ...insideSenders(store).map(({ target, text }) => ({ target, text }))];
}

/** Returns a sentence if a field is wrong. Orders also come from files. */
export function startOrderOf({
  target,
  perSecond = DEFAULT_RATE,
  path,
  port,
  morePorts,
  isRehearsal,
}: TrafficOrder): StartOrder | string {
  if (typeof target !== 'string') return 'Name a Service, an Ingress, a Gateway or an HTTPRoute.';
  if (!Number.isInteger(perSecond) || perSecond < 1 || perSecond > MAX_RATE)
    return `The rate is 1 to ${MAX_RATE} requests a second.`;
  if (path !== undefined && (typeof path !== 'string' || !/^\/[!-~]{0,200}$/.test(path)))
    return 'The path begins with /, and has at most 200 ASCII characters without spaces.';
  return {
    action: 'start',
    target,
    perSecond,
    ...(path !== undefined && { path }),
    ...(typeof port === 'number' && { port }),
    ...(isRehearsal === true && { isRehearsal }),
    ...(isRehearsal === true && Array.isArray(morePorts) && { morePorts }),
  };
}

function checkLoad({ store, machines }: ClusterParts, given: TrafficOrder): Load | TrafficOutcome {
  const load = loadOfOrder(given);
  if (typeof load === 'string') return rejected(load);
  if (store.objectAt(load.target) === undefined) return rejected(`The cluster has no ${load.target}.`);
  const others = runningLoads(machines).filter(({ target }) => target !== load.target);
  return others.length < MAX_SENDERS
    ? load
    : rejected(`${MAX_SENDERS} workloads have a load, which is the limit. Stop one first.`);
}

function checkStart(parts: ClusterParts, given: TrafficOrder): Start | Load | TrafficOutcome {
  if (given.cpuMs !== undefined) return checkLoad(parts, given);
  const order = startOrderOf(given);
  if (typeof order === 'string') return rejected(order);
  const target = parts.store.objectAt(order.target);
  if (target === undefined) return rejected(`The cluster has no ${order.target}.`);
  const running = runningTraffic(parts);
  const same = running.find((row) => row.target === order.target);
  if (same !== undefined)
    return { lines: [`Traffic to ${nameIn(order.target)} runs already.`, same.text], isRejected: false };
  const most = order.isRehearsal ? MAX_REHEARSED_TARGETS : MAX_SENDERS;
  if (running.length >= most) return rejected(`Traffic runs to ${most} targets, which is the limit. Stop one first.`);
  const plan = planTraffic(parts, target, order);
  return typeof plan === 'string' ? rejected(plan) : { order, target, plan };
}

function start(parts: ClusterParts, ctx: Context, given: TrafficOrder, answer: Answer): void {
  const checked = checkStart(parts, given);
  if ('lines' in checked) return answer(checked);
  if ('cpuMs' in checked) {
    startLoad(parts, checked);
    return answer({ lines: [loadText(checked)], isRejected: false });
  }
  const { order, target, plan } = checked;
  if (plan.outside !== undefined || order.isRehearsal) {
    startOutside(parts, order, plan);
    return answer({ lines: [outsideText(order, plan)], isRejected: false });
  }
  const name = senderName(target);
  const { namespace } = target.metadata;
  const text = `Deployment ${name} ${sendsText(order, plan)}.`;
  const hasPolicies = parts.store
    .listAt('networkpolicies')
    .some(({ metadata }) => [namespace, plan.entry.metadata.namespace].includes(metadata.namespace));
  const lines = [
    text,
    `It runs in the namespace ${namespace}, because Service ${plan.entry.metadata.name} has no address outside the cluster.`,
    ...(hasPolicies ? [`NetworkPolicies apply to its pod, whose only label is ${SENDER_LABEL}=${name}.`] : []),
  ];
  const manifest = senderManifest(target, order, plan, text);
  const create = (): void =>
    parts.kubectl.send(ctx, { method: 'POST', path: deploymentsIn(namespace), body: manifest }, ({ code, body }) =>
      answer(
        code < 300
          ? { lines, isRejected: false }
          : rejected(`Cannot create Deployment ${name}: ${(body as Status).message}`),
      ),
    );
  // Quotas, LimitRanges and admission policies accept a Deployment, and then reject its pod.
  const { metadata, spec } = manifest.spec.template;
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, generateName: `${name}-` }, spec };
  const trial: ApiRequest = {
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/pods`,
    query: { dryRun: 'All' },
    body: pod,
  };
  parts.kubectl.send(ctx, trial, ({ code, body }) =>
    code < 300
      ? create()
      : answer(
          rejected(
            `Traffic to ${nameIn(order.target)} needs a pod in the namespace ${namespace}, but: ${(body as Status).message}`,
          ),
        ),
  );
}

/** An empty `wanted` stops all. */
function stop(parts: ClusterParts, ctx: Context, wanted: string, answer: Answer): void {
  const isWanted = (target: string): boolean => wanted === '' || target === wanted;
  const loaded = runningLoads(parts.machines).map(({ target }) => target);
  const outside = [...outsideSenders(parts.machines).byTarget.keys(), ...loaded].filter(isWanted);
  for (const target of outside) {
    stopOutside(parts.machines, target);
    stopLoad(parts, target);
  }
  const lines = outside.map((target) => `Traffic to ${nameIn(target)} has stopped.`);
  const inside = insideSenders(parts.store).filter(({ target }) => isWanted(target));
  let isRejected = false;
  if (inside.length === 0) return answer({ lines, isRejected });
  for (const { target, deployment } of inside) {
    const { namespace, name } = deployment.metadata;
    parts.kubectl.send(ctx, { method: 'DELETE', path: `${deploymentsIn(namespace)}/${name}` }, ({ code, body }) => {
      const isGone = code < 300 || code === 404;
      isRejected ||= !isGone;
      const done = `Traffic to ${nameIn(target)} stops: Deployment ${name} is deleted.`;
      lines.push(isGone ? done : `Cannot delete Deployment ${name}: ${(body as Status).message}`);
      if (lines.length === outside.length + inside.length) answer({ lines, isRejected });
    });
  }
}

function loadText({ target, perSecond, cpuMs }: Load): string {
  return `The ready pods of ${nameIn(target)} share ${counted(perSecond, 'request')} a second. Each is assumed to cost ${cpuMs} ms of CPU time.`;
}

function outsideText(order: StartOrder, plan: TrafficPlan): string {
  if (order.isRehearsal) return `The client of a rehearsal ${sendsText(order, plan)}.`;
  const addresses = new Set(plan.outside?.map(({ address, port }) => `${address}:${port}`));
  return `A client outside the cluster ${sendsText(order, plan)} at ${listed([...addresses])}.`;
}

function sendsText({ perSecond }: StartOrder, { urls }: TrafficPlan): string {
  const [verb, noun] = urls[0]?.scheme === 'tcp' ? ['opens', 'connection'] : ['sends', 'request'];
  return `${verb} ${perSecond} ${noun}${perSecond === 1 ? '' : 's'} a second to ${urls.map(steadyUrlText).join(', ')}`;
}

function deploymentsIn(namespace: string | undefined): string {
  return `/apis/apps/v1/namespaces/${namespace}/deployments`;
}

function nameIn(key: string): string {
  return key.slice(key.lastIndexOf('/') + 1);
}

function rejected(sentence: string): TrafficOutcome {
  return { lines: [sentence], isRejected: true };
}
