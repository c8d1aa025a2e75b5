// Shows notifications. VS Code turns a Markdown link in one into a command, and messages quote files, objects and
// webhooks. So all notifications pass through this file, where their text stays text.
import { vscode } from './vscode.ts';

export interface Question {
  readonly message: string;
  readonly detail: string;
  /** The text of the button that confirms. */
  readonly action: string;
}

/** Resolves with the button that the user has clicked, like the two functions below. */
export function showInformation<Button extends string>(
  text: string,
  ...buttons: readonly Button[]
): Thenable<Button | undefined> {
  return vscode.window.showInformationMessage(notificationText(text), ...buttons);
}

export function showWarning<Button extends string>(
  text: string,
  ...buttons: readonly Button[]
): Thenable<Button | undefined> {
  return vscode.window.showWarningMessage(notificationText(text), ...buttons);
}

export function showError<Button extends string>(
  text: string,
  ...buttons: readonly Button[]
): Thenable<Button | undefined> {
  return vscode.window.showErrorMessage(notificationText(text), ...buttons);
}

/** Asks in a dialog, which shows no links. */
export async function confirm({ message, detail, action }: Question): Promise<boolean> {
  return (await choose({ message, detail }, action)) === action;
}

/** The same with several buttons. */
export function choose(
  { message, detail }: Omit<Question, 'action'>,
  ...buttons: readonly string[]
): Thenable<string | undefined> {
  return vscode.window.showWarningMessage(message, { modal: true, detail }, ...buttons);
}

/** A notification has no style for code. Quotes would look like a part of the YAML. */
export function notificationText(text: string): string {
  return text.replace(/`([^`\n]+)`/g, '$1').replaceAll('](', '] (');
}
