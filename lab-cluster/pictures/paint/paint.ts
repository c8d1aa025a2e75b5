// Paints a scene as parts of pure SVG, for the view and for saved files. An unchanged part has unchanged markup.
import { boundsOf, grown } from '../layout/boxes.ts';
import { beadParts } from './beads.ts';
import { callerParts, changeParts, presenceParts, rateParts, serviceNameParts, settingParts } from './captions.ts';
import { cardPart } from './card.ts';
import { crossesOf, crossParts } from './crosses.ts';
import { framePart } from './frame.ts';
import { Space } from './free-space.ts';
import { boxAt } from './geometry.ts';
import { HUES } from './inks.ts';
import { linePart, redBackTo, shownLines } from './lines.ts';
import { litParts } from './lit-fields.ts';
import { notesOf } from './notes.ts';
import { Pen } from './pen.ts';
import { tileGradients } from '../legend/pod-tile.ts';
import type { Part, Scene } from './scene.ts';
import { situationOf } from './situation.ts';

/** In the order of painting. */
export function paint(scene: Scene): readonly Part[] {
  const { layout } = scene;
  const situation = situationOf(scene);
  const lines = shownLines(situation);
  const crosses = crossesOf(situation, lines);
  const ground = [gradientsPart(scene), ...layout.frames.map((frame) => framePart(situation, frame))];
  const plainLines = lines.map((line) => linePart(situation, line));
  const cards = layout.cards.flatMap((box) => {
    const card = situation.cards.get(box.key);
    return card ? [cardPart(situation, card, box)] : [];
  });
  const marks = crossParts(situation, crosses);
  const whole = boundsOf([boxAt(0, 0, layout.width, layout.height), ...(scene.room ? [scene.room] : [])]);
  const area = scene.isSaved && layout.content ? grown(layout.content, 24) : whole;
  const paper = { space: new Space(layout, [...ground, ...plainLines, ...cards, ...marks]), area, lines };
  // What comes first gets the room. Rates change most often, so they come after the notes.
  const { parts: notes, pointedAt } = notesOf(situation, paper, crosses);
  const below = [
    ...ground,
    ...(pointedAt.size === 0 ? plainLines : lines.map((line) => linePart(situation, redBackTo(line, pointedAt)))),
  ];
  const captions = [changeParts, callerParts, rateParts, serviceNameParts, presenceParts, settingParts].flatMap(
    (partsOf) => partsOf(situation, paper),
  );
  const lit = litParts(situation, cards, lines);
  return [...below, ...beadParts(situation, lines), ...cards, ...lit, ...captions, ...notes, ...marks];
}

function gradientsPart({ measure }: Scene): Part {
  const pen = new Pen(measure);
  pen.raw(tileGradients(HUES.slice(1)));
  return pen.part({ key: 'gradients', role: 'decoration' });
}
