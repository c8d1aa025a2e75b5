// Saves the learner's progress as a file, for another computer.
import { vscode } from '../../vscode.ts';
import { defineCommand } from '../command.ts';

export const exportProgress = defineCommand({
  id: 'kubelab.exportProgress',
  title: 'Export Course Progress',
  palette: false,
  picker: { name: 'lessons', hint: 'for another computer' },
  menus: [{ menu: 'view/title', when: 'view == kubelab.lessons', group: '1_learner@1' }],
  run: (app, file) => app.course.load().homework.transfer.exportFile(file instanceof vscode.Uri ? file : undefined),
});
