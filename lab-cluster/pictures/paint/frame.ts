// The frame of a namespace, with the handle that folds it. A folded frame counts the problems that it hides.
import { counted } from '../../base/text/phrases.ts';
import { FRAME_TITLE } from '../layout/card-sizes.ts';
import type { Frame } from '../layout-types.ts';
import { paintStateMark } from '../legend/state-marks.ts';
import { boxAt } from './geometry.ts';
import { Pen } from './pen.ts';
import type { Part } from './scene.ts';
import type { Situation } from './situation.ts';
import { shortened, widthOf } from './words.ts';

export function framePart(situation: Situation, frame: Frame): Part {
  const { namespace, isFolded } = frame;
  // A namespace that could not grow has a second frame.
  const earlier = situation.layout.frames.filter((other) => other.namespace === namespace).indexOf(frame);
  const pen = new Pen(situation.measure);
  const crosses = isFolded
    ? situation.problems.filter((problem) => problem.namespace === namespace && !problem.isPlanned)
    : [];
  const hidden = crosses.filter(({ isUncounted }) => !isUncounted).length;
  const stroke = crosses.length > 0 ? 'bad' : isFolded || situation.diagram.source === 'files' ? 'quiet' : 'hairline';
  pen.rect(frame, isFolded ? 9 : 14, { fill: 'frame', stroke });
  const y = frame.y + (isFolded ? frame.height / 2 : FRAME_TITLE / 2 + 1);
  const indent = situation.isSaved ? 12 : 26;
  const count =
    hidden > 0
      ? pen.text([{ text: String(hidden), ink: 'badText', face: 'strong' }], frame.x + frame.width - 8, y, 'end') + 4
      : 0;
  const name = shortened(
    pen.measure,
    [{ text: namespace, ink: 'strong', face: 'strong' }],
    frame.width - indent - 6 - count,
  );
  const handle = isFolded ? frame : boxAt(frame.x + 4, y - 12, indent + widthOf(pen.measure, name), 24);
  const label = `Namespace ${namespace}${isFolded ? ', folded' : ''}${hidden > 0 ? `, ${counted(hidden, 'problem')}` : ''}`;
  pen.target({ kind: 'fold', key: namespace, label, box: handle }, () => {
    pen.hitArea(handle);
    if (!situation.isSaved) pen.icon(isFolded ? 'right' : 'down', { x: frame.x + 15, y }, 'muted');
    pen.text(name, frame.x + indent, y);
  });
  if (crosses.length > 0) paintStateMark(pen, 'failing', { x: frame.x + frame.width, y: frame.y }, 7);
  pen.solids.push(isFolded ? frame : boxAt(handle.x, y - 8, handle.width, 16));
  return pen.part({
    key: `frame ${namespace}${earlier > 0 ? ` ${earlier}` : ''}`,
    role: 'frame',
    box: boxAt(frame.x, frame.y, frame.width, frame.height),
    label,
    namespace,
  });
}
