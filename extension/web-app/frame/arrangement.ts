// Answers the extension's wishes for columns and layouts. In the page each kind of content has its own area, so nothing
// has to move.
import type { Layout, Scene } from '../../layout/layout.ts';
import type { Arrangement } from '../../lessons/course-loader.ts';
import type { CourseServices } from '../../lessons/services.ts';
import { WORKSPACE } from '../files/paths.ts';
import { Uri, ViewColumn } from '../values/api-values.ts';
import type { Places } from './places.ts';

export function createArrangement(places: Places, showManual: Arrangement['manual']['show']): Arrangement {
  return {
    manual: { show: showManual, dispose: () => undefined },
    columns: {
      forLesson: () => Promise.resolve(ViewColumn.One),
      forFiles: () => Promise.resolve(ViewColumn.Two),
      recentFiles: () => [],
      besideFiles: () => Promise.resolve(ViewColumn.Two),
      forClusterView: () => ViewColumn.Beside,
      forRehearsal: () => ViewColumn.Beside,
      whileArranging: (arrange) => arrange(),
      // The style sheet follows the width of the window.
      noteWindowWidth: () => undefined,
      sharePictureColumn: () => undefined,
      isEditingOverPicture: () => false,
      dispose: () => undefined,
    },
    createLayout: (services) => createLayout(services, places),
  };
}

function createLayout({ terminals }: CourseServices, places: Places): Layout {
  return {
    show: (scene) => showScene(scene, places),
    async leave(place) {
      if (place === 'tour') return places.endTour();
      return places.leave(place === 'lesson' ? 'course' : place);
    },
    revealPage: (page) => Promise.resolve(page.reveal()),
    announceLesson: (page) => Promise.resolve(page.reveal()),
    showExamPage: (page) => places.showExamPage(page),
    // Home covers all areas.
    maximiseHome: () => Promise.resolve(),
    releaseHome: () => Promise.resolve(),
    widenHome: () => Promise.resolve(),
    // The playground's editor is wide already.
    widenFiles: () => Promise.resolve(),
    widthOf: () => Promise.resolve(undefined),
    enlargePicture: (isLarge) => places.enlargePicture(isLarge),
    uncoverFiles: () => places.uncoverFiles(),
    foldTerminal: (isFolded) => places.foldTerminal(isFolded),
    forAppPage: () => Promise.resolve(ViewColumn.Two),
    releaseAppPage: () => undefined,
    belowSample: () => Promise.resolve(ViewColumn.Two),
    async openTerminal(folder, { preserveFocus }) {
      places.uncoverTerminal();
      await terminals.open({ folder, preserveFocus });
    },
    async run(script, folder = Uri.file(WORKSPACE)) {
      places.uncoverTerminal();
      if (!terminals.has(folder)) await terminals.open({ folder, preserveFocus: true });
      terminals.run(script, { folder, preserveFocus: true });
    },
    dispose: () => undefined,
  };
}

async function showScene(scene: Scene, places: Places): Promise<void> {
  switch (scene.place) {
    case 'tour':
      return places.showTour(scene);
    case 'lesson': {
      const { folder, file, kind, started } = scene;
      await started;
      return places.showLesson(Uri.file(folder.path), file && Uri.file(file.path), kind === 'box' ? 'lesson' : kind);
    }
    case 'exam':
      scene.page.reveal(ViewColumn.One);
      return places.showExam(scene.folder);
  }
}
