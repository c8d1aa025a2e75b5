// What the user has chosen in the Application picture: its level, zoom, folded namespaces, focus and filter.
import type { Diagram } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Level } from '../../lab-cluster/pictures/layout-types.ts';

export interface DrawingChoices {
  readonly level: Level | 'fit';
  /** Enlarges the most detailed level further. */
  readonly zoom: number;
  /** The system namespaces that the user unfolded, and the others that the user folded. */
  readonly toggled: readonly string[];
  /** The key of a card, or empty. */
  readonly focus: string;
  readonly filter: string;
}

export const firstChoices: DrawingChoices = { level: 'fit', zoom: 1, toggled: [], focus: '', filter: '' };

export const levels: readonly Level[] = ['names', 'pods', 'labels'];
const zoomStep = 0.25;
const mostZoom = 2;

/** Zooming changes the level first. It never makes a text smaller than 12 px. */
export function zoomed(shown: Level, zoom: number, direction: 1 | -1): Pick<DrawingChoices, 'level' | 'zoom'> {
  const level = zoom > 1 ? undefined : levels[levels.indexOf(shown) + direction];
  return level === undefined
    ? { level: shown, zoom: Math.min(mostZoom, Math.max(1, zoom + direction * zoomStep)) }
    : { level, zoom: 1 };
}

export function foldedNamespaces({ namespaces }: Diagram, toggled: readonly string[]): readonly string[] {
  return namespaces.filter(({ name, isSystem }) => isSystem !== toggled.includes(name)).map(({ name }) => name);
}

export function withToggled({ toggled }: DrawingChoices, namespace: string): Pick<DrawingChoices, 'toggled'> {
  return {
    toggled: toggled.includes(namespace) ? toggled.filter((name) => name !== namespace) : [...toggled, namespace],
  };
}

export function areChoices(value: unknown): value is DrawingChoices {
  const { level, zoom, toggled, focus, filter } = (value ?? {}) as Partial<DrawingChoices>;
  const isLevel = level === 'fit' || levels.some((known) => known === level);
  const isZoom = typeof zoom === 'number' && zoom >= 1 && zoom <= mostZoom;
  return isLevel && isZoom && Array.isArray(toggled) && typeof focus === 'string' && typeof filter === 'string';
}
