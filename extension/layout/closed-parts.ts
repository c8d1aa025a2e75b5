// Remembers the parts of the window that were closed to make room for the tour, a lesson or an exam, even through a
// reload.
import type * as vscode from 'vscode';

/** The workbench action that closes a part. */
export type Closer = 'closePanel' | 'closeAuxiliaryBar' | 'closeSidebar';

/** The actions that open a part again. */
export const reopeners = {
  closePanel: 'focusPanel',
  closeAuxiliaryBar: 'focusAuxiliaryBar',
  closeSidebar: 'focusSideBar',
} as const;

const KEY = 'kubelab.closedForExam';

export function closedParts(state: vscode.Memento): readonly Closer[] {
  return state.get(KEY, []);
}

export function noteClosedPart(state: vscode.Memento, closer: Closer): void {
  void state.update(KEY, [...new Set([...closedParts(state), closer])]);
}

export function forgetClosedParts(state: vscode.Memento): void {
  void state.update(KEY, []);
}
