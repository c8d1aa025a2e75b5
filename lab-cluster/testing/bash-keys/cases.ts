// Sequences of keys for the prompt of bash: draws them, and types them into our shell.
import type { Rng } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import { bytesOfKey, KEY_NOTATION } from '../../unix/editors/testing.ts';
import { openShell } from '../fixtures/terminal-user.ts';
import { expandRules } from '../vim/grammar.ts';

export interface RecordedCase {
  /** In Vim's notation. */
  readonly keys: string;
  /** The line after the keys, with § at the cursor. */
  readonly line: string;
}

/** They only fill the history. */
const EARLIER_LINES = [
  ': kubectl get pods -n kube-system',
  ': vi /etc/kubernetes/manifests/etcd.yaml',
  `: k get pod web -o jsonpath='{.spec.nodeName} x'`,
  ': echo "héllo web"',
  ': kubectl get pods -n kube-system',
  ': ls $(echo a b)',
  ': k logs web >/dev/null # quiet',
  ': k run web --image=nginx:1.27',
];

const RULES: Readonly<Record<string, string>> = {
  start: '{line} {line} {line} {line} <Up> {search} {line}{move}{cut}<C-A>#<CR>{text}',
  line: 'kubectl␣get␣pods␣-o␣wide cat␣/etc/hosts␣|␣grep␣node-1 k␣label␣pod␣my_app␣␣tier=Front␣ echo␣"größe␣é"␣--dry-run=client',
  action:
    '{move} {move} {move}{move} {cut} {cut} {move}{cut} {cut}{move}{yank} {yank} {text} {edit} {edit} {history} {argument} {search}',
  move: '<C-A> <C-E> <C-B> <C-F> <Left> <Right> <Home> <End> <M-b> <M-b><M-b> <M-f> <Esc>[1;5D <Esc>[1;5C <Esc>[1;3D <Esc>[1;3C',
  cut: '<C-W> <C-W> <C-W><C-W> <C-U> <C-K> <M-d> <Esc><BS> <Esc><BS><Esc><BS> <Esc>[3;5~',
  yank: '<C-Y> <C-Y> <C-Y><M-y> <C-Y><M-y><M-y> <M-y>',
  // If all keys arrive at once, bash joins two cuts although text stands between them. Ctrl-@ prevents that, and
  // changes nothing else.
  text: '{typed}<C-@>',
  typed: 'x ␣ ␣-A web-1 a/b.c',
  edit: '<BS> <C-H> <Del> x<C-D> <C-T> <M-u> <M-l> <M-c> <C-_> <C-_><C-_> <C-L>',
  history: '<Up> <C-P> <C-P><C-P><C-P> <Down> <C-N> <Esc>< <Esc>>',
  argument: '<M-.> <M-.> <M-_> {argument}<M-.> {argument}<M-.><M-.>',
  search: '<C-R>{word}{further}{leave}',
  word: 'get web kube pod etc e -n ll nosuch <C-R>',
  further: '{none} {none} {none} <C-R> <C-R> <C-R><C-R> <BS> z<BS> <C-W>',
  none: '',
  leave: '<C-E> <C-A> <C-J> <C-G> <C-K> <Left> <Right> <M-f> <Up> <C-N>',
};

export function drawKeys(rng: Rng): string {
  return expandRules(RULES, `{start}${'{action}'.repeat(2 + rng.below(5))}`, rng);
}

/** The edited line becomes a comment, so that it enters the history without running. */
export function inputOf(keys: string): string {
  return `${EARLIER_LINES.join('\r')}\r${keys}§<C-A>#<CR>history<CR>`.replace(KEY_NOTATION, bytesOfKey);
}

export function lineIn(output: string): string {
  return [...output.matchAll(/^ +\d+ +#(.*§.*)/gm)].at(-1)?.[1] ?? '';
}

export function runOurs(keys: string): string {
  return lineIn(toText(openShell({ shell: 'bash' }).type(toBytes(inputOf(keys)))));
}
