// Checks the contrast of each text against what it stands on, in the four default themes.
import { describe, expect, test } from 'vitest';
import { FILE_THEMES, plainColours } from './file-styles.ts';
import { HUES, WORKLOAD_COLOURS } from './inks.ts';
import { pictureStyles } from './styles.ts';

const hued = (name: string): string[] => HUES.slice(1).map((hue) => `${name}${hue}`);
const bodies = ['paper', 'frame', 'raised', 'requestFace', 'badFace', ...hued('face')];

const ROLES = ['store', 'decide', 'run', 'traffic', 'human', 'lit'];
const boxes = (role: string): string[] => [
  'plane',
  'machine',
  `${role}Face`,
  `${role}Calm`,
  `${role}Bright`,
  `${role}Soft`,
];

const BACKGROUNDS: Readonly<Record<string, readonly string[]>> = {
  text: [...bodies, 'label', 'badLabel', ...hued('chip')],
  strong: [...bodies, 'label', ...hued('chip')],
  muted: [...bodies, 'label', 'greyTile'],
  badText: [...bodies, 'badLabel'],
  link: ['badFace'],
  onTile: ['fill0', ...hued('fill')],
  startingText: [...bodies, 'startingSoft', 'machine'],
  onRole: ROLES,
  job: ['hub', ...ROLES.flatMap(boxes)],
  faintText: ['paper'],
  okText: ['okSoft', 'paper', 'machine'],
  warnText: ['machine', 'warnFace', 'warnSoft', 'hub'],
  ...Object.fromEntries(ROLES.map((role) => [`${role}Text`, boxes(role)])),
  ...Object.fromEntries(hued('line').map((ink) => [ink, ['paper']])),
};

function luminance(colour = ''): number {
  const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((at) => {
    const share = Number.parseInt(colour.slice(at, at + 2), 16) / 255;
    return share <= 0.04045 ? share / 12.92 : ((share + 0.055) / 1.055) ** 2.4;
  });
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
}

describe('inks', () => {
  test.each(Object.entries(FILE_THEMES))('each text has a contrast of 4.5 in the %s theme', (_, theme) => {
    const inks = plainColours(theme);
    const weak = Object.entries(BACKGROUNDS).flatMap(([ink, backgrounds]) =>
      backgrounds.flatMap((background) => {
        const ratio = luminance(inks.get(ink)) / luminance(inks.get(background));
        return Math.max(ratio, 1 / ratio) >= 4.5 ? [] : [`${ink} on ${background}`];
      }),
    );
    expect(weak).toEqual([]);
  });

  test.each(Object.values(WORKLOAD_COLOURS))(
    'the workload colour $name is far from green, amber, red and magenta',
    ({ fill, lightLine }) => {
      for (const colour of [fill, lightLine]) {
        const [red = 0, green = 0, blue = 0] = [1, 3, 5].map((at) => Number.parseInt(colour.slice(at, at + 2), 16));
        const degrees =
          (360 + (180 / Math.PI) * Math.atan2(Math.sqrt(3) * (green - blue), 2 * red - green - blue)) % 360;
        expect(degrees).toBeGreaterThan(190);
        expect(degrees).toBeLessThan(265);
      }
    },
  );

  test('high contrast has no tints, glow, grid or fading', () => {
    const inks = plainColours(FILE_THEMES.hc);
    expect(['face1', 'dots', 'squares', 'glow1', 'shadow', 'soft1'].map((name) => inks.get(name))).toEqual([
      '#000000',
      '#000000',
      '#000000',
      'transparent',
      'transparent',
      '#2dd4ff',
    ]);
  });

  test('the view uses the contributed colours, and their defaults without them', () => {
    expect(pictureStyles).toContain('--kl-fill2:var(--vscode-kubelab-workload2,#d6ccff)');
    expect(pictureStyles).toContain('--kl-line2:var(--vscode-kubelab-workloadLine2,#46308f)');
  });
});
