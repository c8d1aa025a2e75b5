// The rows of the Call Stack: the causes of the write at which the cluster has paused, each with its variables below
// it.
import type { DebugProtocol } from '@vscode/debugprotocol';
import type * as api from 'vscode';
import { TreeItemCollapsibleState } from '../values/api-values.ts';
import type { DebugSession } from './debug-session.ts';

interface StackRow {
  readonly label: string;
  readonly description?: string;
  readonly children?: () => Promise<StackRow[]>;
}

/** `paused` returns the session while its cluster is paused. */
export function createCallStack(paused: () => DebugSession | undefined): api.TreeDataProvider<StackRow> {
  const variable = ({
    name,
    value = '',
    variablesReference,
  }: {
    name: string;
    value?: string;
    variablesReference: number;
  }): StackRow => {
    const children = async (): Promise<StackRow[]> =>
      (await paused()?.request<DebugProtocol.VariablesResponse>('variables', { variablesReference }))?.variables.map(
        variable,
      ) ?? [];
    return { label: name, description: value, ...(variablesReference > 0 && { children }) };
  };
  const frame = ({ id, name }: DebugProtocol.StackFrame): StackRow => ({
    label: name,
    children: async () =>
      (await paused()?.request<DebugProtocol.ScopesResponse>('scopes', { frameId: id }))?.scopes.map(variable) ?? [],
  });
  return {
    getChildren: async (row) =>
      row?.children?.() ??
      (await paused()?.request<DebugProtocol.StackTraceResponse>('stackTrace'))?.stackFrames.map(frame),
    getTreeItem: ({ label, description = '', children }) => ({
      label,
      description,
      tooltip: description || label,
      collapsibleState: children === undefined ? TreeItemCollapsibleState.None : TreeItemCollapsibleState.Collapsed,
    }),
  };
}
