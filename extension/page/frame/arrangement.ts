// Answers the extension's wishes for columns and layouts. In the page each kind of content has its own area, so nothing has to move.
import type * as api from 'vscode';
import type { Arrangement } from '../../lessons/course-loader.ts';
import { LessonLayout, type LessonPanel } from '../../lessons/lesson-layout.ts';
import type { CourseServices } from '../../lessons/services.ts';
import type { LayoutKind } from '../../layout/terminal-height.ts';
import { Uri, ViewColumn } from '../values/api-values.ts';
import type { Places } from './places.ts';

export function createArrangement(places: Places, showManual: Arrangement['manual']['show']): Arrangement {
  return {
    manual: { show: showManual, dispose: () => undefined },
    columns: {
      forLesson: () => Promise.resolve(ViewColumn.One),
      forFiles: () => Promise.resolve(ViewColumn.Two),
      besideFiles: () => Promise.resolve(ViewColumn.Two),
      forClusterView: () => ViewColumn.Beside,
      forRehearsal: () => ViewColumn.Beside,
      whileArranging: (arrange) => arrange(),
      // The style sheet follows the width of the window.
      noteWindowWidth: () => undefined,
      dispose: () => undefined,
    },
    tourRoom: {
      take: () => places.showTour(),
      belowSample: () => Promise.resolve(ViewColumn.Two),
      giveBack: () => Promise.resolve(places.endTour()),
    },
    createLayout: (services, page) => new PageLayout(services, page, places),
  };
}

/** It opens and compares files as in VS Code. */
class PageLayout extends LessonLayout {
  readonly #page: LessonPanel;
  readonly #places: Places;
  readonly #terminals: CourseServices['terminals'];

  constructor(services: CourseServices, page: LessonPanel, places: Places) {
    super(services, page);
    this.#page = page;
    this.#places = places;
    this.#terminals = services.terminals;
  }

  override async arrange(folder: string, file: string | undefined, kind: LayoutKind, started: Promise<unknown>): Promise<void> {
    await started;
    return this.#places.showLesson(Uri.file(folder), file === undefined ? undefined : Uri.file(file), kind === 'box' ? 'lesson' : kind);
  }

  override arrangeExam(folder: api.Uri, revealPage: () => void): Promise<void> {
    revealPage();
    return this.#places.showExam(folder);
  }

  override restore(): Promise<void> {
    return this.#places.leave('course');
  }

  override async restoreAfterExam(): Promise<void> {
    await this.#places.leave('exam');
  }

  override revealPage(): Promise<void> {
    return Promise.resolve(this.#page.reveal());
  }

  override async openTerminal(folder: string, { preserveFocus }: { readonly preserveFocus: boolean }): Promise<void> {
    this.#places.uncoverTerminal();
    await this.#terminals.open({ folder: Uri.file(folder), preserveFocus });
  }

  override run(folder: string, script: string): Promise<void> {
    this.#places.uncoverTerminal();
    return super.run(folder, script);
  }
}
