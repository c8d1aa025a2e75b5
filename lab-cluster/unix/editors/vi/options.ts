// The options of vi, and the arguments of `:set`.
import { notSimulated, refuse } from './failure.ts';

export const DEFAULT_OPTIONS = {
  autoindent: false,
  cursorcolumn: false,
  cursorline: false,
  expandtab: false,
  fileformat: 'unix',
  filetype: '',
  hlsearch: false,
  ignorecase: false,
  incsearch: false,
  joinspaces: true,
  list: false,
  listchars: 'eol:$',
  number: false,
  paste: false,
  readonly: false,
  relativenumber: false,
  ruler: true,
  scrolloff: 0,
  shiftround: false,
  shiftwidth: 8,
  showcmd: true,
  showmode: true,
  smartcase: false,
  smartindent: false,
  smarttab: false,
  softtabstop: 0,
  tabstop: 8,
  wrap: true,
  wrapscan: true,
};

export type Options = typeof DEFAULT_OPTIONS;

const SHORT_NAMES = new Map(
  `ai:autoindent cuc:cursorcolumn cul:cursorline et:expandtab ff:fileformat ft:filetype hls:hlsearch ic:ignorecase is:incsearch
  js:joinspaces lcs:listchars nu:number ro:readonly rnu:relativenumber ru:ruler so:scrolloff sr:shiftround sw:shiftwidth sc:showcmd
  smd:showmode scs:smartcase si:smartindent sta:smarttab sts:softtabstop ts:tabstop ws:wrapscan`
    .split(/\s+/)
    .map((pair) => pair.split(':') as [string, string]),
);

/** These values ask for what the editor does anyway. */
const ALREADY_TRUE =
  /^(?:nocompatible|nocp|(?:backspace|bs)=(?:2|indent,eol,start)|(?:encoding|enc)=utf-?8|mouse(?:=|-=a)|no(?:swapfile|backup|errorbells|visualbell)|(?:background|bg)=(?:dark|light)|(?:textwidth|tw)=0|magic)$/;

const OTHER_OPTIONS = new Set(
  `autoread ar autowrite aw background bg backspace bs backup bk belloff binary bin breakindent cindent cin clipboard cb cmdheight colorcolumn
  cc columns comments compatible cp completeopt confirm copyindent encoding enc endofline eol errorbells eb fileencoding fenc fixendofline
  fixeol foldenable fen foldlevel foldlevelstart foldmethod fdm formatoptions fo gdefault hidden history hi indentexpr inde indentkeys indk
  iskeyword isk laststatus ls lazyredraw linebreak lbr lines magic modeline modifiable ma mouse nrformats numberwidth pastetoggle pt path
  shell showbreak showmatch sm sidescroll signcolumn spell splitbelow splitright startofline statusline swapfile syntax syn t_Co term
  termguicolors textwidth tw timeout timeoutlen title ttimeout ttimeoutlen ttyfast undofile undolevels updatetime viminfo virtualedit ve
  visualbell vb whichwrap ww wildmenu wildmode wrapmargin all`.split(/\s+/),
);
const MAX_WIDTH = 9999;

/** Applies one argument of `:set`. Returns the text to show, if the argument asks for a value. */
export function setOption(options: Options, argument: string): string | undefined {
  if (ALREADY_TRUE.test(argument)) return undefined;
  const [, word = '', operator = '', value = ''] = /^(\w*)([-+]?=|[:!?&]|)(.*)$/s.exec(argument) ?? [];
  const prefix = nameOf(word) === undefined ? (/^(?:no|inv)/.exec(word)?.[0] ?? '') : '';
  const name = nameOf(word.slice(prefix.length));
  if (name === undefined) {
    if (OTHER_OPTIONS.has(word) || OTHER_OPTIONS.has(word.slice(prefix.length))) notSimulated(`the option ${argument}`);
    refuse(`E518: Unknown option: ${argument}`);
  }
  const old = options[name];
  const assigns = /[=:]/.test(operator);
  const set = (next: boolean | number | string): undefined => void Object.assign(options, { [name]: next });
  if (!assigns && value !== '') refuse(`E488: Trailing characters: ${argument}`);
  if (operator === '&') return set(DEFAULT_OPTIONS[name]);
  if (typeof old === 'boolean' ? assigns : prefix !== '') refuse(`E474: Invalid argument: ${argument}`);
  if (typeof old === 'boolean' && operator !== '?')
    return set(operator === '!' || prefix === 'inv' ? !old : prefix === '');
  if (!assigns) return describeOption(options, name);
  if (typeof old === 'string') {
    if (name === 'fileformat' && value !== 'unix' && value !== 'dos') refuse(`E474: Invalid argument: ${argument}`);
    const others = old.split(',').filter((item) => item !== value && item !== '');
    return set(operator === '+=' ? [...others, value].join(',') : operator === '-=' ? others.join(',') : value);
  }
  if (!/^-?\d+$/.test(value)) refuse(`E521: Number required after =: ${argument}`);
  const number =
    operator === '+=' ? Number(old) + Number(value) : operator === '-=' ? Number(old) - Number(value) : Number(value);
  if (name !== 'softtabstop' && number < (name === 'tabstop' ? 1 : 0))
    refuse(`E487: Argument must be positive: ${argument}`);
  return number > MAX_WIDTH ? refuse(`E474: Invalid argument: ${argument}`) : set(number);
}

export function changedOptions(options: Options): readonly string[] {
  const names = Object.keys(options) as (keyof Options)[];
  return names.filter((name) => options[name] !== DEFAULT_OPTIONS[name]).map((name) => describeOption(options, name));
}

function describeOption(options: Options, name: keyof Options): string {
  const value = options[name];
  return typeof value === 'boolean' ? `${value ? '  ' : 'no'}${name}` : `  ${name}=${value}`;
}

function nameOf(word: string): keyof Options | undefined {
  const name = SHORT_NAMES.get(word) ?? word;
  return Object.hasOwn(DEFAULT_OPTIONS, name) ? (name as keyof Options) : undefined;
}
