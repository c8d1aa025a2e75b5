// Keeps a tree from refreshing while its window closes. The cluster stops then, and VS Code would log the refresh as an
// error.
import type * as vscode from 'vscode';
import type { LabClient } from '../lab/lab-client.ts';

export function untilWindowCloses<T>(
  lab: () => Pick<LabClient, 'isWindowClosing'>,
  changes: vscode.Event<T>,
): vscode.Event<T> {
  return (listener, self, disposables) =>
    changes((change) => lab().isWindowClosing || listener.call(self, change), undefined, disposables);
}
