// The caption while the cluster has no problem: what the newest request led to, or the state of all workloads.
import { ACTION_NAMES } from '../../lab-cluster/base/text/object-actions.ts';
import type { Episode, LoopRow, SpanRow } from '../../lab-cluster/index.ts';
import { type Caption, plainCaption } from './caption.ts';
import { calmText, doubtText } from './application-caption.ts';
import { shownApplication } from './application.ts';
import { isOwn, isSystem, loopObject } from './loops.ts';
import type { Picture } from './picture.ts';
import { podLook, podObject, rollouts } from './pods.ts';
import { endOf, isOpen, sentRequests } from './episodes.ts';
import { markedText } from './steps.ts';
import { asAssumed, ownAssumptions } from './verdicts.ts';
import type { ViewData } from './view-data.ts';
import { allWorkloads, nameOf, plural, span } from './format.ts';

/** A request that ended longer ago is no news: then the caption describes the whole cluster. */
const newsUs = 60_000_000;

export function outcomeCaption(view: ViewData): Caption {
  const { picture, episode } = view;
  const own = picture.loops.filter(isOwn);
  const waiting = own.find(({ health }) => health === 'waiting');
  // A status shows a failure, but no verdict does: the failure is new, may pass, or is a limit of the simulation.
  const failing =
    own.find(({ healthReason }) => healthReason !== '') ??
    [...picture.pods.values()].find(
      (pod) => pod.health === 'broken' && !isSystem(pod) && !own.some(({ key }) => key === pod.workload),
    );
  if (failing !== undefined) {
    const text = `So far, **${failing.name}** has the status ${failing.healthReason}.`;
    return { ...plainCaption, icon: failing.isAssumed ? 'assumed' : 'clock', text };
  }
  const [rollout] = [...rollouts(picture.pods.values())].filter(([workload]) =>
    own.some(({ key }) => key === workload),
  );
  if (rollout !== undefined && (waiting === undefined || waiting.key === rollout[0])) {
    const text = `**${nameOf(rollout[0])}** is rolling out: ${rollout[1]}. Pods of the old version are grey.`;
    return { ...plainCaption, icon: 'clock', text };
  }
  if (waiting !== undefined) {
    const hasPods = [...picture.pods.values()].some(({ workload }) => workload === waiting.key);
    return { ...plainCaption, icon: 'clock', text: progressText(waiting, { hasPods }) };
  }
  // The next object of a file may still repair it, so it is no problem yet. But nothing may say "ready" meanwhile.
  const unsettled = picture.problems?.[0];
  if (unsettled !== undefined) {
    return { ...plainCaption, icon: 'clock', text: `So far, **${unsettled.title}** ${unsettled.state}.` };
  }
  const doubt = doubtText(view);
  if (doubt !== undefined) return { ...plainCaption, icon: 'warning', text: doubt };
  // After a repair, the state of the application matters more than the last step of a controller.
  const outcome =
    episode !== undefined && hasNews(view) && episode.root !== view.repaired?.root
      ? outcomeOf(view, episode)
      : undefined;
  if (outcome === undefined || episode === undefined) {
    return summary(view, withoutSupporting(own));
  }
  const written = new Set(sentRequests(episode).map(({ object }) => withoutScale(object)));
  const isAssumed = outcome.tone === 'ok' && picture.assumptions?.some(({ object }) => written.has(object)) === true;
  // etcd has really stored the object.
  const lastStep =
    view.flow?.root === episode.root ? view.flow.steps.findLast(({ isVerdict }) => !isVerdict) : undefined;
  const isStored = lastStep?.actors[0].part === 'etcd';
  if (isAssumed) return asAssumed({ ...outcome, caveat: undefined }, isStored ? 'Its effect' : 'This');
  return outcome.tone === 'ok' && outcome.caveat !== undefined ? { ...outcome, icon: 'half', tone: '' } : outcome;
}

