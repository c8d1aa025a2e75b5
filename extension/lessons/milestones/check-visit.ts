// A visit to the cluster of a check: at the moment of a failure or of a request, or at the end of the project's last
// day.
import { host } from '#host';
import type { LabMethods } from '../../../lab-cluster/host/protocol.ts';
import type { Lesson, MilestoneResult, Moment } from '../../../lab-cluster/index.ts';
import type { CourseEntry, EndPage, MomentPage } from '../../../webview/lesson/protocol.ts';
import { requestText } from '../../../lab-cluster/pictures/film/film-words.ts';
import { wayBackTo } from '../../activity/activity.ts';
import type { Destination, Steps } from '../../activity/destination.ts';
import type { CourseServices } from '../services.ts';
import { openProject } from './open-project.ts';
import type { ProjectFolder } from './project-folder.ts';
import { actResult, filmTitle } from './screening.ts';
import { takeAlong } from './take-along.ts';

type Instant = LabMethods['openInstant'];

interface VisitParts {
  readonly services: CourseServices;
  readonly entry: CourseEntry;
  readonly lesson: Lesson;
  readonly folder: ProjectFolder;
  /** With its history and its film. */
  readonly result: MilestoneResult;
  readonly show: (page: MomentPage | EndPage) => void;
}

/** It keeps the result, because the milestone doesn't run while the check's cluster does. */
export class CheckVisit {
  readonly #parts: VisitParts;
  /** Set while the cluster runs on from the end of the check. */
  #end: EndPage | undefined;

  constructor(parts: VisitParts) {
    this.#parts = parts;
  }

  watch(firstAct: number): void {
    const { services, lesson, result } = this.#parts;
    const { film, hasPassed } = result;
    if (film !== undefined)
      services.clusterView.films.play({
        title: filmTitle(lesson.title),
        film,
        state: hasPassed ? 'passed' : 'failed',
        firstAct,
      });
  }

  toFailure(requirement: number): Destination | undefined {
    const { moment, title = '', text = '' } = this.#parts.result.requirements[requirement] ?? {};
    return moment && this.#toMoment(moment, { title, text });
  }

  toRequest(actIndex: number, index: number): Destination | undefined {
    const act = this.#parts.result.film?.acts[actIndex];
    const request = act?.requests[index];
    if (act === undefined || request === undefined) return undefined;
    const { startUs, endUs, answeredUs: timeUs = endUs } = request;
    const words = { title: act.title, text: `Customer ${index + 1} was ${requestText(request)}.`, isOfFilm: true };
    return this.#toMoment({ type: 'request', timeUs, startUs, endUs }, words);
  }

  /** Only a check that has passed, and has counted its customers, leads to the end. */
  async toEnd(): Promise<Destination | undefined> {
    const { services, entry, lesson, folder, result } = this.#parts;
    const { film, figures, hasPassed } = result;
    const timeUs = film?.acts.at(-1)?.toUs;
    if (!hasPassed || figures === undefined || film === undefined || timeUs === undefined) return undefined;
    if (this.#end !== undefined) return void (await this.#openApplication());
    const page: EndPage = {
      ...{ kind: 'end', entry, figures, noun: film.noun, notice: '', isBusy: false },
      milestones: lesson.project?.number ?? 1,
      explanation: lesson.tasks.at(-1)?.explanation ?? '',
      acts: film.acts.map(actResult),
      isOwnWork: (await folder.notes()).isOwnWork === true,
      isInBrowser: host.showFolder === undefined,
      commands: await services.lab.call('realClusterCommands', { files: await folder.texts() }),
    };
    return this.#toReplay(page, { timeUs }, async () => {
      this.#end = page;
      await services.lab.call('resume', null);
      await this.#openApplication();
    });
  }

  async takeAlong(): Promise<void> {
    const { services, folder, lesson, show } = this.#parts;
    const notice = lesson.project && (await takeAlong(services.lab, folder, lesson.project));
    if (this.#end !== undefined && notice) show({ ...this.#end, notice });
  }

  async #openApplication(): Promise<void> {
    const { services, lesson } = this.#parts;
    services.clusterView.showTab('Application');
    await openProject(services.lab, lesson.rehearsal);
  }

  #toMoment(moment: Moment, words: Pick<MomentPage, 'title' | 'text' | 'isOfFilm'>): Destination | undefined {
    const { services, entry } = this.#parts;
    const { clusterView } = services;
    const request = moment.type === 'request' && {
      requestUs: moment.startUs,
      ...(moment.endUs && { requestEndUs: moment.endUs }),
    };
    const page = { kind: 'moment', entry, ...words, shows: moment.type, isBusy: false } as const;
    return this.#toReplay(page, { timeUs: moment.timeUs, ...request }, (lost) => {
      clusterView.showTab('Application');
      if (moment.type === 'box') clusterView.showBox(moment.box);
      else if (lost !== undefined) clusterView.showPacket(lost);
      if (words.isOfFilm) clusterView.films.noteFollowing();
    });
  }

  #toReplay(
    page: MomentPage | EndPage,
    instant: Omit<Instant['params'], 'options' | 'inputs'>,
    use: (lost: Instant['result']['lost']) => unknown,
  ): Destination | undefined {
    const { services, result, show } = this.#parts;
    const { timeline } = result;
    const milestone = wayBackTo(services.activities.current);
    if (timeline === undefined || milestone.kind !== 'lesson') return undefined;
    const arrange = async (started: Promise<boolean>): Promise<void> => {
      try {
        if (await started) await use((await services.lab.call('openInstant', { ...timeline, ...instant })).lost);
      } finally {
        show(page);
      }
    };
    const prepare = (): Steps => {
      this.#end = undefined;
      show({ ...page, isBusy: true });
      return { arrange };
    };
    return { to: { kind: 'check', milestone }, mode: 'start', prepare };
  }
}
