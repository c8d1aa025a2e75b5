// The CSS of a saved picture. It has plain colours and single classes, so that programs other than browsers show it
// too.
import { inksOf, type Theme, WORKLOAD_COLOURS } from './inks.ts';
import { TEXT_RULES } from './styles.ts';

const light = {
  isLight: true,
  isHighContrast: false,
  border: 'transparent',
  background: '#ffffff',
  foreground: '#3b3b3b',
  description: '#5c5c5c',
  link: '#005fb8',
  red: '#e51400',
  yellow: '#bf8803',
  blue: '#1a85ff',
  green: '#388a34',
  activeBorder: '#006bbd',
};

const dark = {
  isLight: false,
  isHighContrast: false,
  border: 'transparent',
  background: '#1f1f1f',
  foreground: '#cccccc',
  description: '#9d9d9d',
  link: '#4daafc',
  red: '#f14c4c',
  yellow: '#cca700',
  blue: '#3794ff',
  green: '#89d185',
  activeBorder: '#f38518',
};

/** The colours of the default themes of VS Code. */
export const FILE_THEMES = {
  light,
  dark,
  hc: {
    ...dark,
    isHighContrast: true,
    border: '#6fc3df',
    background: '#000000',
    foreground: '#ffffff',
    link: '#21a6ff',
    red: '#f48771',
  },
  hcLight: {
    ...light,
    isHighContrast: true,
    border: '#0f4a85',
    foreground: '#292929',
    link: '#0f4a85',
    red: '#b5200d',
  },
};

export type FileTheme = keyof typeof FILE_THEMES | 'auto';

const PROPERTIES: Readonly<Record<string, string>> = { f: 'fill', s: 'stroke', g: 'stop-color' };

/** Has only the inks that the markup uses. `auto` is light, and dark where the reader prefers that. */
export function fileStyles(markup: string, theme: FileTheme): string {
  const classes = [...markup.matchAll(/ class="([^"]*)"/g)].flatMap(([, names = '']) => names.split(' '));
  const used = [...new Set(classes)].filter((name) => /^k[fsg]-/.test(name)).sort();
  const rules = (kind: keyof typeof FILE_THEMES): string => {
    const inks = plainColours(FILE_THEMES[kind]);
    return used
      .map(
        (name) => `.${name}{${PROPERTIES[name.charAt(1)]}:${inks.get(name.slice(3))?.replace('transparent', 'none')}}`,
      )
      .join('');
  };
  const fonts =
    '.kl-mono{font-family:"SF Mono",Menlo,Consolas,"JetBrains Mono","DejaVu Sans Mono","Liberation Mono",monospace}';
  const colours =
    theme === 'auto' ? `${rules('light')}\n@media (prefers-color-scheme:dark){${rules('dark')}}` : rules(theme);
  return `${TEXT_RULES}${fonts}\n${colours}`;
}

/** The inks of a theme whose colours are all written as `#rrggbb`. */
export function plainColours(theme: Omit<Theme, 'workload' | 'mix'>): ReadonlyMap<string, string> {
  const workload: Theme['workload'] = (colour) => {
    const { fill, lightLine } = WORKLOAD_COLOURS[colour];
    return { fill, line: theme.isLight ? lightLine : fill };
  };
  return inksOf({ ...theme, workload, mix });
}

function mix(first: string, percent: number, second: string): string {
  const channels = [1, 3, 5].map((at) => {
    const of = (colour: string): number => Number.parseInt(colour.slice(at, at + 2), 16);
    return Math.round((of(first) * percent + of(second) * (100 - percent)) / 100);
  });
  return `#${channels
    .reduce((all, channel) => all * 256 + channel, 1)
    .toString(16)
    .slice(1)}`;
}
