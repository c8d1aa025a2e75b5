// Shows a learner's file in the column for files, alone or beside an earlier copy.
import { host } from '#host';
import { isLessonPage } from '../layout/tab-kinds.ts';
import { vscode } from '../vscode.ts';
import type { CourseServices } from './services.ts';

/** Where the file would cover the lesson page, it opens only if the learner asks for it. */
export async function showLessonFile(
  { columns }: CourseServices,
  file: string,
  { preserveFocus, line }: { readonly preserveFocus: boolean; readonly line?: number | undefined },
): Promise<void> {
  const viewColumn = await columns.forFiles();
  if (
    preserveFocus &&
    vscode.window.tabGroups.all.some((group) => group.viewColumn === viewColumn && group.tabs.some(isLessonPage))
  )
    return;
  const cursor = line !== undefined && { selection: new vscode.Range(line - 1, 0, line - 1, 0) };
  await vscode.window.showTextDocument(host.uriOf(file), { viewColumn, preserveFocus, preview: false, ...cursor });
}

export async function compareWithCopy(services: CourseServices, copy: string | undefined, file: string): Promise<void> {
  if (copy === undefined) return;
  if (!(await host.files.exists(file))) return showLessonFile(services, copy, { preserveFocus: false });
  const options = { viewColumn: await services.columns.forFiles() };
  const title = `${host.path.basename(file)}: yours ↔ now`;
  await vscode.commands.executeCommand('vscode.diff', host.uriOf(copy), host.uriOf(file), title, options);
}
