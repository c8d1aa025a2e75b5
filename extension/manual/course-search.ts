// Runs the search for Home and the pickers, with the steps and actions that this window has. It loads at the first
// question.
import { isMockExam } from '../activity/activity.ts';
import { host } from '#host';
import { loadSearch } from '../../lab-cluster/features/manual/load-search.ts';
import {
  ANSWERS_WAIT,
  type Hit,
  MANUAL_FILE,
  type Manual,
  stepPage,
} from '../../lab-cluster/features/manual/manual-types.ts';
import type { Step } from '../../lab-cluster/features/paths/course-types.ts';
import type { Found } from '../../webview/home/protocol.ts';
import { shippedPath } from '../host/places.ts';
import { textOf } from '../lab/errors.ts';
import type { Catalog } from '../lessons/catalog.ts';
import type { CourseServices } from '../lessons/services.ts';

type Search = (query: string) => readonly Hit[];

/** The index is built in slices of this length, so that typing stays smooth. */
const SLICE_MS = 25;

export class CourseSearch {
  readonly #services: CourseServices;
  readonly #catalog: Catalog;
  #manual: Promise<Manual> | undefined;
  /** `ownSteps`: the lessons of the workspace that its index has. */
  #prepared: { readonly ownSteps: string; readonly search: Promise<Search> } | undefined;

  constructor(services: CourseServices, catalog: Catalog) {
    this.#services = services;
    this.#catalog = catalog;
  }

  /** An empty query gets the list of all answers, while the index is built for the next one. */
  async find(query: string): Promise<Found> {
    if (isMockExam(this.#services.activities.current)) return { query, hits: [], problem: ANSWERS_WAIT };
    try {
      const manual = await (this.#manual ??= this.#readManual());
      const search = this.#searchOf(manual);
      if (query.trim() === '') return { query, hits: [], topics: manual.parts.at(-1)?.topics ?? [] };
      return { query, hits: (await search)(query).filter((hit) => this.#isAvailable(hit)) };
    } catch (error) {
      // The network may be back at the next question.
      this.#manual = undefined;
      return { query, hits: [], problem: `The search did not load. ${textOf(error)}` };
    }
  }

  #isAvailable({ command }: Hit): boolean {
    const { commands } = this.#services;
    return (
      command === undefined ||
      commands.some(({ id, picker }) => id === command && picker?.when?.(this.#services) !== false)
    );
  }

  async #readManual(): Promise<Manual> {
    return JSON.parse(await host.files.readText(shippedPath(this.#services.extension, MANUAL_FILE))) as Manual;
  }

  #searchOf(manual: Manual): Promise<Search> {
    const ownSteps = JSON.stringify(this.#catalog.workspace);
    if (this.#prepared?.ownSteps === ownSteps) return this.#prepared.search;
    const search = this.#prepare(manual, this.#catalog.index.steps);
    this.#prepared = { ownSteps, search };
    search.catch(() => (this.#prepared = undefined));
    return search;
  }

  async #prepare(manual: Manual, course: readonly Step[]): Promise<Search> {
    const steps = course.map((step) => manual.steps?.find(({ id }) => id === step.id) ?? stepPage(step));
    const words = this.#services.commands.map(
      ({ id, keywords = '', picker }) => [id, `${keywords} ${picker?.hint ?? ''}`] as const,
    );
    const work = (await loadSearch())({ ...manual, steps }, new Map(words));
    for (;;) {
      await new Promise((resolve) => setTimeout(resolve));
      const endMs = Date.now() + SLICE_MS;
      do {
        const step = work.next();
        if (step.done === true) return step.value;
      } while (Date.now() < endMs);
    }
  }
}
