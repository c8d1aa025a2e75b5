// The buttons of a milestone that replace its cluster: a visit to a lesson or to the cluster of its check, and a start
// with other files.
import { nameOf } from '../../../lab-cluster/features/paths/course-index.ts';
import type { Detour, EndPage, MomentPage } from '../../../webview/lesson/protocol.ts';
import type { FilmWish } from '../../../webview/protocol.ts';
import { ownerOf } from '../../lab/cluster-owner.ts';
import type { Catalog } from '../catalog.ts';
import { lessonAmong, type NotedLesson } from '../noted-lesson.ts';
import type { RunningLesson } from '../running-lesson.ts';
import type { CourseServices } from '../services.ts';
import { CheckVisit } from './check-visit.ts';
import { COPY_KEPT } from './running-milestone.ts';

/** What the detours use of the course. */
interface DetourParts {
  readonly services: CourseServices;
  readonly catalog: Catalog;
  readonly running: () => RunningLesson | undefined;
  readonly show: (page: MomentPage | EndPage) => void;
  readonly start: (id: string, task: number) => Promise<void>;
  readonly resume: (noted: NotedLesson) => Promise<void>;
  readonly openLesson: (id: string) => Promise<void>;
}

export class Detours {
  readonly #parts: DetourParts;
  /** The detour that is under way. Only one runs at a time. */
  #current: { readonly to: Detour['to']; readonly ended: Promise<unknown> } | undefined;
  #visit: CheckVisit | undefined;

  constructor(parts: DetourParts) {
    this.#parts = parts;
  }

  /** The milestone whose check has made the running cluster. */
  get checked(): NotedLesson | undefined {
    const { running } = this.#parts.services.keeper;
    return ownerOf(running) === 'rehearsal' ? (running?.lesson as NotedLesson | undefined) : undefined;
  }

  /** The title of the milestone whose hint has led to this lesson. */
  originOf(id: string): string | undefined {
    return this.#waiting?.attempt?.visited === id ? this.#waiting.title : undefined;
  }

  async take(detour: Detour): Promise<void> {
    // A page shows its way back before the editors are arranged, and that click must not get lost.
    if (detour.to === 'milestone' && this.#current?.to !== 'milestone')
      await Promise.allSettled([this.#current?.ended]);
    return this.#alone(detour.to, () => this.#take(detour));
  }

  async takeFilmWish(wish: FilmWish): Promise<void> {
    if (wish.do === 'edit') return this.#parts.services.layout().uncoverFiles();
    if (wish.do === 'follow')
      return this.#alone('moment', async () => (await this.#checkVisit())?.followRequest(wish.act, wish.request));
    // Files that have changed since the check haven't passed.
    if (wish.do === 'result' && this.#parts.running()?.milestone?.check.state.isStale !== true)
      return this.take({ type: 'detour', to: 'end' });
  }

  get #waiting(): NotedLesson | undefined {
    return lessonAmong(this.#parts.services.keeper.waiting.filter(({ isProject }) => isProject));
  }

  async #take(detour: Detour): Promise<void> {
    const [running, left] = [this.#parts.running(), this.checked ?? this.#waiting];
    if (detour.to === 'milestone') return left && this.#parts.resume(left);
    if (detour.to === 'moment') return (await this.#checkVisit())?.showFailure(detour.requirement);
    if (detour.to === 'film') return (await this.#checkVisit())?.watch(detour.act);
    if (detour.to === 'end') return (await this.#checkVisit())?.showEnd();
    if (detour.to === 'folder') return (await this.#checkVisit())?.takeAlong();
    if (running?.milestone === undefined) return;
    if (detour.to === 'lesson') return this.#visitLesson(running, detour.name);
    const { entry, lesson, milestone, state } = running;
    const { folder } = milestone;
    const hasCopy = await (detour.to === 'copy' ? folder.restore(detour.id) : folder.giveReference(lesson, 'start'));
    // The objects of the former files could refuse an apply of these, because selectors are immutable.
    await this.#parts.start(entry.id, Math.min(state.current, lesson.tasks.length - 1));
    if (hasCopy) this.#parts.running()?.tell(COPY_KEPT);
  }

  async #visitLesson(running: RunningLesson, name: string): Promise<void> {
    const named = this.#parts.catalog.all.filter(({ id, kind }) => kind === 'lesson' && nameOf(id) === nameOf(name));
    const lesson = named.find(({ id }) => id.startsWith(running.entry.id.replace(/[^/]*$/, ''))) ?? named[0];
    if (lesson === undefined) return running.tell(`This course has no lesson named ${name}.`);
    running.attempt = { ...running.attempt, visited: lesson.id };
    running.tell('');
    await this.#parts.openLesson(lesson.id);
  }

  /** The running milestone's check, or the one whose cluster runs now. */
  async #checkVisit(): Promise<CheckVisit | undefined> {
    const { services, show } = this.#parts;
    const running = this.#parts.running();
    if (running?.milestone === undefined) return this.checked && this.#visit;
    const { entry, lesson, milestone } = running;
    const result = await milestone.check.withHistory();
    running.tell('');
    if (result === undefined || this.#parts.running() !== running) return undefined;
    const isVisiting = (): boolean => this.checked !== undefined;
    return (this.#visit = new CheckVisit({
      services,
      entry,
      lesson,
      folder: milestone.folder,
      result,
      show,
      isVisiting,
    }));
  }

  async #alone(to: Detour['to'], act: () => Promise<unknown>): Promise<void> {
    if (this.#current !== undefined) return;
    const ended = act().finally(() => (this.#current = undefined));
    this.#current = { to, ended };
    await ended;
  }
}
