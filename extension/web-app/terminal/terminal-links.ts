// Lets a provider of the extension underline links in a terminal, also where a long line wraps.
import type { ILink, Terminal } from '@xterm/xterm';
import type * as api from 'vscode';
import { NO_CANCELLATION } from '../values/api-values.ts';

/** `row` counts from 1. */
export async function linksInRow(
  terminal: Terminal,
  row: number,
  provider: api.TerminalLinkProvider,
): Promise<ILink[]> {
  const buffer = terminal.buffer.active;
  let first = row - 1;
  while (buffer.getLine(first)?.isWrapped === true) first--;
  let line = '';
  for (let at = first; at === first || buffer.getLine(at)?.isWrapped === true; at++)
    line += buffer.getLine(at)?.translateToString() ?? '';
  const cellOf = (index: number) => ({
    x: (index % terminal.cols) + 1,
    y: first + Math.floor(index / terminal.cols) + 1,
  });
  const links = await provider.provideTerminalLinks({ line } as api.TerminalLinkContext, NO_CANCELLATION);
  return (links ?? []).map((link) => ({
    text: line.slice(link.startIndex, link.startIndex + link.length),
    range: { start: cellOf(link.startIndex), end: cellOf(link.startIndex + link.length - 1) },
    activate: () => void provider.handleTerminalLink(link),
  }));
}
