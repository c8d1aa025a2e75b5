// The named colours of the picture, as mixtures of a theme's few colours. The view mixes them in CSS, and a saved file
// in numbers.
import type { Look } from '../diagram-types.ts';

/** The colour of a workload. 0 is neutral. */
export type Hue = 0 | Look['colour'];

/**
 * What a component is for. `lit` is the colour of a replay. No role is green, amber or red, because those mean state.
 */
export type Role = keyof typeof ROLE_COLOURS;

export type Ink =
  | keyof ReturnType<typeof plainInks>
  | `${keyof ReturnType<typeof hueInks>}${Hue}`
  | `${Role}${keyof ReturnType<typeof roleInks>}`;

export interface Theme {
  readonly isLight: boolean;
  readonly isHighContrast: boolean;
  readonly background: string;
  readonly foreground: string;
  readonly description: string;
  readonly link: string;
  readonly red: string;
  readonly yellow: string;
  readonly blue: string;
  readonly green: string;
  /** The border of the acting part in high contrast. */
  readonly activeBorder: string;
  /** The border of high contrast. */
  readonly border: string;
  readonly workload: (colour: Look['colour']) => { readonly fill: string; readonly line: string };
  /** `percent` of the first colour, and the rest of the second. */
  readonly mix: (first: string, percent: number, second: string) => string;
}

/**
 * Only blues and violets: green, amber and red mean state, and magenta is traffic. Dark themes draw lines in the colour
 * of the fill.
 */
export const WORKLOAD_COLOURS = {
  1: { name: 'sky', fill: '#2dd4ff', lightLine: '#007ca6' },
  2: { name: 'lavender', fill: '#d6ccff', lightLine: '#46308f' },
  3: { name: 'violet', fill: '#a888ff', lightLine: '#7a45e0' },
  4: { name: 'cobalt', fill: '#558bff', lightLine: '#2152d9' },
  5: { name: 'ice', fill: '#c2eeff', lightLine: '#14456b' },
  6: { name: 'steel', fill: '#72a9d0', lightLine: '#456f96' },
} as const;

export const HUES = [0, 1, 2, 3, 4, 5, 6] as const;

const ROLE_COLOURS = {
  store: { dark: '#4c9dff', light: '#1668dc' },
  decide: { dark: '#a78bfa', light: '#7048d8' },
  run: { dark: '#7fbbec', light: '#2b6aa0' },
  traffic: { dark: '#ee78d8', light: '#b823a2' },
  human: { dark: '#b9c5d4', light: '#354253' },
  lit: { dark: '#8cc4ff', light: '#0b57d0' },
} as const;

const CLEAR = 'transparent';
const NEUTRAL = '#a9b1b8';

export function inksOf(theme: Theme): ReadonlyMap<string, string> {
  const plain = plainInks(theme);
  const inks = new Map<string, string>(Object.entries(plain));
  for (const hue of HUES) {
    const { fill, line } = hue === 0 ? { fill: NEUTRAL, line: plain.edge } : theme.workload(hue);
    for (const [name, colour] of Object.entries(hueInks(theme, fill, line))) inks.set(`${name}${hue}`, colour);
  }
  for (const [role, { dark, light }] of Object.entries(ROLE_COLOURS)) {
    const shades = roleInks(theme, theme.isLight ? light : dark, plain.strong);
    for (const [name, colour] of Object.entries(shades)) inks.set(`${role}${name}`, colour);
  }
  return inks;
}

