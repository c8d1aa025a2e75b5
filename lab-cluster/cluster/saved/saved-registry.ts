// Saves the simulated registry with its accounts and images, and loads it again.
import type { ImageRegistry } from '../../components/node/images/built/image-registry.ts';
import { PUSHED_IMAGES, type SavedState } from './saved-state.ts';

export function withRegistry(state: SavedState, registry: ImageRegistry): SavedState {
  const text = registry.save();
  return text === undefined ? state : { ...state, files: { ...state.files, [PUSHED_IMAGES]: text } };
}

export function resumeRegistry(registry: ImageRegistry, state: SavedState | undefined): void {
  const text = state?.files[PUSHED_IMAGES];
  if (text !== undefined) registry.load(text);
}
