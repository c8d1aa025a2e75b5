// The layout of the editor area: groups side by side and above each other, as `vscode.getEditorLayout` reports it.

export interface LayoutPart {
  readonly size?: number;
  readonly groups?: readonly LayoutPart[];
}

export interface Layout {
  /** 0 for columns, 1 for rows. Each level of nesting has the other direction. */
  readonly orientation: number;
  readonly groups: readonly LayoutPart[];
}

/** `share` is the part of its parent. A cell has either a group or other cells. */
interface Cell<Group> {
  share: number;
  group?: Group | undefined;
  cells: Cell<Group>[];
}

export class Grid<Group> {
  widthPx = 1500;
  heightPx = 800;
  /** VS Code reports the whole width for it, and the earlier widths for the hidden groups. */
  maximised: Group | undefined;
  #orientation = 0;
  readonly #root: Cell<Group>;

  constructor(first: Group) {
    this.#root = { share: 1, cells: [{ share: 1, group: first, cells: [] }] };
  }

  /** In the order of their columns. */
  get groups(): readonly Group[] {
    const below = ({ group, cells }: Cell<Group>): readonly Group[] =>
      group === undefined ? cells.flatMap(below) : [group];
    return below(this.#root);
  }

  get layout(): Layout {
    const parts = (cells: readonly Cell<Group>[], alongPx: number, acrossPx: number): readonly LayoutPart[] =>
      cells.map(({ share, group, cells: inner }) => {
        const size = group !== undefined && group === this.maximised ? alongPx : Math.round(share * alongPx);
        return inner.length === 0 ? { size } : { size, groups: parts(inner, acrossPx, size) };
      });
    const [alongPx, acrossPx] = this.#orientation === 0 ? [this.widthPx, this.heightPx] : [this.heightPx, this.widthPx];
    return { orientation: this.#orientation, groups: parts(this.#root.cells, alongPx, acrossPx) };
  }

  /** Sizes are proportions. Returns the groups that have no place any more. */
  arrange({ orientation, groups }: Layout, create: () => Group): readonly Group[] {
    this.maximised = undefined;
    const waiting = [...this.groups];
    const cellsOf = (parts: readonly LayoutPart[]): Cell<Group>[] => {
      const total = parts.reduce((sum, { size = 1 }) => sum + size, 0);
      return parts.map(({ size = 1, groups: inner }) =>
        inner === undefined
          ? { share: size / total, group: waiting.shift() ?? create(), cells: [] }
          : { share: size / total, cells: cellsOf(inner) },
      );
    };
    this.#orientation = orientation;
    this.#root.cells = cellsOf(groups);
    return waiting;
  }

  /** The new group takes half the width of `beside`. */
  split(beside: Group, side: 'left' | 'right', group: Group): void {
    if (this.#root.cells.length === 1) this.#orientation = 0;
    const trail = this.#trail(beside);
    const [cell, parent] = trail;
    if (cell === undefined || parent === undefined) return;
    const isInRow = (trail.length + this.#orientation) % 2 === 0;
    const share = isInRow ? cell.share / 2 : 0.5;
    const halves = (side === 'left' ? [group, beside] : [beside, group]).map((each) => ({
      share,
      group: each,
      cells: [],
    }));
    if (isInRow) parent.cells.splice(parent.cells.indexOf(cell), 1, ...halves);
    else Object.assign(cell, { group: undefined, cells: halves });
  }

  remove(group: Group): void {
    const [cell, parent, above] = this.#trail(group);
    if (cell === undefined || parent === undefined) return;
    parent.cells = parent.cells
      .filter((each) => each !== cell)
      .map((each) => ({ ...each, share: each.share / (1 - cell.share) }));
    const [only, other] = parent.cells;
    if (only === undefined || other !== undefined) return;
    if (above !== undefined) {
      const lifted = (only.cells.length === 0 ? [only] : only.cells).map((each) => ({
        ...each,
        share: each.share * parent.share,
      }));
      above.cells.splice(above.cells.indexOf(parent), 1, ...lifted);
    } else if (only.cells.length > 0) {
      parent.cells = only.cells;
      this.#orientation = 1 - this.#orientation;
    }
  }

  /** The cell of the group, and then those around it. */
  #trail(group: Group, cell = this.#root): readonly Cell<Group>[] {
    if (cell.group === group) return [cell];
    const found = cell.cells.map((inner) => this.#trail(group, inner)).find((trail) => trail.length > 0);
    return found === undefined ? [] : [...found, cell];
  }
}
