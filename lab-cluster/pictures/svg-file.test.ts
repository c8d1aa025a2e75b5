// Checks that a saved picture stands alone, and that the user's texts stay text.
import { describe, expect, test } from 'vitest';
import type { Diagram } from './diagram-types.ts';
import { audit } from './paint/audit.ts';
import { paint } from './paint/paint.ts';
import { KEYS, shop } from './paint/testing.ts';
import { savedScene, svgFile } from './svg-file.ts';

const { diagram } = shop;

describe('a saved picture', () => {
  test('has a title, a description, the legend and each note', () => {
    const svg = svgFile(diagram, { title: 'The shop' });
    expect(svg).toContain('<title id="title">The shop</title>');
    for (const text of ['Service db selects no pod.', '>failing<', '>db.yaml, line 7<', '>smtp-password<'])
      expect(svg).toContain(text);
    expect(svg).not.toContain('Open YAML');
  });

  test('describes only the cards that it shows', () => {
    const whole = { ...diagram, problems: [] };
    const files = [svgFile(whole), svgFile(whole, { focus: KEYS.mailer }), svgFile(whole, { folded: ['shop'] })];
    expect(files.map((svg) => ['Deployment mailer', 'shop.example.com'].map((text) => svg.includes(text)))).toEqual([
      [true, true],
      [true, false],
      [false, false],
    ]);
  });

  test('has plain colours, and a rule for each class', () => {
    const svg = svgFile(diagram, { theme: 'dark' });
    expect(svg).not.toMatch(/var\(|color-mix|@media|undefined|NaN|foreignObject|href/);
    const classes = [...svg.matchAll(/ class="([^"]*)"/g)].flatMap(([, names = '']) => names.split(' '));
    expect(classes.filter((name) => !svg.includes(`.${name}{`))).toEqual([]);
    expect(svg).toContain('.kf-paper{fill:#1f1f1f}');
  });

  test('is light by default, and dark where the reader prefers that', () => {
    const [light, dark] = svgFile(diagram).split('@media (prefers-color-scheme:dark)');
    expect(light).toContain('.kf-paper{fill:#ffffff}');
    expect(dark).toContain('.kf-paper{fill:#1f1f1f}');
  });

  test('turns no text into markup, and has no character that XML forbids', () => {
    const odd = '<i>"&\u0001\ud800\u202e';
    const texts =
      /^(?:key|from|to|object|line|name|namespace|title|sentence|repair|value|label|text|note|status|file|symbol|kind)$/;
    const changed: Diagram = JSON.parse(JSON.stringify(diagram), (key, value: unknown) =>
      typeof value === 'string' && (texts.test(key) || /^\d+$/.test(key)) ? odd + value : value,
    );
    const svg = svgFile(changed, { title: odd });
    expect(svg).toContain('<title id="title">&#60;i&#62;&#34;&#38;\ufffd\ufffd\ufffd</title>');
    expect(svg).not.toMatch(/<i>|&(?!#\d+;)|[^\P{Cc}\n]|[\p{Cs}\u202e]/u);
  });

  test('has a place for each of 16 notes about one line', () => {
    const problems = Array.from({ length: 8 }, (_, index) =>
      diagram.problems.map((one) => ({ ...one, key: one.key + index })),
    ).flat();
    const parts = paint(savedScene({ ...diagram, problems }, {}));
    expect(parts.filter(({ role }) => role === 'note')).toHaveLength(16);
    expect(audit(parts)).toEqual([]);
  });

  test('is valid without any object', () => {
    expect(svgFile({ ...diagram, cards: [], lines: [], problems: [], namespaces: [] })).not.toMatch(
      /NaN|Infinity|undefined/,
    );
  });
});