export function hasNews({ episode, lab, withdrawn }: ViewData): boolean {
  if (episode?.root === withdrawn) return false;
  return (
    episode !== undefined && episode.root === lab?.newest && (isOpen(episode) || lab.timeUs - endOf(episode) < newsUs)
  );
}

/** An ingress controller is no part of the user's application, unless the cluster runs nothing else. */
function withoutSupporting(rows: readonly LoopRow[]): readonly LoopRow[] {
  const own = rows.filter(({ isSupporting }) => isSupporting !== true);
  return own.length > 0 ? own : rows;
}

/**
 * All of the user's workloads are ready. The tick also needs endpoints and an address for every Service, and a result
 * without assumptions.
 */
function summary(view: ViewData, own: readonly LoopRow[]): Caption {
  const { lab, picture, lesson } = view;
  // The diagram arrives on its own, and may be ahead of the picture.
  const cards = own.length === 0 ? shownApplication(view)?.diagram.cards : undefined;
  if (cards?.some((card) => card.kind === 'Deployment' && card.presence === 'exists' && !isSystem(card)))
    return { ...plainCaption, icon: 'clock', text: 'Reading the state of your workloads…' };
  const assumed = own.filter(({ isAssumed }) => isAssumed).length;
  const others = assumed > 0 ? [] : ownAssumptions(picture);
  const empty = picture.services.filter(
    (row) => !isSystem(row) && row.type !== 'ExternalName' && row.readyEndpoints === 0,
  );
  const pending = picture.services.filter(
    (row) => row.type === 'LoadBalancer' && row.externalIp === '' && !empty.includes(row),
  );
  const notes = [
    ...(pending[0] === undefined
      ? []
      : [`${named(`Service ${pending[0].name}`, pending.length, 'has', 'have')} no external address yet.`]),
    ...(empty[0] === undefined
      ? []
      : [`${named(`Service ${empty[0].name}`, empty.length, 'has', 'have')} no ready endpoints.`]),
    ...(others[0] === undefined ? [] : [`${named(others[0].title, others.length, 'is', 'are')} only assumed to work.`]),
  ];
  const calm =
    lab?.idle !== true ? 'The cluster is still working.' : assumed > 0 ? '' : 'The cluster has what you asked for.';
  const usual = own.length > 0 ? calm : lesson === undefined ? 'Apply a file to see what happens.' : '';
  const inApplication = calmText(view, own, assumed);
  const text = (
    inApplication === undefined ? [readyText(own, assumed), notes.join(' ') || usual] : [inApplication, ...notes]
  )
    .join(' ')
    .trim();
  if (assumed > 0 || others.length > 0) {
    return { ...plainCaption, icon: 'assumed', text };
  }
  return {
    ...plainCaption,
    ...(empty.length + pending.length > 0 ? { icon: 'balancer' } : { icon: 'check', tone: 'ok' }),
    text,
  };
}

function readyText(own: readonly LoopRow[], assumed: number): string {
  if (own.length <= 1) {
    return own[0] === undefined
      ? 'The cluster is ready.'
      : `**${own[0].name}** is ready${assumed > 0 ? ', but that is **assumed**' : ''}.`;
  }
  return `${allWorkloads(own.length)} are ready${assumed === 0 ? '' : `, **${assumed === own.length ? 'all' : assumed} of them assumed**`}.`;
}

/** `**Service web** has`, or `**Service web** and 2 more have`. */
function named(first: string, count: number, one: string, several: string): string {
  return `**${first}** ${count === 1 ? one : `and ${count - 1} more ${several}`}`;
}

function progressText({ name, actual, desired }: LoopRow, { hasPods }: { readonly hasPods: boolean }): string {
  if (actual > desired) return `**${name}** is scaling down from ${plural(actual, 'pod')} to ${desired}.`;
  if (actual === desired) return `**${name}** is updating its pods.`;
  if (actual === 0 && !hasPods) return `**${name}** wants ${plural(desired, 'pod')}, and has none yet.`;
  if (desired === 1) return `**${name}** is starting: its pod is not ready yet.`;
  return `**${name}** is starting: ${actual} of ${plural(desired, 'pod')} ${actual === 1 ? 'is' : 'are'} ready.`;
}

