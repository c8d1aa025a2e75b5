// Cuts a check into the acts of its film. It only takes notes, so a check has the same result without it.
import type { Pod } from '../../../../api/core/pod/types.ts';
import { FilmRecorder, type SeenRequest } from '../../../../cluster/observe/film/film-recorder.ts';
import { workloadNameOf } from '../../../../cluster/observe/film/pod-footage.ts';
import { workloadOf } from '../../../../manifests/application/workload.ts';
import type {
  ActVerdict,
  Film,
  FilmAct,
  FilmEvent,
  FilmRequest,
  Footage,
  KeptData,
} from '../../../../pictures/film/film-types.ts';
import { podsAt } from '../../../../pictures/film/film-time.ts';
import { toText } from '../../../../unix/bytes.ts';
import { headerOf } from '../../../../unix/http/message.ts';
import { requestOf } from '../../../runner/answers.ts';
import type { RequirementStep, Tier } from '../requirement.ts';
import type { Stated } from '../stated.ts';
import { type Answered, isServed, thingAt } from './customers.ts';
import type { FilmNotes } from './film-notes.ts';
import { containerOf, type MilestoneRun } from './milestone-run.ts';
import { isInspection } from './steps.ts';
import type { Unmet } from './unmet.ts';

/** The steps of one requirement that follow each other in one namespace. */
interface Take {
  readonly namespace: string;
  readonly fromUs: number;
  readonly pageBefore: number | undefined;
  readonly steps: RequirementStep[];
  readonly requests: SeenRequest[];
  readonly held: Record<string, number>;
  kept?: KeptData;
}

const WORKLOADS = ['deployments', 'statefulsets', 'daemonsets', 'replicasets', 'pods'];
const MAX_TEXT = 200;
const MAX_PAGES = 30;
const TITLES: Readonly<Record<FilmEvent['type'], string>> = {
  start: 'The start',
  visit: 'A visit',
  inspection: 'An inspection',
  rush: 'The rush',
  traffic: 'The traffic',
  replace: 'A deleted pod',
  grow: 'More pods',
  release: 'The release',
  drain: 'The drain',
  switchOff: 'The power cut',
  hang: 'A program hangs',
};

export class Filming implements FilmNotes {
  readonly #run: MilestoneRun;
  readonly #recorder: FilmRecorder;
  readonly #acts: FilmAct[] = [];
  readonly #pages: string[] = [];
  readonly #takes: Take[] = [];
  #page: number | undefined;
  #noun: string | undefined;

  constructor(run: MilestoneRun) {
    this.#run = run;
    this.#recorder = new FilmRecorder(run.cluster.parts);
    this.#beginTake();
  }

  /** Undefined until the first act is recorded. */
  get film(): Film | undefined {
    return this.#acts.length === 0 ? undefined : { acts: [...this.#acts], pages: [...this.#pages], noun: this.#noun };
  }

  noteStep(step: RequirementStep): void {
    const last = this.#takes.at(-1);
    (last?.namespace === this.#run.namespace ? last : this.#beginTake()).steps.push(step);
  }

  noteAnswer(answered: Answered): void {
    const { sent, last, moment } = answered;
    for (const { response } of sent) this.#noun ??= thingAt(headerOf(response?.headers ?? [], 'location') ?? '')?.noun;
    const body = last.response === undefined ? '' : toText(last.response.body).trim();
    const isPage = /^<(?:!doctype|html)/i.test(body);
    if (isPage) this.#notePage(body);
    const shortText = body.length <= MAX_TEXT ? body : undefined;
    const content = isPage ? { page: this.#page } : { text: shortText };
    const first = sent
      .map(({ record }) => record.first.request)
      .find(({ choice, calls }) => choice === undefined || calls !== undefined);
    this.#takes.at(-1)?.requests.push({
      request: requestOf(answered),
      first,
      isServed: isServed(answered),
      answeredUs: moment.timeUs,
      ...content,
    });
  }

  noteHeld({ metadata }: Pod): void {
    const held = this.#takes.at(-1)?.held ?? {};
    held[metadata.name] ??= this.#run.cluster.nowUs;
  }

  noteKept(outcome: 'confirmed' | 'found' | 'lost'): void {
    const [take, atUs] = [this.#takes.at(-1), this.#run.cluster.nowUs];
    if (take === undefined) return;
    const found = outcome === 'confirmed' ? undefined : { atUs, isLost: outcome === 'lost' };
    take.kept = { confirmedUs: found === undefined ? atUs : (take.kept?.confirmedUs ?? atUs), found };
  }

  /**
   * Call this when the application has started, or has failed to. A milestone that counts its customers skips a good
   * start.
   */
  endStart(stated: readonly Stated[], unmet: Unmet | undefined): void {
    const [take] = this.#takes.splice(0);
    // The editor shows a rejected file, and a film would cover it.
    if (unmet?.place !== undefined || unmet?.rejection !== undefined) return;
    if (take === undefined || (unmet === undefined && stated.some(({ figures }) => figures !== undefined))) return;
    this.#cut(
      take,
      this.#run.cluster.nowUs,
      { title: TITLES.start, demand: 'Everything in your files must start', event: { type: 'start' } },
      unmet,
    );
  }

