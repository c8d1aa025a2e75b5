// Draws sequences of keys from a grammar of vi's commands.
import type { Rng } from '../../base/sim/sim.ts';
import type { KeyCase } from './cases.ts';

/** `{name}` stands for one choice of that rule. Spaces divide the choices, and `␣` is a space. */
const RULES: Readonly<Record<string, string>> = {
  command: `{move} {move} {move} {operation} {operation} {operation} {edit} {edit} {insertion} {insertion} {selection} {selection} {ex} {ex}
    {count}. u u<C-R> {count}p {count}P "ap "1p qq{operation}{move}q@q ma{move}{operator}'a ma{move}\`a`,
  count: '{none} {none} {none} {none} 2 3 5',
  none: '',
  move: '{count}{step} {count}{step} {jump} {count}j {count}<Down> {count}<Right> <Up> <End>',
  step: 'h j k l w b e W B E ge + - } { f{letter} t{letter} F{letter} T{letter} ; , n N * #',
  jump: '0 ^ $ gg G 4G 10G 12G 17G % /{word}<CR> ?{word}<CR> 7|',
  letter: 'a e n : ␣ " o -',
  word: 'name ng e\\> ^␣*- [0-9]\\+ :$ \\<s o.t',
  operator: 'd d y > < gU g~',
  object: 'iw aw iW aW i" a" i[ a[ i{ i( ip ap',
  target: '{count}{step} {count}{step} {jump} {object}',
  operation:
    '{operator}{target} {operator}{target} {count}dd {count}yy {count}>> {count}<< "a{count}yy "Ayy {count}cc{typing}<Esc> {change}{typing}<Esc>',
  change: 'cw ce c$ ciw caw cW c2w c0 C s 3s S',
  edit: '{count}x {count}X D {count}J gJ {count}~ {count}r{letter} {count}<C-A> <C-X> ddp xp yyp',
  insertion: '{insert}{typing}<Esc> {insert}{typing}{typing}{typing}<Esc> {count}{insert}{text}<Esc> R{text}<Esc>',
  insert: 'i a I A o o O',
  typing: '{text} {text} {text} {text}<CR>{text} <Tab>{text} <BS> <BS><BS> <C-W> <C-T> <C-D> <Del> <Left>{text} <CR>',
  text: 'x key:␣value -␣item env: ␣␣ #␣note two␣words',
  selection:
    '{visual}{extend}{ending} {visual}{extend}{extend}{ending} v{object}{ending} <C-V>{count}j{extend}{block}{text}<Esc> V{extend}:{action}<CR>',
  visual: 'v V V <C-V>',
  extend: '{count}j {count}j {count}k {count}l w e b $ } o',
  ending: 'd x y > < 2> J ~ U r{letter} c{text}<Esc> yP ygvp <Esc>gvd',
  block: 'I A c',
  ex: ':{range}{action}<CR> :{range}{action}<CR> :g/{word}/{action}<CR> :set␣{option}<CR> :retab<CR> :{line}<CR>',
  range: '{none} % {line} 2,4 .,+1 .,$ 6,9',
  line: '3 7 $ .',
  action: 'd y > < j m0 m$ t. t0 s/{word}/{replacement}/ s/{word}/{replacement}/g s/^/␣␣/ s/$/!/ normal␣A; normal␣dw',
  replacement: '{none} X [&] \\U& a\\rb',
  option: 'et noet ai noai sw=4 ts=4 sts=2 paste ic',
};

export function drawCase(rng: Rng): KeyCase {
  const pick = <Item>(items: readonly Item[]): Item => items[rng.below(items.length)] as Item;
  const setup = pick(['yaml', 'yaml', 'vimrc', 'text'] as const);
  const start = `${pick([1, 2, 3, 4, 5, 7, 9, 10, 12, 14, 18, 20].filter((line) => setup !== 'text' || line < 10))}G${pick(['', 'w', '$', '3l'])}`;
  return { setup, keys: start + expandRules(RULES, '{command}'.repeat(pick([2, 3, 4, 5])), rng) };
}

export function expandRules(rules: typeof RULES, text: string, rng: Rng): string {
  return text.replaceAll('␣', ' ').replace(/\{([a-z]+)\}/g, (_, rule: string) => {
    const choices = (rules[rule] ?? '').split(/\s+/);
    return expandRules(rules, choices[rng.below(choices.length)] ?? '', rng);
  });
}
