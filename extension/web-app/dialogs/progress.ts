// Shows the progress of a task in the status line, or in a message that can cancel it.
import type * as api from 'vscode';
import type { StatusLine } from '../frame/status-line.ts';
import { EventEmitter, ProgressLocation } from '../values/api-values.ts';
import type { Messages } from './messages.ts';

export function createProgress(messages: Messages, status: StatusLine): typeof api.window.withProgress {
  return async ({ location, title = '', cancellable }, task) => {
    const cancels = new EventEmitter<void>();
    const token = { isCancellationRequested: false, onCancellationRequested: cancels.event };
    const cancel = (): void => {
      token.isCancellationRequested = true;
      cancels.fire();
    };
    const shown =
      location === ProgressLocation.Notification
        ? messages.showWork(title, cancellable ? cancel : undefined)
        : status.showWork(title);
    try {
      return await task({ report: ({ message }) => shown.update(message ? `${title}: ${message}` : title) }, token);
    } finally {
      shown.dispose();
    }
  };
}