/** What the newest request led to. */
function outcomeOf({ picture, flow }: ViewData, episode: Episode): Caption | undefined {
  const inputs = episode.spans.filter(({ kind }) => kind === 'input');
  if (inputs.length > 0 && inputs.every(({ verb }) => verb === 'dry-run')) {
    const text = 'The API server would accept this. It was a dry run, so nothing changed.';
    return { ...plainCaption, icon: 'check', text };
  }
  // The state of all workloads and calls says what traffic does.
  if (/^(?:send|stop|stop all) traffic/.test(episode.title)) return undefined;
  const objects = sentRequests(episode).map(({ object }) => object);
  const workloads = picture.loops.map(loopObject).filter((workload) => objects.includes(workload));
  // No single workload is the result of a file with several.
  if (episode.writes !== undefined && (workloads.length > 1 || episode.truncated)) {
    return undefined;
  }
  const object = (episode.writes && workloads[0]) ?? objects[0] ?? episode.spans[0]?.object ?? '';
  const outcome =
    lossOutcome(flow, episode) ??
    workloadOutcome(picture, episode, withoutScale(object)) ??
    serviceOutcome(picture, object) ??
    entranceOutcome(picture, object) ??
    replacementOutcome(picture, episode, object) ??
    recoveredOutcome(flow, episode);
  if (outcome !== undefined) {
    return outcome;
  }
  const steps = flow?.root === episode.root ? flow.steps : [];
  // The step before a plain result says more, such as why a request was refused.
  const last = steps.findLast(({ isVerdict, name }) => !isVerdict || name !== 'Result');
  const headline = flow?.changes?.length ? flow.headline : undefined;
  // The user's own step, such as a login, is not a result. "Repeated this" needs the steps before it.
  if (
    last === undefined ||
    (headline === undefined && last.isFailed !== true && (last.actors[0].part === 'you' || last.name === 'Repeat'))
  ) {
    return undefined;
  }
  // A pod without a workload may still be starting.
  const isStarting = [...picture.pods.values()].some(
    (pod) => podObject(pod) === object && podLook(pod) !== 'ready' && podLook(pod) !== 'ended',
  );
  const unfailed =
    isStarting || last.name === 'Waiting' ? ({ icon: 'clock' } as const) : ({ icon: 'check', tone: 'ok' } as const);
  const look =
    last.isFailed === true || episode.spans.some(isFailedCommand)
      ? ({ icon: 'terminal', tone: 'bad' } as const)
      : unfailed;
  return {
    ...plainCaption,
    ...look,
    text: markedText(headline?.sentence ?? last.summary ?? last.sentence),
    caveat: steps.at(-1)?.caveat ?? last.caveat,
  };
}

/** Ready pods do not show that their data is gone. */
function lossOutcome(flow: ViewData['flow'], episode: Episode): Caption | undefined {
  const hasLoss =
    flow?.root === episode.root && flow.changes?.some(({ about, type }) => about === 'data' && type === 'lost');
  const headline = hasLoss ? flow.headline : undefined;
  return headline && { ...plainCaption, icon: 'warning', text: markedText(headline.sentence), caveat: headline.caveat };
}

function withoutScale(object: string): string {
  return object.replace(/^((?:[^/]+\/){2}[^/]+)\/scale$/, '$1');
}

/** The code of a runtime's step is the exit code of a process. */
function isFailedCommand({ kind, verb, code }: SpanRow): boolean {
  return kind === 'runtime' && verb === 'exec' && code > 0;
}

