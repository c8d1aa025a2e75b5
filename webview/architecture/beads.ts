// Runs beads along the lines of the diagram. They are HTML elements above it, so the browser moves them without
// painting it again.
import { distance, lengthOf, type Path } from '../../lab-cluster/pictures/paint/geometry.ts';
import { reducedMotion } from '../elements/view-element.ts';

const MAX_BEADS = 24;
const RUN_MS = 600;
/** All beads of one call start within this time, so that they do not lag behind the cluster. */
const MAX_DELAY_MS = 1200;

/** The beads start one after the other. */
export function runBeads(layer: Element, paths: readonly Path[], scale: number, kind: 'order' | 'heartbeat'): void {
  if (paths.length === 0 || document.hidden || reducedMotion()) return;
  const shown = paths.filter((path) => path.length > 1).slice(0, Math.max(0, MAX_BEADS - layer.childElementCount));
  for (const [index, path] of shown.entries()) {
    const length = lengthOf(path);
    let passed = 0;
    const frames = path.map((point, corner) => {
      passed += distance(path[corner - 1] ?? point, point);
      return {
        offset: Math.min(1, passed / length),
        opacity: 1,
        transform: `translate(${point.x * scale}px,${point.y * scale}px)`,
      };
    });
    const bead = document.createElement('i');
    bead.className = kind;
    layer.append(bead);
    const delay = kind === 'heartbeat' ? 0 : index * Math.min(RUN_MS * 0.7, MAX_DELAY_MS / shown.length);
    bead.animate(frames, {
      duration: kind === 'heartbeat' ? 1.5 * RUN_MS : RUN_MS,
      delay,
      easing: 'ease-in-out',
    }).onfinish = () => bead.remove();
  }
}
