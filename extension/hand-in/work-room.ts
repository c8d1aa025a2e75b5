// Decides what the store of kept work gives up when it is full. Marks matter most, so recordings go last. Pure.

/**
 * `unfinished`: how many of its characters serve only to continue a lesson elsewhere. Releases before 0.40.0 had none.
 */
export type ListedFile = readonly [name: string, characters: number, unfinished?: number];

const MAX_CHARACTERS = 20_000_000;

export interface Room {
  /** The names of the files that lose their unfinished parts. */
  readonly trimmed: readonly string[];
  readonly removed: readonly string[];
}

/** `listed`: the latest file is the last, and stays whole. The oldest give way first. */
export function roomIn(listed: readonly ListedFile[]): Room {
  const older = listed.slice(0, -1);
  const removed = new Set<string>();
  const trimmed: string[] = [];
  let recordings = listed.reduce((sum, [, characters, unfinished = 0]) => sum + characters - unfinished, 0);
  let total = listed.reduce((sum, [, characters]) => sum + characters, 0);
  for (const [name, characters, unfinished = 0] of older) {
    if (recordings <= MAX_CHARACTERS) break;
    removed.add(name);
    recordings -= characters - unfinished;
    total -= characters;
  }
  for (const [name, characters, unfinished = 0] of older) {
    if (total <= MAX_CHARACTERS) break;
    if (unfinished === 0 || removed.has(name)) continue;
    if (unfinished === characters) removed.add(name);
    else trimmed.push(name);
    total -= unfinished;
  }
  return { trimmed, removed: [...removed] };
}