function workloadOutcome({ loops }: Picture, episode: Episode, object: string): Caption | undefined {
  const loop = loops.find((row) => loopObject(row) === object);
  if (loop === undefined) {
    return undefined;
  }
  const { name, desired } = loop;
  const pods =
    desired === 1
      ? 'Its pod is running'
      : desired === 2
        ? 'Both pods are running'
        : `All ${plural(desired, 'pod')} are running`;
  const later = delayText(episode, loop);
  const texts: Readonly<Record<string, string>> = {
    Job: `Job **${name}** is complete${later}.`,
    CronJob: `CronJob **${name}** is stored. It creates Jobs on schedule.`,
  };
  const text =
    texts[loop.kind] ??
    (desired === 0 ? `**${name}** is scaled to zero pods.` : `**${name}** is ready. ${pods}${later}.`);
  return { ...plainCaption, icon: 'check', tone: 'ok', text };
}

/**
 * The time until the last step about a pod of the workload. Empty if the request left its pods alone, or its last steps
 * are missing.
 */
function delayText({ spans, startUs, truncated }: Episode, { namespace, name }: LoopRow): string {
  if (truncated) return '';
  const ends = spans
    .filter(({ kind, background }) => !background && kind !== 'watch')
    .flatMap(({ object, endUs }) => (object.startsWith(`pods/${namespace}/${name}-`) && endUs >= 0 ? [endUs] : []));
  return ends.length === 0 ? '' : `, ${span(Math.max(...ends) - startUs)} after your request`;
}

/** A step failed on the way, such as a probe, so the verdict gets no tick. */
function recoveredOutcome(flow: ViewData['flow'], episode: Episode): Caption | undefined {
  const steps = flow?.root === episode.root ? flow.steps : [];
  const verdict = steps.find(({ isVerdict, isFailed }) => isVerdict && !isFailed);
  if (verdict === undefined || steps.at(-2)?.isFailed || !steps.some(({ isFailed }) => isFailed)) return undefined;
  return { ...plainCaption, icon: 'warning', text: markedText(verdict.sentence), caveat: verdict.caveat };
}

/** After the user deleted a pod, its controller creates another one. */
function replacementOutcome({ pods }: Picture, episode: Episode, object: string): Caption | undefined {
  if (!episode.title.startsWith('delete ') || !object.startsWith('pods/')) {
    return undefined;
  }
  const scheduled = episode.spans.find((span) => span.kind === 'decide' && span.object !== object);
  const pod = [...pods.values()].find((row) => podObject(row) === scheduled?.object);
  if (pod === undefined) {
    return undefined;
  }
  const text = `You deleted **${nameOf(object)}**. A controller created **${pod.name}** in its place.`;
  return { ...plainCaption, icon: 'pod', tone: pod.ready && pod.isAssumed !== true ? 'ok' : '', text };
}

function entranceOutcome({ entrance }: Picture, object: string): Caption | undefined {
  if (!object.startsWith('ingresses/') || object !== entrance?.object) return undefined;
  return {
    ...plainCaption,
    icon: 'balancer',
    tone: 'ok',
    text: `**Ingress ${nameOf(object)}** has an address from its controller.`,
  };
}

function serviceOutcome({ services }: Picture, object: string): Caption | undefined {
  const service = services.find((row) => `services/${row.namespace}/${row.name}` === object);
  if (service === undefined) {
    return undefined;
  }
  const { namespace, name, readyEndpoints } = service;
  const isPending = service.type === 'LoadBalancer' && service.externalIp === '';
  const text =
    readyEndpoints > 0 ? `sends its traffic to ${plural(readyEndpoints, 'pod')}.` : 'has no ready pod behind it.';
  return {
    ...plainCaption,
    icon: 'balancer',
    tone: readyEndpoints > 0 && !isPending ? 'ok' : '',
    text: `**Service ${name}** ${text}${isPending ? ' It has no external address yet.' : ''}`,
    offer: {
      label: ACTION_NAMES.sendPacket,
      do: 'sendRequest',
      order: { service: `${namespace}/${name}`, browser: 'page' },
    },
  };
}
