// Opens a report about the lesson on the page, as a new document. It sends nothing.
import { vscode } from '../vscode.ts';
import type { Page } from '../../webview/lesson/protocol.ts';
import { saveFiles } from './open-files.ts';
import { reportText } from './report-text.ts';
import type { RunningLesson } from './running-lesson.ts';
import type { CourseServices } from './services.ts';

export async function openReport(
  services: CourseServices,
  page: Page,
  lesson: RunningLesson | undefined,
): Promise<void> {
  const running = page.kind === 'running' ? lesson : undefined;
  if (page.kind === 'start') throw new Error('Open the lesson first. The report will then include your attempt.');
  if (running !== undefined) await saveFiles(running.files.folder);
  const content = reportText({
    entry: page.entry,
    versions: `Kubelab ${(services.extension.extension.packageJSON as { version: string }).version}, VS Code ${vscode.version}`,
    problems: page.kind === 'broken' ? page.problems : [],
    attempt: running && {
      lesson: running.lesson,
      state: running.state,
      commands: running.commands,
      files: await running.files.read(),
    },
  });
  const document = await vscode.workspace.openTextDocument({ language: 'markdown', content });
  await vscode.window.showTextDocument(document, { viewColumn: await services.columns.forFiles() });
}
