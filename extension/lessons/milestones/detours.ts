// The buttons of a milestone that replace its cluster: a visit to a lesson or to the cluster of its check, and a start
// with other files.
import { nameOf } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Detour } from '../../../webview/lesson/protocol.ts';
import type { FilmWish } from '../../../webview/protocol.ts';
import type { Activity, LessonActivity } from '../../activity/activity.ts';
import type { Destination } from '../../activity/destination.ts';
import type { Catalog } from '../catalog.ts';
import type { LessonRoutes } from '../lesson-routes.ts';
import type { Place } from '../place.ts';
import type { RunningLesson } from '../running-lesson.ts';
import type { CourseServices } from '../services.ts';
import { CheckVisit } from './check-visit.ts';
import { COPY_KEPT } from './running-milestone.ts';

/** What the detours use of the course. */
interface DetourParts {
  readonly services: CourseServices;
  readonly catalog: Catalog;
  readonly routes: LessonRoutes;
  readonly running: () => RunningLesson | undefined;
  readonly show: (place: Place) => void;
}

export class Detours {
  readonly #parts: DetourParts;
  #visit: CheckVisit | undefined;

  constructor(parts: DetourParts) {
    this.#parts = parts;
  }

  /** The title of the milestone whose hint has led to this lesson. */
  originOf(id: string): string | undefined {
    const milestone = this.#waiting?.lesson;
    return milestone?.attempt?.visited === id ? milestone.title : undefined;
  }

  async take(detour: Detour): Promise<unknown> {
    if (detour.to === 'film') return (await this.#checkVisit())?.watch(detour.act);
    if (detour.to === 'folder') return (await this.#checkVisit())?.takeAlong();
    return this.#parts.services.activities.go((from) => this.#destinationOf(detour, from));
  }

  async takeFilmWish(wish: FilmWish): Promise<unknown> {
    const { services } = this.#parts;
    if (wish.do === 'edit') return services.layout().uncoverFiles();
    if (wish.do === 'follow')
      return services.activities.go(async () => (await this.#checkVisit())?.toRequest(wish.act, wish.request));
    // Files that have changed since the check haven't passed.
    const isStale = this.#parts.running()?.milestone?.check.state.isStale === true;
    return wish.do === 'result' && !isStale && this.take({ type: 'detour', to: 'end' });
  }

  get #waiting(): LessonActivity | undefined {
    const { waiting } = this.#parts.services.activities;
    return waiting.filter((activity) => activity.kind === 'lesson').find(({ isProject }) => isProject);
  }

  async #destinationOf(detour: Detour, from: Activity): Promise<Destination | undefined> {
    switch (detour.to) {
      case 'milestone': {
        const left = from.kind === 'check' ? from.milestone : this.#waiting;
        return left && this.#parts.services.activities.resume(left);
      }
      case 'moment':
        return (await this.#checkVisit())?.toFailure(detour.requirement);
      case 'end':
        return (await this.#checkVisit())?.toEnd();
      case 'lesson':
        return this.#toLesson(detour.name);
      default:
        return this.#toOtherFiles(detour.to === 'copy' ? detour.id : undefined);
    }
  }

  /** Starts the milestone again with a copy of earlier files, or else with the reference files. */
  async #toOtherFiles(copy: number | undefined): Promise<Destination | undefined> {
    const running = this.#parts.running();
    if (running?.milestone === undefined) return undefined;
    const { entry, lesson, state } = running;
    const { folder } = running.milestone;
    // The objects of the former files could refuse an apply of these, because selectors are immutable.
    const restart = await this.#parts.routes.toTask(entry.id, Math.min(state.current, lesson.tasks.length - 1));
    const prepare: Destination['prepare'] = async () => {
      const hasCopy = await (copy === undefined ? folder.giveReference(lesson, 'start') : folder.restore(copy));
      const steps = await restart?.prepare?.();
      const arrange = async (started: Promise<boolean>): Promise<void> => {
        await steps?.arrange?.(started);
        if (hasCopy) this.#parts.running()?.tell(COPY_KEPT);
      };
      return steps && { ...steps, arrange };
    };
    return restart && { ...restart, prepare };
  }

  async #toLesson(name: string): Promise<Destination | undefined> {
    const running = this.#parts.running();
    if (running?.milestone === undefined) return undefined;
    const named = this.#parts.catalog.all.filter(({ id, kind }) => kind === 'lesson' && nameOf(id) === nameOf(name));
    const lesson = named.find(({ id }) => id.startsWith(running.entry.id.replace(/[^/]*$/, ''))) ?? named[0];
    if (lesson === undefined) return void running.tell(`This course has no lesson named ${name}.`);
    running.attempt = { ...running.attempt, visited: lesson.id };
    running.tell('');
    return this.#parts.routes.toStep({ recordId: lesson.id });
  }

  /** The running milestone's check, or the one whose cluster runs now. */
  async #checkVisit(): Promise<CheckVisit | undefined> {
    const { services, show } = this.#parts;
    const running = this.#parts.running();
    if (running?.milestone === undefined) return services.activities.current.kind === 'check' ? this.#visit : undefined;
    const { entry, lesson, milestone } = running;
    const result = await milestone.check.withHistory();
    running.tell('');
    if (result === undefined || this.#parts.running() !== running) return undefined;
    const { folder } = milestone;
    this.#visit = new CheckVisit({
      services,
      entry,
      lesson,
      folder,
      result,
      show: (page) => show({ at: 'moment', page }),
    });
    return this.#visit;
  }
}
