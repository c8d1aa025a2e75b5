// Keeps each button of a box in its place while the card changes, so that a click does not hit its neighbour.
interface Labelled {
  readonly label: string;
}

/** `before` are the labels on screen. New buttons take the free places, in their order. */
export function inSamePlaces<CardAction extends Labelled>(
  cardActions: readonly CardAction[],
  before: readonly string[],
): readonly CardAction[] {
  const kept = cardActions.map((_, place) => cardActions.find(({ label }) => label === before[place]));
  const others = cardActions.filter((cardAction) => !kept.includes(cardAction));
  return kept.flatMap((cardAction) => cardAction ?? others.shift() ?? []);
}
