// Replays the recordings about custom resources, webhooks and aggregated servers, and reports the differences.
import { EXPLAINED } from './explained.ts';
import { type EntryResult, GroupPlayer } from './group-player.ts';
import type { Recording } from './recording.ts';
import type { Target } from './target.ts';

export interface GroupResult {
  readonly file: string;
  readonly group: string;
  readonly entries: readonly (EntryResult & { readonly reason: string | undefined })[];
}

const BY_CHANCE = 'it also differs between two runs of the real server';

/** `only` has names of files or groups, separated by commas. A name that ends with `*` is a prefix. Empty: all. */
export async function replayRecordings(
  recordings: readonly Recording[],
  start: (recording: Recording) => Promise<Target>,
  only = '',
): Promise<readonly GroupResult[]> {
  const isNamed = (name: string): boolean =>
    only === '' ||
    only.split(',').some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each));
  const results: GroupResult[] = [];
  for (const recording of recordings) {
    let target: Target | undefined;
    for (const [group, recorded] of recording.groups) {
      if (!isNamed(group) && !isNamed(recording.name)) continue;
      target ??= await start(recording);
      // The recorder halted the controllers here, because their reads cause conversions, too.
      const isHalted = group.startsWith('conversion');
      if (isHalted) await target.setControllers('halted');
      const played = await new GroupPlayer(target, recording, recorded).play();
      if (isHalted) await target.setControllers('running');
      const entries = played.map((entry) => ({
        ...entry,
        reason: EXPLAINED[entry.id] ?? (recording.differed.includes(entry.id) ? BY_CHANCE : undefined),
      }));
      results.push({ file: recording.name, group, entries });
      if (
        !entries.some(
          ({ differences, reason }) => reason === undefined && differences[0]?.startsWith('status') === true,
        )
      )
        continue;
      // The group may have left objects behind, which must not disturb the next one.
      await target.close();
      target = undefined;
    }
    await target?.close();
  }
  return results;
}

/** `shown` differences of each entry, then equal / total for each group and file. */
export function replayReport(results: readonly GroupResult[], shown: number, keyOrder: 'shown' | 'hidden'): string {
  const lines: string[] = [];
  for (const { id, differences, reordered, reason } of shown === 0 ? [] : results.flatMap(({ entries }) => entries)) {
    if (differences.length > 0) lines.push(reason === undefined ? `DIFFERS ${id}` : `DIFFERS ${id}: ${reason}`);
    else if (keyOrder === 'shown' && reordered.length > 0) lines.push(`REORDERED ${id}`, `  ${reordered[0]}`);
    lines.push(...differences.slice(0, shown).map((line) => `  ${line}`));
  }
  const tally = (name: string, of: readonly GroupResult[]): string => {
    const entries = of.flatMap((result) => result.entries);
    return `${name}: equal ${entries.filter(({ differences }) => differences.length === 0).length}/${entries.length}`;
  };
  const files = [...new Set(results.map(({ file }) => file))];
  const ofFile = (name: string): readonly GroupResult[] => results.filter(({ file }) => file === name);
  return [
    ...lines,
    ...results.map((result) => `  ${tally(result.group, [result])}`),
    ...files.map((file) => tally(`${file}.json`, ofFile(file))),
    tally('custom resources, webhooks and aggregation', results),
  ].join('\n');
}
