// Decides which pods of a node the upright picture names, and which it shows as tiles with a count.
import type { Box } from './boxes.ts';
import { maxNamedPods } from './level.ts';

export interface PodWish {
  /** The pod takes part in the current step, is selected or fails. It keeps its name as long as there is any room. */
  readonly required: boolean;
  /** Its state needs a second line. */
  readonly words: boolean;
  /** Width of its glyph and its whole name. */
  readonly nameWidth: number;
  /** Width of its state beside the name. */
  readonly wordsWidth: number;
}

export interface PodLine extends Box {
  /** Index among the pods of the node. */
  readonly pod: number;
  readonly lines: 1 | 2;
}

export interface TileBlock extends Box {
  readonly pods: readonly number[];
  /** Distance from one tile to the next. */
  readonly pitch: number;
  readonly across: number;
  /** Height of the tiles without the count below them. */
  readonly tilesHeight: number;
}

export interface PodPlan {
  readonly lines: readonly PodLine[];
  readonly tiles: TileBlock | undefined;
}

export interface PodRoom extends Box {
  readonly rowHeight: number;
}

export const twoLines = 40;
const tileLabel = 20;
const tileTop = 4;
/** Tiles are aligned with the glyphs of named pods. */
const tilePadding = 8;
const pitches = [12, 10, 8, 6, 5, 4];
/** Least width for a glyph and a name. */
const minColumn = 145;
const columnGap = 8;

function podColumns(width: number): number {
  return Math.max(1, Math.floor((width + columnGap) / (minColumn + columnGap)));
}

function heightOf(wish: PodWish, rowHeight: number, words: boolean): number {
  return wish.words && words ? twoLines : rowHeight;
}

/** The height that the pods need if all of them keep their names and states. */
export function wishedHeight(pods: readonly PodWish[], width: number, rowHeight: number): number {
  const columns = podColumns(width);
  const isNamed = (pod: PodWish) => pod.required || pods.length <= maxNamedPods * columns;
  const named = pods.filter(isNamed).slice(0, maxNamedPods * columns);
  const tiled = pods.length - named.length;
  return namedHeight(named, width, rowHeight) + (tiled === 0 ? 0 : tilesHeight(tiled, width, 12) + tileTop + tileLabel);
}

/** The least height in which the names fit into their columns in order. */
function namedHeight(named: readonly PodWish[], width: number, rowHeight: number): number {
  const order = named.map((_, index) => index);
  const whole = named.reduce((sum, pod) => sum + heightOf(pod, rowHeight, true), 0);
  const room = { x: 0, y: 0, w: width, h: 0, rowHeight };
  for (let height = Math.ceil(whole / podColumns(width)); height < whole; height += 4) {
    if (flow(order, named, room, height, () => true) !== undefined) {
      return height;
    }
  }
  return whole;
}

/** If there is too little height, states are left out first, because the glyph shows them too. Then names become tiles. */
export function planPods(pods: readonly PodWish[], room: PodRoom): PodPlan {
  const columns = podColumns(room.w);
  const all = pods.map((_, index) => index);
  if (pods.length <= maxNamedPods * columns) {
    for (const withWords of [() => true, (pod: PodWish) => pod.required]) {
      const lines = flow(all, pods, room, room.h, withWords);
      if (lines !== undefined) {
        return { lines, tiles: undefined };
      }
    }
  }
  return planWithTiles(pods, room, columns);
}

/** Names as many pods as possible, required ones first, so that the tiles of the others still have room. */
function planWithTiles(pods: readonly PodWish[], room: PodRoom, columns: number): PodPlan {
  const order = pods.map((_, index) => index).sort((a, b) => Number(pods[b]?.required) - Number(pods[a]?.required) || a - b);
  const required = pods.filter((pod) => pod.required).length;
  const most = Math.min(maxNamedPods * columns, pods.length <= maxNamedPods * columns ? pods.length - 1 : required);
  for (let count = most; count >= 0; count--) {
    const tiled = order.slice(count).sort((a, b) => a - b);
    const least = tilesHeight(tiled.length, room.w, count > 0 ? 8 : 4) + tileTop + tileLabel;
    const named = order.slice(0, count).sort((a, b) => a - b);
    const lines = flow(named, pods, room, room.h - least, () => true) ?? flow(named, pods, room, room.h - least, () => false);
    if (lines !== undefined) {
      const y = lines.reduce((end, line) => Math.max(end, line.y + line.h), room.y);
      const left = { ...room, y, h: room.y + room.h - y };
      return { lines, tiles: left.h < tileTop + tileLabel ? undefined : tileBlock(tiled, left) };
    }
  }
  return { lines: [], tiles: undefined };
}

/** Puts names below each other, then in the next column. Undefined if they do not fit. */
function flow(
  named: readonly number[],
  pods: readonly PodWish[],
  room: PodRoom,
  height: number,
  withWords: (pod: PodWish) => boolean,
): readonly PodLine[] | undefined {
  const columns = podColumns(room.w);
  const width = (room.w - (columns - 1) * columnGap) / columns;
  const lines: PodLine[] = [];
  let column = 0;
  let y = 0;
  for (const pod of named) {
    const wish = pods[pod];
    if (wish === undefined) {
      continue;
    }
    const h = heightOf(wish, room.rowHeight, withWords(wish));
    if (y + h > height) {
      column++;
      y = 0;
    }
    if (column >= columns || h > height) {
      return undefined;
    }
    const lineCount = wish.words && withWords(wish) ? 2 : 1;
    lines.push({ pod, lines: lineCount, x: room.x + column * (width + columnGap), y: room.y + y, w: width, h });
    y += h;
  }
  return lines;
}

function tilesAcross(width: number, pitch: number): number {
  return Math.max(1, Math.floor((width - tilePadding) / pitch));
}

function tilesHeight(count: number, width: number, pitch: number): number {
  return Math.ceil(count / tilesAcross(width, pitch)) * pitch;
}

/** The largest tiles that fit. If even the smallest ones do not, the count includes pods without a tile. */
function tileBlock(pods: readonly number[], room: Box): TileBlock {
  const height = room.h - tileTop - tileLabel;
  const pitch = pitches.find((candidate) => tilesHeight(pods.length, room.w, candidate) <= height) ?? 4;
  const across = tilesAcross(room.w, pitch);
  const rows = Math.min(Math.ceil(pods.length / across), Math.max(0, Math.floor(height / pitch)));
  return {
    x: room.x,
    y: room.y + tileTop,
    w: room.w,
    h: rows * pitch + tileLabel,
    pods,
    pitch,
    across,
    tilesHeight: rows * pitch,
  };
}
