// The Application picture as it is drawn at one moment.
import type { Box } from '../../lab-cluster/pictures/layout-types.ts';
import type { Part, Scene } from '../../lab-cluster/pictures/paint/scene.ts';
import type { Trouble } from '../store/current-problem.ts';
import type { Hidden } from './hidden.ts';

export interface Drawing {
  readonly scene: Scene;
  readonly parts: readonly Part[];
  /** The area of the SVG element, in the pixels of the layout. */
  readonly view: Pick<Box, 'width' | 'height'>;
  readonly scale: number;
  readonly isEmpty: boolean;
  readonly hidden: Hidden;
  readonly troubles: readonly Trouble[];
  /** What the answer is about, and must be in view. The last box matters most. */
  readonly subject: { readonly key: string; readonly boxes: readonly Box[] };
}
