// Keeps the extension's copy of the screen memory up to date.
import type { HostLink } from './host-link.ts';
import type { Level } from './levels.ts';
import { memoryOf, type ScreenMemory } from './screen-memory.ts';
import type { ViewStore } from './view-store.ts';

type Field = keyof ScreenMemory;

/** Gives the extension each field of the memory when it has changed. */
export function rememberChanges(store: ViewStore, { extension }: HostLink): void {
  let sent: ScreenMemory | undefined;
  store.subscribe(() => {
    // The memory of the previous page arrives before the first state of the lab.
    if (store.state.lab === undefined) return;
    const [before, memory] = [sent, memoryOf(store.state)];
    sent = memory;
    for (const field of Object.keys(memory) as Field[]) {
      if (before === undefined || !isSame(field, before, memory)) extension.remember({ field, value: memory[field] });
    }
  });
}

function isSame(field: Field, a: ScreenMemory, b: ScreenMemory): boolean {
  if (a[field] === b[field]) return true;
  if (field === 'basis') return haveSameValues(a.basis, b.basis);
  if (field !== 'levels' || a.levels.length !== b.levels.length) return false;
  const others = b.levels.map(withoutLiveData);
  return a.levels.map(withoutLiveData).every((level, depth) => haveSameValues(level, others[depth] ?? {}));
}

/** An open box changes several times a second, and a new page asks for it again anyway. */
function withoutLiveData(level: Level): object {
  return level.kind === 'box' ? { ...level, box: level.box?.title } : level;
}

function haveSameValues(a: object, b: object): boolean {
  const [first, second] = [new Map(Object.entries(a)), new Map(Object.entries(b))];
  return [...first.keys(), ...second.keys()].every((key) => first.get(key) === second.get(key));
}
