// Draws the diagrams of the Architecture tab as SVG files. It reads their elements, so the files have what is on
// screen.
import { sequenceFile } from '../../lab-cluster/pictures/sequence/sequence-file.ts';
import type { ArchitectureElement } from '../architecture/architecture-element.ts';
import { architectureFile } from '../../lab-cluster/explain/view-model/architecture/architecture-file.ts';
import type { SavedPicture } from '../protocol.ts';
import type { SequenceElement } from './sequence-element.ts';

/** Without a diagram on screen, as in the text view, it draws the architecture of `cluster`. */
export function shownDiagrams(cluster: ArchitectureElement['picture']): readonly SavedPicture[] {
  const architecture = document.querySelector<ArchitectureElement>('kl-architecture');
  const sequence = document.querySelector<SequenceElement>('kl-sequence');
  const pictures: SavedPicture[] = [];
  if (architecture !== null || sequence === null) {
    const { flow, step, nowUs, isUnfolded, showsSystemPods = false } = architecture ?? {};
    pictures.push({
      kind: 'architecture',
      svg: architectureFile({ picture: cluster, flow, step, nowUs, isUnfolded, showsSystemPods }),
    });
  }
  if (sequence?.flow?.steps.length) pictures.push({ kind: 'sequence', svg: sequenceFile([sequence.flow], sequence) });
  if (pictures.length === 0) throw new Error('There is no sequence to save yet. Apply a manifest first.');
  return pictures;
}