  /**
   * The requirements of earlier milestones get an act only if they fail, and so do those that only inspect the
   * application.
   */
  endRequirement({ title: demand, goal, figures }: Stated, unmet: Unmet | undefined): void {
    const takes = this.#takes.splice(0);
    if (goal === undefined && unmet === undefined) return;
    for (const [index, take] of takes.entries()) {
      const next = takes[index + 1];
      const failure = next === undefined ? unmet : undefined;
      const event = this.#eventOf(take) ?? (failure && { type: 'inspection', workload: this.#workloadIn(failure) });
      if (event === undefined) continue;
      const title = figures ?? (event.type === 'release' && event.isBroken ? 'A broken release' : TITLES[event.type]);
      this.#cut(take, next?.fromUs ?? this.#run.cluster.nowUs, { title, demand, event }, failure);
    }
  }

  #beginTake(): Take {
    const { namespace, cluster } = this.#run;
    const take = { namespace, fromUs: cluster.nowUs, pageBefore: this.#page, steps: [], requests: [], held: {} };
    this.#takes.push(take);
    return take;
  }

  #notePage(page: string): void {
    const known = this.#pages.indexOf(page);
    if (known >= 0) this.#page = known;
    else this.#page = this.#pages.length < MAX_PAGES ? this.#pages.push(page) - 1 : undefined;
  }

  #cut(take: Take, toUs: number, words: Pick<FilmAct, 'title' | 'demand' | 'event'>, unmet: Unmet | undefined): void {
    const { namespace, fromUs, requests, pageBefore, kept } = take;
    const { plan, applied } = this.#run;
    // A Gateway's proxy runs in the same namespace, but the picture draws it as the entrance.
    const isOwn = (pod: Pod): boolean =>
      WORKLOADS.some((plural) => applied.has(`${plural}/${namespace}/${workloadNameOf(pod)}`));
    const rank = (pod: Pod): number => [...plan.tiers.map((tier) => runs(pod, tier)), isOwn(pod)].indexOf(true);
    const footage = this.#recorder.record({ namespace, fromUs, toUs }, requests, rank);
    // An empty picture is no reason to start a film, but one that has begun mustn't pass over a failure.
    if (footage.pods.length === 0 && (unmet === undefined || this.#acts.length === 0)) return;
    this.#acts.push({ ...footage, ...words, pageBefore, kept, verdict: verdictOf(footage, take, words.event, unmet) });
  }

  /** The column of the pod or workload that the failure points at. */
  #workloadIn({ moment }: Unmet): string | undefined {
    if (moment?.type !== 'box') return undefined;
    const { kind, name: key } = moment.box;
    const name = key.replace(/^.*\//, '');
    const pod = kind === 'pod' ? this.#run.store.objectAt(`pods/${this.#run.namespace}/${name}`) : undefined;
    return pod === undefined ? name : workloadNameOf(pod as Pod);
  }

  /** Undefined if the steps only inspect the application. */
  #eventOf({ namespace, steps, requests, held }: Take): FilmEvent | undefined {
    const step = steps.find((each) => each.type === 'rush' || 'isLossless' in each);
    if (step === undefined) return requests.length === 0 ? undefined : { type: 'visit' };
    if (!('isLossless' in step)) return { type: 'rush' };
    const pods = this.#run.store.listAt<Pod>('pods').filter(({ metadata }) => metadata.namespace === namespace);
    const workloads = [
      ...new Set(step.tiers.flatMap((tier) => pods.filter((pod) => runs(pod, tier)).map(workloadNameOf))),
    ];
    if (workloads.length === 0) return undefined;
    switch (step.type) {
      case 'release':
        return { type: 'release', workloads, tag: step.tag, isBroken: step.isBroken };
      case 'drain':
        return { type: 'drain', workloads, held };
      default:
        return { type: step.type, workloads };
    }
  }
}

function runs(pod: Pod, tier: Tier): boolean {
  const workload = workloadOf(pod);
  return workload !== undefined && containerOf(workload, tier) !== undefined;
}

function verdictOf(footage: Footage, { kept, steps }: Take, event: FilmEvent, unmet: Unmet | undefined): ActVerdict {
  if (unmet === undefined) return { type: 'met' };
  const { requests, toUs, workloads } = footage;
  const { message: text, moment } = unmet;
  if (kept?.found?.isLost === true) return { type: 'failed', text, atUs: toUs, blames: 'data' };
  const failed = moment?.type === 'request' ? requests.filter((request) => !request.isServed) : [];
  // A request can time out after the application has recovered, and that picture would explain nothing.
  const isInOutage = ({ endUs }: FilmRequest): boolean =>
    workloads.some(
      ({ name }) => !podsAt(footage, endUs).some(({ pod, isServing }) => isServing && pod.workload === name),
    );
  const shown = failed.findLast(isInOutage) ?? failed[0];
  if (shown !== undefined) return { type: 'failed', text, atUs: shown.endUs, blames: 'requests' };
  // The step that has failed is the last one.
  if (event.type === 'inspection' || steps.slice(-1).some(isInspection))
    return { type: 'failed', text, atUs: toUs, blames: 'settings' };
  return { type: 'failed', text, atUs: moment?.timeUs ?? toUs, blames: 'other' };
}
