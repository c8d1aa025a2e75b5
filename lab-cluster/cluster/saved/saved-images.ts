// Saves the images that the nodes have pulled, and loads them again. With them, containers also start while the
// registry is down.
import { imageStore } from '../../components/node/runtime/container-table.ts';
import type { CriImage } from '../../components/node/runtime/cri.ts';
import type { Machines } from '../wiring/machines.ts';

/** The name among the saved files. */
export const IMAGES = 'pulled images';

type SavedImages = Readonly<Record<string, readonly CriImage[]>>;

/** `built`: only the images of users, which a node may have loaded, or whose tag may have moved on. */
export function saveImages({ nodes }: Machines, which: 'all' | 'built'): Readonly<Record<string, string>> {
  const isKept = ({ builtId }: CriImage): boolean => which === 'all' || builtId !== undefined;
  const saved: SavedImages = Object.fromEntries(
    nodes.map((node) => [node.name, [...imageStore(node).values()].filter(isKept)]),
  );
  return which === 'built' && Object.values(saved).flat().length === 0 ? {} : { [IMAGES]: JSON.stringify(saved) };
}

/** Call this before any process starts. */
export function loadImages({ nodes }: Machines, text: string | undefined): void {
  if (text === undefined) return;
  const saved = JSON.parse(text) as SavedImages;
  for (const node of nodes) for (const image of saved[node.name] ?? []) imageStore(node).set(image.name, image);
}
