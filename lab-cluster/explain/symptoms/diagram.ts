// Takes the causes out of the Application picture. What exists and how its pods are doing stays.
import type { Card, Diagram, Line } from '../../pictures/diagram-types.ts';
import { OUTSIDE } from '../../pictures/line-key.ts';

export function diagramWithoutCauses(diagram: Diagram): Diagram {
  const existing = diagram.cards.filter(({ presence, isForProblem }) => presence !== 'missing' && !isForProblem);
  const keys = new Set(existing.map(({ key }) => key));
  const lines = diagram.lines
    .filter(({ from, to, isGuess }) => keys.has(from) && keys.has(to) && !isGuess)
    .map(({ isBroken: _isBroken, ...line }) => line);
  const cards = existing
    .filter(({ key }) => key !== OUTSIDE || lines.some(({ from }) => from === OUTSIDE))
    .map((card) => cardWithoutCauses(card, diagram.lines));
  const namespaces = diagram.namespaces.filter(({ name }) => cards.some(({ namespace }) => namespace === name));
  return { ...diagram, cards, lines, namespaces, problems: [] };
}

/** A Service whose selector matches nothing has the colour of its near miss, which would give that away. */
function cardWithoutCauses({ doubt: _doubt, look, ...card }: Card, lines: readonly Line[]): Card {
  const hasNearMiss = card.role === 'service' && lines.some(({ from, isGuess }) => isGuess && from === card.key);
  const tags = card.tags.map(({ intended, ...tag }) => ({ ...tag, text: intended ?? tag.text }));
  return { ...card, tags, ...(look && !hasNearMiss && { look }) };
}
