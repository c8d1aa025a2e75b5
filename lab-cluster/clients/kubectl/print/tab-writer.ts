// Aligns text whose cells end with tabs. A column spans the adjacent lines that have a cell in it.
// Models text/tabwriter.

interface Layout {
  readonly padding: number;
  readonly minWidth: number;
  /** The widths of earlier text. They are updated, so that later rows of a watch line up with earlier ones. */
  readonly remembered?: number[];
}

/** The layout of `kubectl get` and most other tables. */
export function tableText(rows: readonly (readonly string[])[], remembered: number[] = []): string {
  return alignTabs(rows.map((cells) => `${cells.join('\t')}\n`).join(''), { padding: 3, minWidth: 6, remembered });
}

export function alignTabs(text: string, { padding, minWidth, remembered }: Layout): string {
  const lines = text.split('\n').map((line) => line.split('\t'));
  const columns = lines.reduce((most, cells) => Math.max(most, cells.length - 1), 0);
  for (let column = 0; column < columns; column++) {
    for (let start = 0; start < lines.length; start++) {
      let end = start;
      while ((lines[end]?.length ?? 0) > column + 1) end++;
      if (end === start) continue;
      const block = lines.slice(start, end);
      const least = Math.max(minWidth, remembered?.[column] ?? 0);
      const width = block.reduce((most, cells) => Math.max(most, widthOf(cells[column]) + padding), least);
      for (const cells of block) cells[column] += ' '.repeat(width - widthOf(cells[column]));
      if (remembered !== undefined) remembered[column] = width;
      start = end;
    }
  }
  return lines.map((cells) => cells.join('')).join('\n');
}

/** Makes the characters visible with which an object's text could control the terminal. */
export function escapeTerminal(text: string): string {
  return text.replaceAll('\x1b', '^[').replaceAll('\r', '\\r');
}

function widthOf(cell = ''): number {
  return Array.from(cell).length;
}
