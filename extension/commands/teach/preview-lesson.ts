// Shows the whole text of a lesson of the workspace on the lesson page, without a cluster.
import { vscode } from '../../vscode.ts';
import { host } from '#host';
import { defineCommand, when } from '../command.ts';

export const previewLesson = defineCommand({
  id: 'kubelab.previewLesson',
  title: 'Preview Lesson',
  palette: when.lessonFile,
  icon: '$(open-preview)',
  menus: [{ menu: 'editor/title', when: 'resourceFilename == lesson.yaml', group: 'navigation' }],
  run: (app, file) => app.course.load().lesson.preview(file instanceof vscode.Uri ? host.pathOf(file) : undefined),
});
