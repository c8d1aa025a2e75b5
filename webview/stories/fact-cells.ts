// Turns what a component observed, decided and wrote into cells of the card. An empty fact gets no cell.
import type { Caption, Cell } from '../store/caption.ts';
import { factTitles } from '../store/facts.ts';
import { splitAtCode } from '../../lab-cluster/pictures/legend/short-names.ts';

export function factCells({
  saw,
  decided,
  wrote,
  values = [],
  factTitles: titles = Object.values(factTitles),
}: Caption): readonly Cell[] {
  const facts = titles.flatMap((title, index) => {
    const text = [saw, decided, wrote][index] ?? '';
    const value = splitAtCode(text).map((piece, at) => (at % 2 === 0 ? piece : { code: piece.replaceAll('`', '') }));
    return text === '' ? [] : [{ title, value }];
  });
  return [...values, ...facts];
}
