// Says where the extension's own files are, and which documents are files.
import type * as vscode from 'vscode';
import { host } from '#host';
import { EXTENSION_ID } from '../extension-id.ts';

/** `name`: below the extension's folder, with slashes. */
export function shippedPath({ extensionUri }: Pick<vscode.ExtensionContext, 'extensionUri'>, name: string): string {
  return host.path.join(host.pathOf(extensionUri), name);
}

/** An index that the build writes. */
export function readIndex(extension: vscode.ExtensionContext, name: 'course' | 'exam-tasks' | 'paths'): unknown {
  return JSON.parse(host.files.shippedText(shippedPath(extension, `dist/extension/${name}.json`)) ?? '');
}

/** The folder of the extension for all windows. */
export function globalStorage(extension: vscode.ExtensionContext): string {
  return host.pathOf(extension.globalStorageUri);
}

/** The page gives each tab a global storage of its own, for the files of its lesson. All tabs share this folder. */
export function sharedStorage(extension: vscode.ExtensionContext & { readonly sharedStorageUri?: vscode.Uri }): string {
  return host.pathOf(extension.sharedStorageUri ?? extension.globalStorageUri);
}

/**
 * Where a browser keeps projects. The page's tabs share it. The languages of a lesson's files depend on the extension's
 * name in the path.
 */
export function projectStorage(extension: vscode.ExtensionContext): string {
  const shared = sharedStorage(extension);
  return shared === globalStorage(extension) ? shared : host.path.join(shared, EXTENSION_ID);
}

/** Windows without a workspace folder share one. */
export function workspaceStorage(extension: vscode.ExtensionContext): string {
  return host.pathOf(extension.storageUri ?? extension.globalStorageUri);
}

/** Whether the host and the workers can read it by its path. */
export function hasPath({ scheme }: vscode.Uri): boolean {
  return host.fileSchemes().includes(scheme);
}

/** Selects the documents for which `hasPath` holds. */
export function fileSelector(filter: vscode.DocumentFilter = {}): readonly vscode.DocumentFilter[] {
  return host.fileSchemes().map((scheme) => ({ ...filter, scheme }));
}
