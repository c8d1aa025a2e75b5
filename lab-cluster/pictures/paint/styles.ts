// The colours of the picture in the view, as CSS. They are classes, because the view's content security policy allows
// no style attribute.
import { inksOf, type Theme, WORKLOAD_COLOURS } from './inks.ts';

/** Each distance between beads divides it, so that one animation serves all lines. */
export const BEAD_PERIOD = 96;

/** For the view and for saved files. */
export const TEXT_RULES = '.kl-strong{font-weight:600}.kl-bold{font-weight:700}.kl-mono{font-variant-ligatures:none}';

/** By the value of `data-vscode-theme-kind`. The first one also serves a page without that attribute. */
const KINDS = [
  ['body', false, false],
  ['body[data-vscode-theme-kind=vscode-light]', true, false],
  ['body[data-vscode-theme-kind=vscode-high-contrast]', false, true],
  ['body[data-vscode-theme-kind=vscode-high-contrast-light]', true, true],
] as const;

export const pictureStyles = `${inkRules()}${TEXT_RULES}`;

/** Each ink is a variable, and has a class for fills, one for strokes and one for the stops of gradients. */
function inkRules(): string {
  const usual = inksOf(viewTheme({ isLight: false, isHighContrast: false }));
  const variables = KINDS.map(([selector, isLight, isHighContrast]) => {
    const inks = [...inksOf(viewTheme({ isLight, isHighContrast }))];
    const own = inks.filter(([name, colour]) => selector === 'body' || usual.get(name) !== colour);
    return `${selector}{${own.map(([name, colour]) => `--kl-${name}:${colour}`).join(';')}}`;
  });
  const classes = [...usual.keys()].map((name) => {
    const stop = /^(?:glow|gloss)/.test(name) ? `.kg-${name}{stop-color:var(--kl-${name})}` : '';
    return `.kf-${name}{fill:var(--kl-${name})}.ks-${name}{stroke:var(--kl-${name})}${stop}`;
  });
  return [...variables, ...classes].join('\n');
}

function viewTheme(kind: Pick<Theme, 'isLight' | 'isHighContrast'>): Theme {
  return {
    ...kind,
    background: 'var(--vscode-editor-background)',
    foreground: 'var(--vscode-foreground)',
    description: 'var(--vscode-descriptionForeground)',
    link: 'var(--vscode-textLink-foreground)',
    red: 'var(--vscode-charts-red)',
    yellow: 'var(--vscode-charts-yellow)',
    blue: 'var(--vscode-charts-blue)',
    green: 'var(--vscode-charts-green)',
    activeBorder: 'var(--vscode-contrastActiveBorder,var(--vscode-focusBorder))',
    border: 'var(--vscode-contrastBorder)',
    workload: (colour) => {
      const { fill, lightLine } = WORKLOAD_COLOURS[colour];
      return {
        fill: `var(--vscode-kubelab-workload${colour},${fill})`,
        line: `var(--vscode-kubelab-workloadLine${colour},${kind.isLight ? lightLine : fill})`,
      };
    },
    mix: (first, percent, second) => `color-mix(in srgb,${first} ${percent}%,${second})`,
  };
}