function plainInks(theme: Theme) {
  const { isLight, isHighContrast, background, foreground, description, link, red, yellow, blue, green, border, mix } =
    theme;
  const rim = (colour: string): string => (isHighContrast ? colour : mix(colour, 58, background));
  const tint = (colour: string, percent: number): string =>
    isHighContrast ? background : mix(colour, percent, background);
  const strong = isHighContrast ? foreground : mix(foreground, isLight ? 50 : 45, isLight ? '#000000' : '#ffffff');
  const role = (name: Role): string => ROLE_COLOURS[name][isLight ? 'light' : 'dark'];
  const starting = isLight ? '#1668dc' : '#5aa9ff';
  const onRole = isLight ? '#ffffff' : '#10161c';
  return {
    paper: background,
    text: foreground,
    strong,
    muted: isHighContrast ? foreground : mix(description, 80, strong),
    link: isHighContrast ? link : mix(link, 90, strong),
    onTile: '#10161c',
    onRole,
    hairline: isHighContrast ? border : mix(foreground, 14, background),
    quiet: mix(foreground, isHighContrast ? 62 : 34, background),
    edge: isHighContrast ? foreground : mix(foreground, 58, background),
    raised: isLight ? background : tint(foreground, 9),
    frame: tint(foreground, 2.5),
    label: tint(foreground, 11),
    greyTile: mix(foreground, 15, background),
    contrastRim: isHighContrast ? border : CLEAR,
    dots: tint(foreground, 11),
    currentBand: tint(blue, 14),
    squares: tint(blue, 10),
    shadow: isHighContrast ? CLEAR : isLight ? '#b8b8b8' : '#000000',
    gloss: isHighContrast ? CLEAR : '#ffffff',
    waiting: yellow,
    bad: red,
    badText: isHighContrast ? red : mix(red, isLight ? 78 : 62, isLight ? '#000000' : strong),
    badFace: tint(red, 7),
    badLabel: tint(red, 14),
    badHalo: isHighContrast ? CLEAR : red,
    requestFace: tint(role('traffic'), isLight ? 10 : 13),
    ok: green,
    okText: isLight ? mix(green, 78, '#000000') : green,
    starting,
    startingText: mix(starting, 85, strong),
    startingSoft: tint(starting, 18),
    startingRim: rim(starting),
    warn: yellow,
    warnText: isLight ? '#7a5400' : '#e5c04a',
    warnFace: tint(yellow, 10),
    warnSoft: tint(yellow, 19),
    okSoft: tint(green, 18),
    track: tint(foreground, 21),
    okRim: rim(green),
    warnRim: rim(yellow),
    badRim: rim(red),
    actingRim: isHighContrast ? theme.activeBorder : CLEAR,
    job: isHighContrast ? foreground : mix(description, 40, foreground),
    faintText: isHighContrast ? foreground : mix(foreground, 74, background),
    faintLine: mix(foreground, isHighContrast ? 62 : 22, background),
    plane: tint(role('store'), isLight ? 7.7 : 6.3),
    machine: tint(role('run'), isLight ? 6 : 5),
    onMachine: isLight ? background : tint(role('run'), 13),
    hub: tint(role('store'), isLight ? 17 : 22),
    lid: tint(role('store'), isLight ? 31 : 41),
  };
}

/** `Calm` and `Low` are for a part that is not involved, `Bright` and `Active` for the acting one. */
function roleInks({ isLight, isHighContrast, background, activeBorder, mix }: Theme, colour: string, strong: string) {
  const face = (share: number): string =>
    isHighContrast ? background : mix(colour, Math.round(share * (isLight ? 5 : 13)), background);
  const line = (percent: number): string => (isHighContrast ? colour : mix(colour, percent, background));
  return {
    '': colour,
    Text: mix(colour, 65, strong),
    Face: face(1),
    Calm: face(0.4),
    Bright: face(2),
    Soft: face(isLight ? 3.6 : 1.6),
    Rim: line(48),
    Line: line(64),
    Low: line(31),
    Active: isHighContrast ? activeBorder : colour,
    Halo: isHighContrast ? CLEAR : colour,
  };
}

function hueInks({ isLight, isHighContrast, background, blue, mix }: Theme, fill: string, line: string) {
  const faded = (colour: string, percent: number, instead: string): string =>
    isHighContrast ? instead : mix(colour, percent, background);
  return {
    fill,
    line,
    face: isHighContrast ? background : mix(fill, isLight ? 6 : 5, isLight ? background : mix(blue, 4, background)),
    rim: faded(line, 50, line),
    soft: faded(line, fill === NEUTRAL ? 68 : 48, line),
    chip: faded(fill, 24, background),
    tileRim: mix(line, 70, fill),
    glow: isHighContrast ? CLEAR : fill,
  };
}
