// Adds the progress in a file to that of this computer.
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';
import { hasLesson } from '../palette/picker-conditions.ts';

export const importProgress = defineCommand({
  id: 'kubelab.importProgress',
  title: 'Import Course Progress',
  palette: false,
  picker: { name: 'lessons', hint: 'from an exported file', when: (app) => !hasLesson(app) },
  menus: [{ menu: 'view/title', when: 'view == kubelab.lessons', group: '1_learner@2' }],
  run: (app, file) => app.course.load().homework.transfer.importFile(file instanceof vscode.Uri ? file : undefined),
});
