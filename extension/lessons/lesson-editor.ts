// Helps a teacher in a lesson.yaml: completion, and the CodeLenses Preview and Check.
import { hasLessonKeys, isLessonFile } from '../editor/lesson-file.ts';
import { vscode } from '../vscode.ts';
import { fileSelector } from '../host/places.ts';
import type { LessonWorker } from './lesson-worker.ts';

export function createLessonEditor(worker: LessonWorker): vscode.Disposable {
  const files = fileSelector({ language: 'yaml' });
  return vscode.Disposable.from(
    vscode.languages.registerCodeLensProvider(files, {
      provideCodeLenses: (document) =>
        isLessonFile(document) && hasLessonKeys(document.getText()) ? lensesOf(document) : [],
    }),
    vscode.languages.registerCompletionItemProvider(files, {
      async provideCompletionItems(document, position) {
        if (!isLessonFile(document)) return [];
        const hasColon = /^[\w-]*:/.test(document.lineAt(position).text.slice(position.character));
        const { kind, words } = await worker.call('completeLesson', {
          text: document.getText(),
          offset: document.offsetAt(position),
        });
        const { Property, Value } = vscode.CompletionItemKind;
        return words.map((word) => {
          const item = new vscode.CompletionItem(word, kind === 'field' ? Property : Value);
          return Object.assign(item, { insertText: kind === 'field' && !hasColon ? `${word}: ` : word });
        });
      },
    }),
  );
}

function lensesOf({ uri }: vscode.TextDocument): vscode.CodeLens[] {
  return [
    {
      title: '$(open-preview) Preview',
      command: 'kubelab.previewLesson',
      tooltip: 'Show the texts, answers and solutions of all tasks',
    },
    {
      title: '$(checklist) Check',
      command: 'kubelab.checkLesson',
      tooltip: 'Run the solutions, the mistakes and the cheats',
    },
  ].map((command) => new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), { ...command, arguments: [uri] }));
}
